// What GlusterFS does to files that grow while it moves them, without Mortar. The warning of plans and the guide's advice rest on this.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab } from './describe-lab.ts';
import { createLab } from './lab.ts';
import { triedDistributions } from './tried-distributions.ts';
import { makeVolume } from './volume.ts';

const filesOfEach = 24;
/** In each rebalance, one or two writes are repeated on average. */
const mostRebalances = 25;

/** Writes the numbers from 1 to each file, one at a time, until /run/stop exists. Prints the last one. */
const writer = `
import fcntl, os, sys, threading, time
def write(kind, path):
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | (0 if kind == 'placed' else os.O_APPEND))
    if kind == 'locked': fcntl.flock(descriptor, fcntl.LOCK_EX)
    number = 0
    while not os.path.exists('/run/stop'):
        number += 1
        os.write(descriptor, b'%d\\n' % number)
        os.fsync(descriptor)
        time.sleep(0.1)
    sys.stdout.write(f'{path} {number}\\n')
for kind in ['appended', 'locked', 'placed']:
    for n in range(${filesOfEach}): threading.Thread(target=write, args=(kind, f'{kind}-{n}')).start()`;

for (const distribution of triedDistributions()) {
  describeLab(`files that grow during a rebalance on ${distribution}`, () => {
    const lab = createLab({ name: `appends-${distribution}`, distribution, servers: 1, disks: 1 });
    beforeAll(async () => {
      await lab.start();
      await lab.server(1).formatDisk(1, '/bricks');
      await lab.startGluster();
    });
    afterAll(() => lab.stop());

    test('can get a write twice in append mode, but not with a lock or a position', async () => {
      const server = lab.server(1);
      const { mountPoint } = await makeVolume([server], {
        name: 'logs',
        shape: 'distribute',
        slot: '/bricks',
      });
      await server.sh('gluster volume set logs cluster.lookup-optimize off');
      const writing = server.sh(`cd ${mountPoint}; python3 -`, { input: writer, timeoutMs: 500_000 });
      const hasRepeated = async () =>
        (await server.sh('for file in /bricks/*/appended-*; do uniq -d "$file" || true; done')) !== '';
      for (let brick = 2; brick <= mostRebalances && !(await hasRepeated()); brick += 1) {
        await server.sh(`gluster --mode=script volume add-brick logs ${server.name}:/bricks/logs-${brick}
          gluster volume rebalance logs start
          until gluster volume rebalance logs status | grep -q completed; do sleep 1; done`);
      }
      await server.sh('touch /run/stop');
      const written = (await writing).trim().split('\n');

      await server.sh(`umount ${mountPoint}; mount -t glusterfs ${server.name}:/logs ${mountPoint}`);
      const list = (condition: string) =>
        server.sh(`cd ${mountPoint}; while read -r file last; do ${condition} || echo "$file"; done`, {
          input: `${written.join('\n')}\n`,
        });
      expect(written).toHaveLength(3 * filesOfEach);
      expect(await list('seq "$last" | cmp -s - "$file"')).toMatch(/^(appended-\d+\n)+$/);
      expect(await list('[ "$(seq "$last")" = "$(uniq "$file")" ]')).toBe('');
    });
  });
}
