// Law 6 in random clusters: a plan that is made without one section of one report is also lawful with it, and buys no needless disk.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { checkPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { policiesOf } from '../../../../coordinator/core/plans/policy-of.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import {
  autoBalance,
  autoPolicy,
  buildState,
  morning,
  onServer,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { diskSupply } from '../../../support/clusters/disk-supply.ts';
import { arbitraryRequest } from '../../../support/random/arbitrary-request.ts';
import { expectPlans, randomCases } from '../../../support/random/random-cases.ts';
import { failed } from '../../../support/reports/section-changes.ts';

const cases = randomCases(100);
const sections = ['filesystems', 'slots', 'gluster', 'bricks', 'ports', 'names'];

/** Most disks are nearly full, so a low threshold allows more requests. */
const lenient: StateSpec = { policies: { vol1: { level: { freePercent: 1 } } } };

/** The plan that could start now, if any. */
function allowedPlans(state: State, request: PlanRequest): readonly Plan[] {
  const preview = previewRequest(state, request, morning);
  return 'notFound' in preview || preview.decision.kind !== 'proposed' || preview.plan === null
    ? []
    : [preview.plan];
}

async function expectLawful(
  requests: ReturnType<typeof arbitraryRequest>,
  spec: Omit<StateSpec, 'change'>,
  plansIn: typeof allowedPlans,
): Promise<void> {
  let plans = 0;
  await fc.assert(
    fc.property(requests, fc.nat(), ({ cluster, request }, pick) => {
      const server = `gluster${1 + (pick % Object.keys(cluster.servers).length)}`;
      const whole = buildState(cluster, spec);
      for (const section of sections) {
        const change = onServer(server, () => ({ [section]: failed }));
        for (const plan of plansIn(buildState(cluster, { ...spec, change }), request)) {
          plans += 1;
          const without = `without ${section} of ${server}`;
          expect(checkPlan(plan, viewCluster(whole, morning), policiesOf(whole)), without).toEqual([]);
          if (plan.goal.kind === 'add-disks')
            expect(plan.steps, without).toEqual(plansIn(whole, request)[0]?.steps);
        }
      }
    }),
    { numRuns: cases },
  );
  expectPlans(plans, cases, 1 / 50);
}

test.each(['replace-brick', 'shrink', 'rebalance', 'retire'] as const)('a request to %s', async (kind) => {
  await expectLawful(arbitraryRequest(kind), lenient, allowedPlans);
});

test('a new volume', async () => {
  const volume = { name: 'vol2' as VolumeName, type: 'replica 2', subvolumes: 1, tags: [], options: {} };
  const { rest = {} } = declaring({ ...declare({ gluster1: '10.0.0.1' }), volumes: [volume] });
  await expectLawful(arbitraryRequest('retire'), { rest }, (state) =>
    allowedPlans(state, { kind: 'create-volume', volume: volume.name }),
  );
});

test('automatic plans, with a disk provider', async () => {
  const spec = {
    policies: { vol1: { ...autoPolicy, balance: autoBalance } },
    rest: { diskSupply },
  };
  await expectLawful(arbitraryRequest('retire'), spec, (state) =>
    reconcile(state, morning).plans.map(({ plan }) => plan),
  );
});
