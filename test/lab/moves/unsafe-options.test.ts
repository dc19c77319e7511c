// Each option that would damage files prevents its change, until the command in the refusal has run. Options that harm clients
// have findings.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { followRemedy, readHealth } from '../machinery/operator/follow-remedy.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { carryOut, type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const plans = '/v1/volumes/films/plans';
const mounted = (script: string) =>
  `mount -t glusterfs gluster1:films /mnt; (cd /mnt; ${script}); umount /mnt`;

for (const distribution of triedDistributions()) {
  describeLab(`unsafe options on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({ name: `options-${distribution}`, distribution, servers: 1 });
    });
    afterAll(() => mortar?.stop());

    async function setAndFollowRefusal(option: string, value: string, request: object): Promise<void> {
      await mortar.lab.server(1).sh(`gluster volume set films ${option} ${value}`);
      const command = `gluster volume reset films ${option}`;
      await mortar.until(`the refusal because of ${option}`, async () =>
        JSON.stringify(await mortar.send('POST', plans, request)).includes(command),
      );
      const { body } = await mortar.send('POST', plans, { ...request, propose: true });
      expect(body.proposed ?? null).toBeNull();
      await mortar.lab.server(1).sh(command);
    }

    test('all files survive an expansion and a removal', async () => {
      const server = mortar.lab.server(1);
      await server.sh(`gluster volume create films gluster1:/bricks/b1/films; gluster volume start films
        ${mounted('for i in $(seq 20); do seq $i 3000 >file-$i; done; md5sum file-* >~/sums')}`);
      await untilReported(mortar, 'films', 1);

      await setAndFollowRefusal('storage.force-create-mode', '0660', { goal: 'grow' });
      await carryOut(mortar, plans, { goal: 'grow' });
      await expectIntact(() => server.sh(mounted('md5sum -c ~/sums')));

      const shrink = { goal: 'shrink', subvolume: 0 };
      for (const option of ['cluster.lock-migration', 'cluster.force-migration', 'network.compression'])
        await setAndFollowRefusal(option, 'on', shrink);
      await carryOut(mortar, plans, shrink);
      await expectIntact(async () =>
        expect(await server.sh(mounted('md5sum -c ~/sums | grep -c OK'))).toBe('20\n'),
      );
    });

    test('a brick without a reserve refuses writes although it has room, until the remedy has run', async () => {
      const server = mortar.lab.server(1);
      const canWrite = async () => (await server.run(['mktemp', '-p', '/mnt'])).code === 0;
      await server.sh(`gluster volume create music gluster1:/bricks/b1/music; gluster volume set music storage.reserve 50
        gluster volume start music; mount -t glusterfs gluster1:music /mnt
        fallocate -l $(($(df -B1 --output=avail /bricks/b1 | tail -n 1) * 7 / 10)) /bricks/b1/filler`);
      await mortar.until('the brick to be full', async () => !(await canWrite()));
      // A brick checks its free space every 5 seconds.
      await server.sh('gluster volume set music storage.reserve 0; sleep 2; rm /bricks/b1/filler; sleep 6');
      const lines = await mortar.until(
        'the finding',
        async () => (await readHealth(mortar)).findings.get('reserve-off music') ?? false,
      );
      expect(await canWrite()).toBe(false);
      await followRemedy(mortar, 'music', lines);
      await mortar.until('a write to succeed', canWrite);
    });
  });
}
