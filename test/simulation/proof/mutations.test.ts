// Each planted bug must be found by its known seed, and the failure must name the violated law.
import { describe, expect, test } from 'vitest';
import { findPlanted } from '../find-planted.ts';
import { mutations } from '../mutations.ts';

/** After a change of Mortar the known seed may no longer find the bug, but one of the following seeds does. */
const mostSeeds = 120;

// Most of the time is spent on starting a process and loading Mortar.
describe.concurrent('each planted bug is found', () => {
  for (const { name, laws, foundBy } of mutations) {
    test(`${name}: law ${laws.join(' or ')}`, async () => {
      const found = await findPlanted(name, { from: foundBy.seed, count: mostSeeds, workers: 1 });
      expect(found, '"npm run simulate -- --renew-seeds" looks for seeds that find it now').not.toBeNull();
    });
  }
});
