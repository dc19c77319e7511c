// A writer that outruns storage.reserve fills a disk completely, and the health check of GlusterFS then stops its brick.

import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { makeVolume, mountCommand, shapes } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { whileFrozen } from '../machinery/faults/freeze-filesystem.ts';
import { untilFindings } from '../machinery/operator/terminal.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, planLimitMs, startMortarLab } from '../mortar.ts';

const volumes = [
  { name: 'plain', shape: 'distribute', slot: '/bricks/b1' },
  { name: 'copies', shape: 'replica 3', slot: '/bricks/b2' },
  { name: 'judged', shape: 'arbiter', slot: '/bricks/b3' },
  { name: 'parts', shape: 'disperse 2+1', slot: '/bricks/b4' },
] as const;
const names = volumes.map(({ name }) => name).join(' ');
const stoppedBrick = /^Brick .* N +N\/A/m;

/**
 * On a busy machine, the writer is too slow to outrun the reserve. On XFS, attributes take the last blocks, and only a check that has to
 * create its file fails: the first one of a brick.
 */
const takeTheRest = `for disk in /bricks/b[1-4]; do
    [ -s $disk/*/large ] || continue
    for size in 64K 4K; do dd if=/dev/zero of=$disk/.lab-fill bs=$size oflag=append conv=notrunc,fsync || true; done
    for number in $(seq 60); do setfattr -n trusted.pad$number -v $(printf %03000d 0) $disk/.lab-fill || true; done
    rm -f $disk/*/.glusterfs/health_check
  done`;

