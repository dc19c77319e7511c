// Runs the real Mortar in the worlds of every landing. It must keep all laws, and carry out every kind of step under a fault.
import { expect, test } from 'vitest';
import { countOrders } from '../order-counts.ts';
import { gateSeeds } from '../seed-lists.ts';
import { expectLawsKept } from './expect-laws-kept.ts';

test(`${gateSeeds.length} seeds keep all laws, and order every kind of step under a fault`, async () => {
  const runs = await expectLawsKept(gateSeeds);
  for (const { seed, focus, scenario, hit, plans } of runs.filter((run) => run.focus !== undefined)) {
    const drill = `npm run simulate -- --seed ${seed} --focus ${focus} --trace`;
    expect(hit.toSorted(), drill).toEqual(scenario.targets?.toSorted());
    expect(plans.failed, drill).toBe(0);
  }
  const counts = countOrders(runs);
  expect(counts.filter(({ hit }) => hit === 0)).toEqual([]);
  const random = runs.filter(({ focus }) => focus === undefined);
  expect(random.filter(({ plans }) => plans.done > 0).length).toBeGreaterThan(random.length / 3);
});
