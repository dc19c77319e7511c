// What GlusterFS does to files that grow while it moves them, without Mortar. The warning of plans and the guide's advice rest on this.
// Whether a write is repeated is a matter of chance, so the number of such files is only printed.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { createLab } from '../machinery/lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';

const filesOfEach = 24;
const rebalances = 5;

/** Writes the numbers from 1 to each file, one at a time, until /run/stop exists. Prints each file with its last number. */
const writer = `
import fcntl, os, sys, threading, time
def write(kind, n):
    descriptor = os.open(f'{kind}-{n}', os.O_WRONLY | os.O_CREAT | (0 if kind == 'placed' else os.O_APPEND))
    if kind == 'locked': (fcntl.flock if n % 2 else fcntl.lockf)(descriptor, fcntl.LOCK_EX)
    number = 0
    while not os.path.exists('/run/stop'):
        number += 1
        os.write(descriptor, b'%d\\n' % number)
        os.fsync(descriptor)
        time.sleep(0.2)
    sys.stdout.write(f'{kind}-{n} {number}\\n')
for kind in ['appended', 'locked', 'placed']:
    for n in range(${filesOfEach}): threading.Thread(target=write, args=(kind, n)).start()`;

const expandAndRebalance = `trap 'touch /run/stop' EXIT
  until [ "$(ls /bricks/logs-1 | wc -l)" = ${3 * filesOfEach} ]; do sleep 0.2; done
  for brick in $(seq 2 ${rebalances + 1}); do
    gluster --mode=script volume add-brick logs gluster1:/bricks/logs-$brick
    gluster volume rebalance logs start
    until gluster volume rebalance logs status | grep -Eq ' (completed|failed) '; do sleep 1; done
  done`;

for (const distribution of triedDistributions()) {
  describeLab(`files that grow during a rebalance on ${distribution}`, () => {
    const lab = createLab({ name: `appends-${distribution}`, distribution, servers: 1, disks: 1 });
    beforeAll(async () => {
      await lab.start();
      await lab.server(1).formatDisk(1, '/bricks');
      await lab.startGluster();
    });
    afterAll(() => lab.stop());

    test('lose no write, and get one twice only in append mode without a lock', async () => {
      const server = lab.server(1);
      const volume = { name: 'logs', shape: 'distribute', slot: '/bricks' } as const;
      const { mountPoint } = await makeVolume([server], volume);
      await server.sh('gluster volume set logs cluster.lookup-optimize off');
      const timeoutMs = 500_000;
      const [written] = await Promise.all([
        server.sh(`cd ${mountPoint}; python3 -`, { input: writer, timeoutMs }),
        server.sh(expandAndRebalance, { timeoutMs }),
      ]);
      expect(written.trim().split('\n')).toHaveLength(3 * filesOfEach);
      const moved = await server.sh('find /bricks/logs-[2-9] -maxdepth 1 -type f -size +0 -printf "%f\\n"');
      expect(new Set(moved.match(/[a-z]+/g))).toEqual(new Set(['appended', 'placed']));

      await server.sh(`umount ${mountPoint}; mount -t glusterfs ${server.name}:/logs ${mountPoint}`);
      const differing = (reader: string) => {
        const compare = `[ "$(seq "$last")" = "$(${reader} "$file")" ] || echo "$file"`;
        return server.sh(`cd ${mountPoint}; while read -r file last; do ${compare}; done`, {
          input: written,
        });
      };
      await expectIntact(async () => expect(await differing('uniq')).toBe(''));
      const repeated = await differing('cat');
      await expectIntact(() => expect(repeated).toMatch(/^(appended-\d+\n)*$/));
      const count = repeated.split('\n').length - 1;
      process.stderr.write(
        `${distribution}: ${count} of ${filesOfEach} appended files have a repeated write\n`,
      );
    });
  });
}
