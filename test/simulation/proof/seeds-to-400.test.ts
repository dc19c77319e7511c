// Further random worlds for the full run, as many as fit into one shard.
import { test } from 'vitest';
import { seedsFrom } from '../seed-lists.ts';
import { expectLawsKept } from './expect-laws-kept.ts';

test('the seeds 261 to 400 keep all laws', async () => {
  await expectLawsKept(seedsFrom(261, 140));
});
