// Why the shares of a volume are not changed now, although they are not as requested: with the reason of the last failure, and the time of the
// next attempt.
import { formatExactBytes } from '../../../shared/lib/bytes.ts';
import { atTime } from '../../../shared/lib/time.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { ShareName } from '../../../shared/model/share/share.ts';
import { setsAccess } from '../clients/kept-access.ts';
import { type Cluster, volumeByName } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { dueShareSteps, shareSteps } from '../goals/set-shares-goal.ts';
import { type Attempts, mostAttempts, shareAttempts, sharePlans } from '../goals/share-attempts.ts';
import { aggregateOption } from '../goals/share-options.ts';
import { whyNotConsented } from '../plans/risks/access-risks.ts';

export type Held =
  /** `sentence` is null if the difference says it all. `until`: when this may change without a new report; missing if it cannot. */
  | { readonly kind: 'wait'; readonly sentence: string | null; readonly until?: number }
  | { readonly kind: 'rest'; readonly until: number };

export interface ShareFailure {
  /** Why the last attempt failed, without a full stop. */
  readonly why: string;
  /** When the next one follows, or how to request it. */
  readonly next: string;
}

/** The number of failures that one sentence names. */
const mostNamed = 3;

/** Null if the shares may be changed now. */
export function whySharesWait(state: State, cluster: Cluster, name: VolumeName): Held | null {
  const refused = whyRefused(state, cluster, name);
  if (refused !== null) return { kind: 'wait', sentence: describeFailure(refused) };
  const volume = volumeByName(cluster, name);
  if (volume === undefined || dueShareSteps(state, cluster, volume).length > 0) return null;
  const attemptsAt = shareAttempts(state, name, cluster.now);
  const held = shareSteps(state, cluster, volume).flatMap((step) => {
    const attempts = attemptsAt(step);
    return attempts === undefined ? [] : [{ step, attempts }];
  });
  const next = held.flatMap(({ attempts: { nextAt } }) => nextAt ?? []);
  const until = next.length === 0 ? undefined : Math.min(...next);
  const failures = held.flatMap(({ step, attempts }) => {
    const failure = failureOf(step, attempts);
    const subject = step.kind === 'set-share' ? `${step.share}: ` : '';
    return failure === null ? [] : `${subject}${describeFailure(failure)}`;
  });
  if (failures.length === 0) return until === undefined ? null : { kind: 'rest', until };
  const more = failures.length > mostNamed ? `; ${failures.length - mostNamed} more failed` : '';
  const sentence = `${failures.slice(0, mostNamed).join('; ')}${more}`;
  return { kind: 'wait', sentence, ...(until !== undefined && { until }) };
}

/** Returns why a share of the volume `name` has failed, and when it is tried again, or null if it has not. */
export function shareFailures(
  state: State,
  cluster: Cluster,
  name: VolumeName,
): (share: ShareName) => ShareFailure | null {
  const refused = whyRefused(state, cluster, name);
  const volume = volumeByName(cluster, name);
  if (refused !== null || volume === undefined) return () => refused;
  const attemptsAt = shareAttempts(state, name, cluster.now);
  const failures = shareSteps(state, cluster, volume).flatMap((step): [ShareName | null, ShareFailure][] => {
    const failure = failureOf(step, attemptsAt(step));
    if (failure === null) return [];
    if (step.kind === 'set-share') return [[step.share, failure]];
    // Shares are ready without the other options.
    const stopsMerging = step.kind === 'set-option' && step.option === aggregateOption;
    return setsAccess(step) || stopsMerging ? [[null, failure]] : [];
  });
  const bySubject = new Map(failures);
  return (share) => bySubject.get(share) ?? bySubject.get(null) ?? null;
}

export function describeFailure({ why, next }: ShareFailure): string {
  return `${why}. ${next}`;
}

function whyRefused(state: State, cluster: Cluster, name: VolumeName): ShareFailure | null {
  const last = sharePlans(state, name, cluster.now).at(-1);
  if (last?.status !== 'cancelled') return whyUnconfirmed(state, cluster, name);
  return {
    why: `${last.plan.id} was cancelled: ${last.message ?? 'unknown reason'}`,
    next: 'To try again, create or change the share again',
  };
}

function whyUnconfirmed(state: State, cluster: Cluster, name: VolumeName): ShareFailure | null {
  const volume = volumeByName(cluster, name);
  const why =
    volume === undefined ? null : whyNotConsented(shareSteps(state, cluster, volume), cluster, state);
  if (why === null) return null;
  const share = state.shares.find((each) => each.volume === name);
  return { why, next: `To confirm it, run: mortar share allow ${share?.name ?? 'SHARE'}` };
}

function failureOf(step: Step, attempts: Attempts | undefined): ShareFailure | null {
  if (attempts === undefined || attempts.message === null) return null;
  const { failures, message, nextAt } = attempts;
  const isShare = step.kind === 'set-share';
  const again =
    isShare && step.sizeBytes !== null
      ? `run: mortar share resize ${step.share} ${formatExactBytes(step.sizeBytes)}`
      : 'create or change a share';
  const next =
    nextAt === null
      ? `There is no further attempt after ${mostAttempts}. To try again, ${again}`
      : `Attempt ${failures + 1} of ${mostAttempts} follows at ${atTime(nextAt)}`;
  if (step.kind !== 'set-option') return { why: message, next };
  return { why: `${setsAccess(step) ? 'the clients of all shares' : step.option}: ${message}`, next };
}
