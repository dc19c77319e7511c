// How many steps a plan may have; what else is asked of steps is in check-plan-steps.test.ts.
import { expect, test } from 'vitest';
import { checkSteps } from '../../../../../coordinator/core/plans/checks/check-steps.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import { mostSteps } from '../../../../../shared/model/plan/plan.ts';
import { alikeServers, buildState, morning } from '../../../../support/clusters/cluster-builder.ts';
import { samplePlan } from '../../../store/samples.ts';

test('a plan with too many steps is refused with their number and a way out', () => {
  const cluster = viewCluster(buildState({ servers: alikeServers(1, { b1: {} }), volumes: {} }), morning);
  const { plan } = samplePlan(1, 'proposed');
  const steps = Array.from({ length: mostSteps + 1 }, () => plan.steps[0]!);
  expect(checkSteps({ ...plan, steps }, cluster).map(({ sentence }) => sentence)).toEqual([
    'it would have 2001 steps, and a plan has 2000 at most: do a part of it first, as a plan of its own',
  ]);
});
