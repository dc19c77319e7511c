// Gives a volume more space on bricks: by growing the filesystems under them, or by new ones. The plan is proposed, or runs automatically if
// the policy allows it.

import type { Plan, Space } from '../../../shared/model/plan/plan.ts';
import type { Risk } from '../../../shared/model/plan/risk.ts';
import { isAllowedBy } from '../chores/stops.ts';
import { unaskedTable } from '../chores/unasked-table.ts';
import { type Wait, waitAfterLast, waitForWindow } from '../growth/hold-and-cooldown.ts';
import { offerBlankDisks } from '../growth/offer-blank-disks.ts';
import { plansOfKind, refusalsAmong } from '../growth/past-growths.ts';
import { type NoGrowth, type PlannedGrowth, planGrowth, planInPlace } from '../growth/plan-growth.ts';
import type { Growth } from '../growth/size-growth.ts';
import { awaitedServers, describeAwaited, isSlotAwaited } from '../placement/awaited-servers.ts';
import type { RecordFor } from '../plans/goal-rule.ts';
import { bricksToAdd } from '../plans/plan-validity.ts';
import { findRisks } from '../plans/risks/find-risks.ts';
import { newestOpen } from '../plans/stored-plans.ts';
import { poolOf } from '../pool/pool.ts';
import { decideDisks, decideEnlargement } from './decide-disks.ts';
import { noDeviceGrown, withRelief } from './decide-rebalance.ts';
import {
  type Answer,
  blocked,
  describeCrossing,
  type Question,
  waitAfterCancel,
  waiting,
} from './question.ts';

/** The decision to grow the filesystems of a volume with the space `before`, or to wait; null if none can be grown. */
export function decideInPlace(question: Question, before: Space): Answer | null {
  const proposal = earlierPlanOf(question);
  const growth = planInPlace({ ...question, before, trigger: describeCrossing(question), proposal });
  if (growth === null) return null;
  const refused = whetherRefused(question, growth, proposal);
  if (refused !== null) return withRelief(question, refused);
  return waiting(question, waitForGrowth(question)) ?? answerGrowth(question, growth);
}

/** The decision to relieve a subvolume without moving files: by larger filesystems, or first by larger disks. Null if neither is possible. */
export function decideLarger(question: Question, before: Space): Answer | null {
  const inPlace = decideInPlace(question, before);
  if (inPlace !== null) return inPlace;
  const answer = decideEnlargement({ ...question, before, trigger: describeCrossing(question) });
  if (answer === null) return null;
  const wait = waiting(question, waitForGrowth(question));
  return wait === null ? answer : withRelief(question, wait);
}

/** The decision to expand the volume, in place if possible and else by new bricks, or why it is not expanded now. */
export function decideBricks(question: Question): Answer {
  return withRelief(question, waiting(question, waitForGrowth(question)) ?? whetherPlanned(question));
}

function waitForGrowth(question: Question): Wait | null {
  const { policy, now } = question;
  // The maintenance window applies only to automatic growths. An approving operator decides about the time.
  return waitAfterLast('expansion', question) ?? (policy.mode === 'auto' ? waitForWindow(policy, now) : null);
}

function whetherPlanned(question: Question): Answer {
  const { volume, balancing } = question;
  const trigger = describeCrossing(question);
  if (volume.space === null) return { kind: 'blocked', sentence: `${trigger}, but its space is unknown` };
  // A single subvolume cannot be rebalanced.
  const others =
    volume.subvolumes.length === 1
      ? []
      : [noDeviceGrown, `a rebalance alone is not planned: ${balancing.whyNot ?? balancing.whyNotEnough}`];
  const wanted = { ...question, before: volume.space, trigger, others };
  const proposal = earlierPlanOf(question);
  const unknown = whyProposalWaits({ ...wanted, proposal });
  if (unknown !== null)
    return decideInPlace(question, volume.space) ?? blocked(question, 'cannot be expanded now', [unknown]);
  const growth = planGrowth({ ...wanted, proposal });
  if (growth.kind !== 'planned') {
    const answer = answerNoGrowth(wanted, growth);
    const isHeldBack = answer.kind === 'no-room' || answer.kind === 'blocked';
    return (isHeldBack ? decideEnlargement(wanted) : null) ?? answer;
  }
  return whetherRefused(question, growth, proposal) ?? answerGrowth(question, growth);
}

