// An unsafe option counts when it is declared, and when it is set after the approval of a plan.
import { expect, test } from 'vitest';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { assessSteps } from '../../../../coordinator/core/plans/risks/step-hazards.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { addBrick, fillingCluster, fixLayout, poolAt } from '../../../support/plans/plan-in-flight.ts';
import { wide } from '../../../support/plans/removal-in-flight.ts';

const volume = 'vol1' as VolumeName;
const forcedMode = 'storage.force-create-mode';

test.each([
  [forcedMode, '0660', { kind: 'grow' }],
  [forcedMode, '0660', { kind: 'rebalance', isLayoutOnly: true }],
  ['network.compression', 'on', { kind: 'shrink', subvolume: null }],
  ['cluster.force-migration', 'on', { kind: 'rebalance', isLayoutOnly: false }],
])('%s, declared as %s, blocks %j', (option, value, request) => {
  const volumes = [
    { name: volume, type: 'replica 2', subvolumes: 2, tags: [], options: { [option]: value } },
  ];
  const state = buildState(
    wide,
    declaring({ ...declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' }), volumes }),
  );
  expect(previewRequest(state, { ...request, volume } as never, morning)).toMatchObject({
    decision: { kind: 'blocked', sentence: expect.stringContaining(`${option} of vol1 is declared`) },
  });
});

test.each([addBrick, fixLayout])('step %i of an expansion waits while a mode is forced', (index) => {
  const { step } = poolAt(index).order;
  const whyNotWith = (mode: string) => {
    const volumes = { vol1: { ...fillingCluster.volumes.vol1!, options: { [forcedMode]: mode } } };
    const state = buildState({ ...fillingCluster, volumes });
    return assessSteps([step], { state, cluster: viewCluster(state, morning) }).refusals()[0] ?? null;
  };
  expect([whyNotWith('0000'), whyNotWith('0660')]).toEqual([null, expect.stringContaining(forcedMode)]);
});
