// Plays some random histories of administrator commands on real servers. Mortar must report what clients see, and change the cluster
// without harm. test/lab/machinery/histories/main.ts plays many more.
import { expect, test } from 'vitest';
import { describeLab } from '../machinery/describe-lab.ts';
import { describePlayed } from '../machinery/histories/play-history.ts';
import { playSeeds } from '../machinery/histories/play-seeds.ts';
import { distributions } from '../machinery/host/lab-record.ts';

const seeds = { bookworm: [1], trixie: [2] };

for (const distribution of distributions) {
  describeLab(`histories on ${distribution}`, () => {
    test('leave Mortar right about the cluster, and able to change it', async () => {
      const failures: string[] = [];
      await playSeeds({
        seeds: seeds[distribution],
        distribution,
        steps: 5,
        pools: 1,
        say: (line) => process.stderr.write(`${line}\n`),
        onLine: () => {},
        onPlayed(played) {
          if (played.faults.length > 0) failures.push(describePlayed(played));
        },
      });
      expect(failures.join('\n')).toBe('');
    });
  });
}
