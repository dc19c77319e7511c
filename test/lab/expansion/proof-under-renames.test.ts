// The proof of an expansion hides no file, although clients rename the directories among which it takes its sample.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

/** Moves directories between its two parents until the file `stop` exists, and prints those that look empty. */
const renamer = `
import os, sys
parents = sys.argv[1:3]
for parent in parents: os.mkdir(parent)
for n in range(20): os.mkdir(f'{parents[0]}/{n}'); open(f'{parents[0]}/{n}/file', 'w').close()
while not os.path.exists('/var/tmp/stop'):
    for n in range(20):
        if os.listdir(f'{parents[0]}/{n}') != ['file']: print(f'{parents[0]}/{n}')
        os.rename(f'{parents[0]}/{n}', f'{parents[1]}/{n}')
    parents.reverse()`;

for (const distribution of triedDistributions()) {
  describeLab(`a proof under renames on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({ name: `proof-${distribution}`, distribution, servers: 1 });
    });
    afterAll(() => mortar?.stop());

    test('leaves every file visible', { timeout: 300_000 }, async () => {
      const server = mortar.lab.server(1);
      const bricks = [1, 2].map((n) => ({ host: 'gluster1', path: `/bricks/b${n}/v`, isArbiter: false }));
      const volume = { name: 'v', bricks, replicaCount: 1, disperseCount: 0 };
      const input = { volume, writesFrom: 2, storeDirectory: '/var/lib/glusterd' };
      await server.writeFile('/var/tmp/rename.py', renamer);
      await server.sh(`gluster volume create v gluster1:/bricks/b1/v gluster1:/bricks/b2/v; gluster volume start v
        mkdir /mnt/v; mount -t glusterfs gluster1:v /mnt/v`);
      const hidden = Promise.all(
        ['a b', 'c d'].map((parents) =>
          server.sh(`cd /mnt/v; python3 /var/tmp/rename.py ${parents}`, { timeoutMs: 300_000 }),
        ),
      );
      for (let round = 0; round < 25; round += 1) {
        const answer = await server.sh('/usr/lib/mortar/bin/node /usr/lib/mortar/reader.mjs', {
          input: `${JSON.stringify({ task: 'try-volume', input })}\n`,
        });
        if (round > 5) expect(JSON.parse(answer).result.directories).toBeGreaterThan(4);
      }
      await server.sh('touch /var/tmp/stop');
      await expectIntact(async () => expect((await hidden).join('')).toBe(''));
    });
  });
}
