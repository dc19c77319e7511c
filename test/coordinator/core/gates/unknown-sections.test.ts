// Law 6 in random clusters: without one section of one report, Mortar either waits or does what it would do with that section.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import type { PlanRequest } from '../../../../coordinator/core/plans/plan-request.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { defaultPolicy } from '../../../../shared/model/policy.ts';
import { sectionValues } from '../../../../shared/model/report.ts';
import { describeStep, type Step } from '../../../../shared/model/step.ts';
import { arbitraryRequest } from '../../../support/arbitrary-request.ts';
import {
  autoPolicy,
  buildState,
  morning,
  onServer,
  type StateSpec,
} from '../../../support/cluster-builder.ts';
import { declare } from '../../../support/declare.ts';
import { declaring } from '../../../support/declaring.ts';
import { diskSupply } from '../../../support/disk-supply.ts';
import { expectPlans, randomCases } from '../../../support/random-cases.ts';
import { failed } from '../../../support/section-changes.ts';

const cases = randomCases(100);

/** Most disks are nearly full, so a low threshold allows more requests. */
const lenient: StateSpec = { policies: { vol1: { level: { freePercent: 1 } } } };

/** The steps that could start now. */
function allowedSteps(state: State, request: PlanRequest): readonly Step[] {
  const preview = previewRequest(state, request, morning);
  return 'notFound' in preview || preview.decision.kind !== 'proposed' ? [] : (preview.plan?.steps ?? []);
}

function expectSameOrNone(
  requests: ReturnType<typeof arbitraryRequest>,
  spec: Omit<StateSpec, 'change'>,
  stepsIn: typeof allowedSteps,
): void {
  let plans = 0;
  fc.assert(
    fc.property(requests, fc.nat(), ({ cluster, request }, pick) => {
      const server = `gluster${1 + (pick % Object.keys(cluster.servers).length)}`;
      const informed = stepsIn(buildState(cluster, spec), request).map(describeStep);
      if (informed.length > 0) plans += 1;
      for (const section of Object.keys(sectionValues)) {
        const change = onServer(server, () => ({ [section]: failed }));
        const steps = stepsIn(buildState(cluster, { ...spec, change }), request).map(describeStep);
        if (steps.length > 0) expect(steps, `without ${section} of ${server}`).toEqual(informed);
      }
    }),
    { numRuns: cases },
  );
  expectPlans(plans, cases, 1 / 50);
}

test.each(['replace-brick', 'shrink', 'rebalance', 'retire'] as const)('a request to %s', (kind) => {
  expectSameOrNone(arbitraryRequest(kind), lenient, allowedSteps);
});

test('a new volume', () => {
  const volume = { name: 'vol2' as VolumeName, type: 'replica 2', subvolumes: 1, tags: [], options: {} };
  const { rest = {} } = declaring({ ...declare({ gluster1: '10.0.0.1' }), volumes: [volume] });
  expectSameOrNone(arbitraryRequest('retire'), { rest }, (state) =>
    allowedSteps(state, { kind: 'create-volume', volume: volume.name }),
  );
});

test('automatic plans, with a disk provider', () => {
  const spec = {
    policies: { vol1: { ...autoPolicy, balance: defaultPolicy.balance } },
    rest: { diskSupply },
  };
  expectSameOrNone(arbitraryRequest('retire'), spec, (state) =>
    reconcile(state, morning).plans.flatMap(({ plan }) => plan.steps),
  );
});
