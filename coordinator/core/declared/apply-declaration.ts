// Implements the declaration, one plan at a time. Applying the declaration is the approval. Pieces without a choice run automatically, and
// a new volume and its disks are created as previewed. Failed plans are retried only when the declaration is applied again, except those for
// shares.

import { atOnce } from '../../../shared/lib/in-parts.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import { type PlanRequest, volumeOf } from '../../../shared/model/plan/goal.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { openPlans } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { type LastTurns, takeTurns } from '../cluster/take-turns.ts';
import { approvePlan, startPlan } from '../decisions/approve-plan.ts';
import { ongoing } from '../execution/concurrent-plans.ts';
import { previewIn } from '../goals/goal-rules.ts';
import { bytesOf } from '../growth/disks-to-be.ts';
import { proposePlan } from '../plans/propose-plan.ts';
import { whyNotConsented } from '../plans/risks/access-risks.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { declaredWork } from './declared-work.ts';
import type { DeclaredWork } from './piece-of-work.ts';
import { whyReserveWaits } from './reserve-consent.ts';
import { whyHeldBack } from './why-held-back.ts';
import type { Held } from './why-shares-wait.ts';

export interface AppliedDeclaration {
  /** The plan that starts now; null if none does. */
  readonly record: PlanRecord | null;
  /** The differences from the declaration, and why nothing is done about them now. */
  readonly waiting: readonly { readonly subject: string; readonly sentence: string }[];
  /** When this may change without a new report; null if it cannot. */
  readonly wakeAt: number | null;
  readonly turns: LastTurns<string | null>;
}

/** The next step towards the declaration in `state`, whose view is `cluster`; nothing while a plan is changing the pool. */
export function applyDeclaration(state: State, cluster: Cluster): AppliedDeclaration {
  const waiting: { subject: string; sentence: string }[] = [];
  let wakeAt: number | null = null;
  const pieces = openWork(state, cluster).map((work) => ({
    ...work,
    key: `${work.subject} ${work.request?.kind}`,
    inputs: [state.declaration?.changedAt ?? null, state.intent],
    held: work.request && whyHeldBack(state, cluster, work.request, work.subject),
  }));
  const costly = pieces.filter(({ request, held }) => request !== null && held === null);
  const turns = takeTurns(costly, state.declaredTurns, cluster.now);
  const actionInTurn = (piece: (typeof pieces)[number]): Action | null => {
    if (piece.request === null) return { kind: 'wait', sentence: null };
    if (turns.has(piece)) {
      const action = actionFor(state, cluster, piece.request, piece.subject);
      if (action.kind !== 'start')
        turns.finish(piece, action.kind === 'wait' ? action.sentence : null, action.until ?? null);
      if (action.kind !== 'start' || turns.claimStart(piece)) return action;
    }
    const sentence = state.declaredTurns?.get(piece.key)?.result ?? null;
    return sentence === null ? null : { kind: 'wait', sentence };
  };
  for (const piece of pieces) {
    const action = piece.held ?? actionInTurn(piece);
    if (action?.kind === 'start') return { record: action.record, waiting, wakeAt, turns: turns.end().turns };
    if (action?.until !== undefined) wakeAt = Math.min(wakeAt ?? action.until, action.until);
    if (action?.kind === 'wait') {
      const why = action.sentence === null ? '' : `; ${action.sentence}`;
      waiting.push({ subject: piece.subject, sentence: `${piece.sentence}${why}` });
    }
  }
  const ended = turns.end();
  return { record: null, waiting, wakeAt: ended.wakeAt ?? wakeAt, turns: ended.turns };
}

function openWork(state: State, cluster: Cluster): DeclaredWork[] {
  if (ongoing(state, cluster, null).running.length > 0) return [];
  // A plan may need other options than the declared ones for a while.
  const changing = runningPlans(state).map(({ plan }): string | null => volumeOf(plan.goal));
  return atOnce(declaredWork(state, cluster)).filter(({ subject }) => !changing.includes(subject));
}

type Action = { readonly kind: 'start'; readonly record: PlanRecord } | Held;

function actionFor(state: State, cluster: Cluster, request: PlanRequest, subject: string): Action {
  const consent = state.declaration?.consents?.find((each) => each.subject === subject);
  if (request.kind === 'create-volume') {
    if (consent === undefined) return { kind: 'wait', sentence: notShown };
    if (consent.hash !== null) return actionForShown(state, cluster, request.volume, consent.hash);
  }
  const preview = previewIn(state, cluster, request);
  if ('notFound' in preview) return { kind: 'wait', sentence: preview.notFound };
  const { decision, plan } = preview;
  if (request.kind === 'create-volume' && decision.kind === 'no-room' && state.diskSupply !== undefined) {
    return consent?.disks === undefined
      ? { kind: 'wait', sentence: `${decision.sentence}; ${noDisksShown}` }
      : actionForDisks(state, cluster, request.volume, consent.disks);
  }
  if (decision.kind !== 'proposed' || plan === null) return { kind: 'wait', sentence: decision.sentence };
  const unconfirmed =
    whyNotConsented(plan.steps, cluster, state) ?? whyReserveWaits(state, plan, cluster.now);
  if (unconfirmed !== null)
    return { kind: 'wait', sentence: `${unconfirmed}; to confirm it, apply the declaration again` };
  const record = state.plans.get(plan.id) ?? proposePlan(plan);
  return { kind: 'start', record: startPlan(record, 'declaration', cluster.now) };
}

const notShown =
  'it existed or was not declared when the declaration was applied; to create it, apply the declaration again';
const noDisksShown = 'the dry run showed no disks for it; to create some, apply the declaration again';
const otherDisks =
  'other disks are needed now than the dry run showed; to create them, apply the declaration again';

/** Disks cost money: only the previewed plan may run. If the preview had none yet, its disks may not take more space than was shown. */
function actionForDisks(
  state: State,
  cluster: Cluster,
  volume: VolumeName,
  shown: { readonly bytes: number; readonly hash: string | null },
): Action {
  const request = { kind: 'add-disks', volume } as const;
  const held = whyHeldBack(state, cluster, request, volume);
  if (held !== null) return held;
  const preview = previewIn(state, cluster, request);
  if ('notFound' in preview) return { kind: 'wait', sentence: preview.notFound };
  const { decision, plan } = preview;
  if (decision.kind !== 'proposed' || plan === null) return { kind: 'wait', sentence: decision.sentence };
  const isShown = shown.hash === null ? bytesOf(plan.steps) <= shown.bytes : plan.hash === shown.hash;
  return isShown
    ? { kind: 'start', record: startPlan(proposePlan(plan), 'declaration', cluster.now) }
    : { kind: 'wait', sentence: otherDisks };
}

/** The placement of a new volume is a choice: only the previewed plan may run, otherwise it must be previewed again. */
function actionForShown(state: State, cluster: Cluster, volume: VolumeName, hash: string): Action {
  const again = 'to choose other slots, apply the declaration again';
  const shown = openPlans(state).find(
    ({ plan, status }) => status === 'proposed' && plan.hash === hash && volumeOf(plan.goal) === volume,
  );
  if (shown === undefined) return { kind: 'wait', sentence: `the plan shown before has ended; ${again}` };
  const change = approvePlan(state, { id: shown.plan.id, hash, who: 'declaration' }, cluster.now, cluster);
  return change.ok
    ? { kind: 'start', record: change.record }
    : { kind: 'wait', sentence: `${change.sentence}; if this persists, ${again}` };
}