for (const distribution of triedDistributions()) {
  describeLab(`completely full disks on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (script: string) => mortar.lab.server(1).sh(script, { timeoutMs: 120_000 });
    const onEachDisk = (act: (server: MortarLab['lab']['servers'][number], slot: string) => Promise<void>) =>
      Promise.all(mortar.lab.servers.flatMap((server) => volumes.map(({ slot }) => act(server, slot))));
    const intervals = () =>
      Promise.all(
        volumes.map(
          async ({ name }) =>
            /health-check-interval: (.*)/.exec(await sh(`gluster volume info ${name}`))?.[1],
        ),
      );
    const growthOf = async (volume: string) => {
      const { items } = await mortar.get(`/v1/plans?volume=${volume}`);
      const plan = items.find(({ id }: { id: string }) => id.startsWith('grow'));
      return plan === undefined ? null : mortar.get(`/v1/plans/${plan.id}`);
    };

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `brim-${distribution}`,
        distribution,
        servers: 3,
        slots: [1, 2, 3, 4, 5, 6, 7, 8].map((number) => `/bricks/b${number}`),
        diskSizeBytes: 320 * 1024 ** 2,
      });
      for (const volume of volumes) await makeVolume(mortar.lab.servers, volume);
      await sh(`for name in ${names}; do
        mkdir /mnt/$name/old; seq 9999 >/mnt/$name/old/kept
        [ $name = plain ] || gluster volume set $name storage.health-check-interval 7
      done`);
      await onEachDisk((server, slot) => server.fillFilesystem(slot, 20 * 1024 ** 2));
      await sh(`for name in ${names}; do dd if=/dev/zero of=/mnt/$name/large bs=1M count=60 || true; done`);
      await Promise.all(mortar.lab.servers.map((server) => server.sh(takeTheRest)));
    }, 300_000);
    afterAll(() => mortar?.stop());

    test('are named as the cause of the stopped bricks', async () => {
      const countStopped = async () => {
        const { items } = await mortar.get('/v1/findings');
        const down = items.filter(({ code }: { code: string }) => code === 'brick-down');
        for (const { sentence } of down) expect(sentence).toContain('because its disk was full');
        // The arbiter has room.
        return down.length === 9;
      };
      await mortar.until('nine stopped bricks', countStopped, 120_000);
    }, 150_000);

    test.for(volumes)('end with an expansion of $shape', { timeout: 400_000 }, async ({ name, shape }) => {
      const mode = shape === 'distribute' ? 'plan' : 'auto';
      await mortar.send('PUT', `/v1/volumes/${name}/policy`, {
        ...eagerPolicy(2 * shapes[shape].bricks),
        mode,
      });
      const { id, hash } = await mortar.until(`a plan for ${name}`, () => growthOf(name));
      if (mode === 'plan') await mortar.send('POST', `/v1/plans/${id}/approve`, { hash });
      const isDone = async () => {
        const plan = await mortar.get(`/v1/plans/${id}`);
        expect(plan.status, JSON.stringify(plan.steps)).toBe('done');
        return true;
      };
      await mortar.until(`the expansion of ${name}`, isDone, planLimitMs);
      const fresh = `mkdir /mnt/new-${name}; ${mountCommand(mortar.lab.server(1), name, `/mnt/new-${name}`)}`;
      await expectIntact(() => sh(`${fresh}; seq 9999 | cmp - /mnt/new-${name}/old/kept`));
    });

    test('are noticed if they hang while the health check is suspended', async () => {
      const hanging = async () => (await mortar.get('/v1/findings?code=disk-not-answering')).items;
      expect([await intervals(), await hanging()]).toEqual([
        ['1000000000', ...Array(3).fill('1000000007')],
        [],
      ]);
      await whileFrozen(mortar.lab.server(2), '/bricks/b3', async () => {
        const { sentence } = await mortar.until('the finding', async () => (await hanging())[0], 240_000);
        expect(sentence).toBe(
          'writes to the filesystem gluster2:/bricks/b3 hang, which blocks the clients of judged',
        );
      });
      await untilFindings(mortar, 'disk-not-answering', []);
      expect(await sh('gluster volume status')).not.toMatch(stoppedBrick);
    }, 360_000);

    test('get their health check back when a client has deleted files', async () => {
      const freed = 'plain judged parts';
      await sh(`for name in ${freed}; do rm /mnt/new-$name/large; done`);
      const isRestored = async () => `${await intervals()}` === '+30,1000000007,7,7';
      await mortar.until('the former intervals', isRestored, 120_000);
      await sh(
        `for name in ${freed}; do for file in $(seq 8); do seq 99 >/mnt/new-$name/old/$file; done; done`,
      );
      expect(await sh('gluster volume status')).not.toMatch(stoppedBrick);
      const isChecked = () => sh('test -s /bricks/b1/plain*/.glusterfs/health_check; echo yes');
      await mortar.until('a check at the default interval', isChecked, 60_000);
    }, 240_000);

    test('lose their brick if they fail while the health check is suspended', async () => {
      const server = mortar.lab.server(3);
      server.growDisk(2, 0);
      const isFailed = async () => (await mortar.get('/v1/findings?code=disk-failed')).items[0];
      expect((await mortar.until('the finding', isFailed, 180_000)).subject).toBe('gluster3:/bricks/b2');
      const hasEnded = async () => (await server.run(['pgrep', '-f', 'brick-name [/]bricks/b2/'])).code === 1;
      await mortar.until('the end of the brick', hasEnded, 120_000);
      await expectIntact(() => sh('seq 9999 | cmp - /mnt/new-copies/old/kept'));
    }, 330_000);
  });

  describeLab(`a full disk of a multiplexed brick on ${distribution}`, () => {
    test('is named as the cause, and ends with an expansion', { timeout: 600_000 }, async () => {
      const mortar = await startMortarLab({
        ...{ name: `brim-shared-${distribution}`, distribution, servers: 1, diskSizeBytes: 320 * 1024 ** 2 },
        slots: ['/bricks/b1', '/bricks/b2', '/bricks/b3'],
      });
      onTestFinished(() => mortar.stop(), 120_000);
      const server = mortar.lab.server(1);
      await server.sh('gluster --mode=script volume set all cluster.brick-multiplex on');
      await makeVolume([server], { name: 'first', shape: 'distribute', slot: '/bricks/b1' });
      await makeVolume([server], { name: 'second', shape: 'distribute', slot: '/bricks/b2' });
      expect(await server.sh('pgrep -cx glusterfsd; seq 9999 >/mnt/second/kept')).toBe('1\n');
      await server.fillFilesystem('/bricks/b2', 20 * 1024 ** 2);
      await server.sh(`dd if=/dev/zero of=/mnt/second/large bs=1M count=60 || true; ${takeTheRest}`);
      const down = async () => (await mortar.get('/v1/findings?code=brick-down')).items[0];
      expect((await mortar.until('the finding', down, 120_000)).sentence).toContain(
        'because its disk was full',
      );
      await mortar.send('PUT', '/v1/volumes/second/policy', eagerPolicy(2));
      const isExpanded = async () => (await mortar.get('/v1/volumes/second')).subvolumes.length === 2;
      await mortar.until('the expansion', isExpanded, planLimitMs);
      const fresh = `mkdir /mnt/new; ${mountCommand(server, 'second', '/mnt/new')}`;
      await expectIntact(() => server.sh(`${fresh}; seq 9999 | cmp - /mnt/new/kept`));
    });
  });
}
