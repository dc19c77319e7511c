// The limits of the proof at the end of a repair. Directories stand for the mounts.
import { expect, test } from 'vitest';
import type { MountWork } from '../../../../../agent/privileged/mount/fresh-mounts.ts';
import { createComparer } from '../../../../../agent/privileged/work/copies/executor/compare-copies.ts';
import { withMounted } from '../../../../../agent/privileged/work/copies/executor/copy.ts';
import {
  isOnNoSubvolume,
  proveListed,
} from '../../../../../agent/privileged/work/copies/executor/prove-files.ts';
import { problemsOf } from '../../../../../agent/privileged/work/copies/executor/results.ts';
import { describeWithAttributes, scratchBrick } from '../../brick/entries/scratch-brick.ts';

function mountsWith(setup: string): MountWork {
  const { brick, edges } = scratchBrick(`mkdir top set; ${setup}`);
  const bricks = [{ client: 'set', subvolume: 'set', spec: '', isArbiter: false }];
  const graph = { path: '', top: 'top', distribute: 'top', bricks };
  return { ...edges, graph, rootOf: async (part) => `${brick}/${part}` };
}

/** Each look at the clock takes `stepMs`. */
async function compare(setup: string, stepMs = 0): Promise<string> {
  const work = mountsWith(setup);
  let now = 0;
  const comparer = createComparer({ elapsed: () => (now += stepMs) });
  await withMounted('set', { path: 'f' }, work, (kept) =>
    withMounted('top', { path: 'f' }, work, (seen) => comparer.expectSame(kept, seen, 'a mount')),
  );
  return comparer.describe();
}

describeWithAttributes('a proof', () => {
  test.each([
    ['', 0],
    ['touch top/f set/f', 0],
    ['install -m 1000 /dev/null set/f; setfattr -n trusted.glusterfs.dht.linkto -v other set/f', 0],
    ['touch set/f', 1],
  ])('misses a name that a subvolume has (%s)', async (setup, count) => {
    const work = mountsWith(setup);
    expect(
      await proveListed(['f'], (path) => isOnNoSubvolume(path, work), work).then(problemsOf),
    ).toHaveLength(count);
  });

  test('misses a name that must remain', async () => {
    expect(await proveListed(['f'], () => false, mountsWith('')).then(problemsOf)).toEqual([
      'f: a new mount lists it 0 times',
    ]);
  });

  test('names the files for which it had no time, and still compares their ends', async () => {
    const large = 'truncate -s 40M top/f set/f';
    expect(await compare(large, 60_000)).toBe('there was only time for 32 samples of 1 MiB of f');
    await expect(compare(`${large}; echo a >>top/f; echo b >>set/f`, 600_000)).rejects.toThrow(
      'other content',
    );
  });

  test('expects the recorded size of a sharded file that ends with a hole in its first shard', async () => {
    const sharded = `echo text | tee top/f >set/f; setfattr -n trusted.glusterfs.shard.file-size -v $(printf 0x%016x 99) set/f`;
    expect(await compare(`${sharded}; truncate -s 99 top/f`)).toBe('their whole content was read');
    await expect(compare(sharded)).rejects.toThrow('5 B instead of 99 B');
  });
});