/** The open proposal, or else the growth that an operator has refused. The refusal holds as long as the cancelled plan would. */
function earlierPlanOf({ state, volume, now }: Question): RecordFor<'grow'> | undefined {
  const growths = plansOfKind(state, volume.volume, 'grow');
  return newestOpen(growths) ?? refusalsAmong(growths, now)[0];
}

/** A slot that is unknown for a moment must end neither a proposal nor an operator's refusal of it. */
function whyProposalWaits({ cluster, volume, policy, proposal }: Growth): string | null {
  // An automatic expansion does not wait for a proposal that other slots can replace.
  if (proposal === undefined || (proposal.status === 'proposed' && policy.mode === 'auto')) return null;
  const bricks = bricksToAdd(proposal.plan);
  const hosts = new Set(bricks.filter((brick) => isSlotAwaited(cluster, brick)).map(({ host }) => host));
  if (hosts.size === 0) return null;
  const awaited = awaitedServers(poolOf(cluster, volume), { cluster, ...policy.placement });
  return describeAwaited(awaited.filter(({ name }) => hosts.has(name)));
}

function whetherRefused(
  question: Question,
  { plan }: PlannedGrowth,
  earlier?: RecordFor<'grow'>,
): Answer | null {
  if (earlier?.status !== 'cancelled' || plan !== earlier.plan) return null;
  const { id, reasons, candidates } = plan;
  const { words, endsAt } = waitAfterCancel(earlier, question.volume.volume);
  const wait = `${id}, which would expand it, ${words}`;
  const sentence = `${describeCrossing(question)}; ${wait}`;
  return { kind: 'waiting', sentence, wait, reasons, candidates, wakeAt: endsAt };
}

function answerNoGrowth(wanted: Growth, growth: NoGrowth): Answer {
  const { kind, reasons, candidates, limits, limitEndsAt: wakeAt, changed } = growth;
  const common = { reasons, candidates, limits, changed, wakeAt };
  const what = kind === 'no-room' ? 'there is no room to expand it' : 'it cannot be expanded';
  const sentence = `${wanted.trigger}, but ${what}: ${reasons[0]}`;
  if (kind !== 'no-room') return { ...common, kind: 'blocked', sentence };
  const answer = decideDisks(wanted, { ...common, kind, sentence });
  const blankDisks = answer.kind === 'no-room' ? offerBlankDisks(wanted) : [];
  return blankDisks.length === 0 ? answer : { ...answer, blankDisks };
}

function answerGrowth(question: Question, { plan, limits, changed }: PlannedGrowth): Answer {
  const crossing = describeCrossing(question);
  const isAllowed = isAllowedBy('expand', question.policy);
  const risk = isAllowed ? riskToApprove(question, plan) : undefined;
  const isAuto = isAllowed && risk === undefined;
  const because = risk === undefined ? '' : ` because of the risk ${risk.code}`;
  const sentence = isAuto
    ? `${crossing}: ${plan.id} expands it`
    : `${crossing}; the plan to expand it is pending approval${because}: ${plan.id}`;
  const { reasons, candidates } = plan;
  const kind = isAuto ? 'growing' : 'proposed';
  return { kind, sentence, reasons, candidates, plan, needsApproval: !isAuto, limits, changed };
}

/** The first risk that no policy accepts. Those that a proposal has recorded may be outdated. */
function riskToApprove({ state, cluster }: Question, { steps }: Plan): Risk | undefined {
  const codes: readonly string[] = unaskedTable.expand.needsApproval;
  return findRisks(steps, cluster, state).find(({ code }) => codes.includes(code));
}
