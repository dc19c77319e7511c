// Repairs of what a rebalance or a removal of bricks has left behind.

import { dayMs } from '../../../../shared/lib/time.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { lookupOption } from '../../../../shared/model/volume/volume.ts';
import { serverNamed, volumesNamed } from '../../cluster/cluster.ts';
import { plansFor } from '../../cluster/plan-index.ts';
import { listed } from '../../cluster/wording.ts';
import { closedGates, gatesWithoutOptions, whyRemovalOpen } from '../../gates/volume-gates.ts';
import { areFilesHidden } from '../../hazards/files-hidden.ts';
import { findRisks } from '../../plans/risks/find-risks.ts';
import { rebalanceGoal } from '../rebalance-goal.ts';
import { draftOption } from './option-repairs.ts';
import type { Repair, RepairContext } from './repair.ts';
import { draftForVolume, proofInVolume } from './volume-parts.ts';

/** Never commits it: Mortar has not checked what the removal has moved. The stop erases the counts that `files-hidden` depends on. */
export const stopRemoval: Repair = {
  summary: 'Stop the removal and keep the bricks',
  steps: ['set-option', 'remove-brick-stop'],
  draft: draftForVolume((context) => {
    const { cluster, volume, on } = context;
    const all = volume.volume.bricks;
    const bricks = all.flatMap(({ host, path, isLeaving }) => (isLeaving ? { host, path } : []));
    const first = areFilesHidden(volume.volume) ? draftOption(context, lookupOption, 'off') : { steps: [] };
    if ('refusal' in first) return first;
    const stop: Step = { kind: 'remove-brick-stop', ...on, brickCountBefore: all.length, bricks };
    return {
      steps: [...first.steps, stop],
      reasons: [
        `files that have moved stay where they are, and clients find them while ${lookupOption} is off`,
      ],
      obstacles: closedGates({ cluster, volume }, gatesWithoutOptions(cluster, volume)),
    };
  }),
  whyNotEnded: proofInVolume(({ volume }) => whyRemovalOpen(volume)),
};

/** Any new task replaces the one that glusterd cannot print. */
export const renewTask: Repair = {
  summary: 'Run a fix-layout',
  steps: ['set-option', 'fix-layout'],
  draft: draftForVolume(({ state, cluster, on: { volume } }) => {
    const preview = rebalanceGoal.preview(state, cluster, {
      kind: 'rebalance',
      volume,
      isLayoutOnly: true,
      throttle: null,
    });
    if ('notFound' in preview) return { refusal: preview.notFound };
    const { plan, decision } = preview;
    if (plan === null) return { refusal: decision.sentence };
    return {
      steps: plan.steps,
      reasons: plan.reasons,
      obstacles: decision.kind === 'proposed' ? [] : decision.reasons,
    };
  }),
  whyNotEnded: proofInVolume(({ knownBy }, _, cluster) => {
    const offline = knownBy.filter((name) => serverNamed(cluster, name)?.isFresh !== true);
    return offline.length === 0 ? null : `no recent data from ${listed(offline)}`;
  }),
  // The plan of a dead disk announces it. As a step there, its obstacles would hold back the replacement.
  unattended(context) {
    const { state, cluster } = context;
    if (!followsDeadDisk(context)) return null;
    const draft = renewTask.draft(context);
    return 'steps' in draft && findRisks(draft.steps, cluster, state).length === 0 ? 'start' : 'propose';
  },
};

function followsDeadDisk({ state, cluster, finding }: RepairContext): boolean {
  return volumesNamed(cluster, finding.subject)
    .flatMap(({ volume }) => plansFor(state, volume))
    .some(
      ({ plan: { goal }, status, endedAt }) =>
        goal.kind === 'repair' &&
        goal.code === 'disk-failed' &&
        status === 'done' &&
        cluster.now - (endedAt ?? 0) < dayMs,
    );
}
