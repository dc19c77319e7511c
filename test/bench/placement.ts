// Mortar's placement against Ceph's crushtool on the same trees in the same run, and its speed in a large cluster. A fill is
// the bytes that were placed over the size. CRUSH places by hashing alone, without a table of what lies where; it evens
// out with many small placement groups, or with Ceph's balancer on top, and neither is what bricks are: some ten large
// ones on a disk, which stay where they are.
import type { Bench, BenchRow } from './bench.ts';
import { compare } from './placement/compare.ts';
import { measureLarge } from './placement/measure-large.ts';
import { trees } from './placement/trees.ts';

const runs = 15;
const shortRuns = 3;

export const placement: Bench = {
  name: 'placement',
  question: 'How evenly, how completely and how fast are bricks placed, beside CRUSH on the same tree?',
  async run(say, isShort) {
    const rows: BenchRow[] = [];
    for (const tree of trees) {
      say(`  ${tree.name}`);
      rows.push(...(await compare(tree)));
    }
    say('  1000 servers of 24 slots, 500 volumes');
    return [...rows, ...(await measureLarge(isShort ? shortRuns : runs))];
  },
};
