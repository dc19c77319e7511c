// An add-brick fails in its commit if a new brick cannot open its log. GlusterFS then lists bricks that clients do not get.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { followRemedy, readHealth } from '../machinery/operator/follow-remedy.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { carryOut, type MortarLab, startMortarLab, startPlan, untilReported } from '../mortar.ts';

const logOf = (volume: string) => `/var/log/glusterfs/bricks/bricks-b2-${volume}-2.log`;

for (const distribution of triedDistributions()) {
  describeLab(`half-added bricks on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({ name: `added-${distribution}`, distribution, servers: 2 });
    });
    afterAll(() => mortar?.stop());

    async function create(volume: string): Promise<void> {
      await mortar.lab.server(1).sh(`v=${volume}
        gluster --mode=script volume create $v replica 2 gluster1:/bricks/b1/$v-1 gluster2:/bricks/b1/$v-1
        gluster volume start $v; mkdir /mnt/$v; mount -t glusterfs gluster2:$v /mnt/$v; echo kept >/mnt/$v/file`);
      await untilReported(mortar, volume, 2);
    }
    const findingOf = async (volume: string) =>
      (await readHealth(mortar)).findings.get(`bricks-half-added ${volume}`) ?? null;
    const untilFound = (volume: string, command: string) =>
      mortar.until(command, async () => {
        const lines = await findingOf(volume);
        return lines?.join().includes(command) ? lines : null;
      });
    async function expectExpanded(volume: string): Promise<void> {
      const output = await mortar.lab
        .server(1)
        .sh(`cd /mnt/${volume}; cat file; df -BG --output=size . | tail -1`);
      await expectIntact(() => expect(output).toMatch(/^kept\n/));
      expect(output.trim().split(/\s+/)).toEqual(['kept', '2G']);
      expect(await findingOf(volume)).toBeNull();
    }

    test('a plan waits until clients get the bricks that all servers list', async () => {
      await create('films');
      await mortar.lab.server(2).sh(`mkdir ${logOf('films')}`);
      const id = await startPlan(mortar, '/v1/volumes/films/plans', { goal: 'grow' });
      await untilFound('films', 'volume set');

      await mortar.lab.server(2).sh(`rmdir ${logOf('films')}; gluster volume start films force`);
      await mortar.until('the plan to say why it waits', async () =>
        JSON.stringify(await mortar.get(`/v1/plans/${id}`)).includes(
          'lists 4 bricks, but gives 2 to clients',
        ),
      );
      expect((await mortar.get('/v1/volumes/films')).subvolumes).toHaveLength(1);

      await followRemedy(mortar, 'films', await untilFound('films', 'volume set'));
      await mortar.until('the plan', async () => (await mortar.get(`/v1/plans/${id}`)).status === 'done');
      await expectExpanded('films');
    });

    test('a volume is not changed until the only server that lists the bricks has forgotten them', async () => {
      await create('music');
      await mortar.lab.server(1).sh(`mkdir ${logOf('music')}
        gluster --mode=script volume add-brick music gluster1:/bricks/b2/music-2 gluster2:/bricks/b2/music-2 || true
        rmdir ${logOf('music')}`);
      const lines = await untilFound('music', 'On gluster1: systemctl');
      const { body } = await mortar.send('POST', '/v1/volumes/music/plans', { goal: 'grow' });
      expect(JSON.stringify(body)).toContain('music has half-added bricks on gluster1');

      await followRemedy(mortar, 'music', lines);
      await carryOut(mortar, '/v1/volumes/music/plans', { goal: 'grow' });
      await expectExpanded('music');
    });
  });
}
