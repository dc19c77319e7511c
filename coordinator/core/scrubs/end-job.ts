// Ends the scrub of a subvolume when its bricks report a result or keep failing, and draws the conclusions that are stored.
import { minuteMs } from '../../../shared/lib/time.ts';
import { scrubStage } from '../../../shared/model/plan/scrub-steps.ts';
import type { Difference, ScrubResult } from '../../../shared/model/report/scrub.ts';
import {
  type Found,
  type ScrubJob,
  type SetScrubs,
  unjudgedKinds,
} from '../../../shared/model/volume/scrub-record.ts';
import { type Chores, scrubSubject } from '../cluster/chore.ts';
import { brickSpec, type Subvolume } from '../cluster/cluster.ts';
import { awaitsSecondLook, countUnjudged, covers, isProof, partsOf } from '../cluster/scrubs.ts';
import type { Turn } from './scrub-turns.ts';

const mostPaths = 5;
/** As that of the examples in a result. */
const mostPathLength = 512;
/** Failures count once a minute. */
const mostFailures = 3;
const forgottenMs = 10 * minuteMs;

/** `set` after what its bricks report. It is the same object if nothing has changed. */
export function advanceJob(
  set: SetScrubs,
  subvolume: Subvolume,
  { chores, now, turn }: { chores: Chores | undefined; now: number; turn: Turn | undefined },
): SetScrubs {
  const { job } = set;
  if (job === null) return set;
  const stage = scrubStage(partsOf(subvolume, job.id), job.leastRound);
  if (stage.task === null)
    return withResult(set, job, stage.result, now, turn?.volume.volume.redundancyCount ?? 0);
  const isWaiting = turn?.whyWaits !== null;
  const { pausedAt, ...going } = job;
  const isPaused = isWaiting && !turn?.isQueued;
  if (isPaused !== (pausedAt !== undefined))
    return { ...set, job: isPaused ? { ...job, pausedAt: now } : going };
  const problem = problemOf(job, subvolume, chores);
  const agoMs = Math.abs(now - (job.failures?.at ?? 0));
  if (problem === undefined || agoMs < minuteMs || isWaiting) return set;
  const count = agoMs < forgottenMs ? (job.failures?.count ?? 0) + 1 : 1;
  return count < mostFailures
    ? { ...set, job: { ...job, failures: { count, at: now } } }
    : { ...set, job: null, last: { ...job, endedAt: now, result: null, problem } };
}

/** Why a task of `job` has last failed on a brick. */
export function problemOf(job: ScrubJob, subvolume: Subvolume, chores?: Chores): string | undefined {
  const parts = partsOf(subvolume, job.id);
  return subvolume.bricks.flatMap(({ brick, server }, at) => {
    if (parts[at]?.running) return [];
    const { order, outcome } = chores?.get(scrubSubject(server?.name ?? '', brick.path)) ?? {};
    const isRefused =
      order?.step.kind === 'scrub-brick' &&
      order.step.scrub === job.id &&
      (outcome?.kind === 'failed' || outcome?.kind === 'refused');
    const problem = isRefused ? outcome.message : parts[at]?.problem;
    return problem ? `${brickSpec(brick)}: ${problem.slice(0, 512)}` : [];
  })[0];
}

function withResult(
  set: SetScrubs,
  job: ScrubJob,
  reported: ScrubResult,
  now: number,
  redundancy: number,
): SetScrubs {
  const { suspects: _, differences: __, ...result } = reported;
  const last = { ...job, endedAt: now, result, problem: null };
  const found = withHealed(foundAfter(set.found, job, reported), set, job, reported, redundancy);
  if (found !== null || !isProof(last)) return { ...set, job: null, last, found };
  // A look at the former differences says nothing new about all other names.
  const at = job.leastRound > 1 ? (job.readAt ?? now) : now;
  const proved = {
    metadataAt: at,
    contentAt: job.readsContent && job.since === null ? at : set.proved.contentAt,
  };
  return { ...set, job: null, last, found, proved };
}

/** The next batch of differences stays certain only while repairs reduce their number. */
function withHealed(
  found: Found | null,
  before: SetScrubs,
  job: ScrubJob,
  result: ScrubResult,
  redundancy: number,
): Found | null {
  if (found === null) return null;
  const { healed: _, ...rest } = found;
  const hasShrunk = job.leastRound > 1 && found.count < (before.found?.count ?? 0);
  const isOfHeal = job.reason === 'heal' || (job.leastRound > 1 && awaitsSecondLook(before));
  const healed = isOfHeal ? before.owed?.healed : hasShrunk ? before.found?.healed : undefined;
  // Healed fragments have no vote, so the other bricks alone must have the files.
  if (healed === undefined || healed.length > redundancy) return rest;
  const isCertain = ({ aspects, outliers, copies }: Difference): boolean =>
    !aspects.includes('gfid') &&
    copies.every(
      (copy) => copy?.type === 'file' || (copy?.type === 'directory' && aspects.join() === 'version'),
    ) &&
    outliers.length > 0 &&
    outliers.every((at) => healed.includes(at));
  return result.differing > 0 && result.differences.every(isCertain) ? { ...rest, healed } : rest;
}

function foundAfter(before: Found | null, job: ScrubJob, result: ScrubResult): Found | null {
  const unseen = before !== null && !covers(job, before) ? before : null;
  const { differing, differences, unconfirmed = 0 } = result;
  const isUntraced =
    before !== null && (job.leastRound === 1 || before.isUntraced) && mayHide(result, before);
  const hidden = before !== null && (isUntraced || unconfirmed > 0) ? { ...before, isUntraced } : null;
  if (differing === 0) return unseen ?? hidden;
  const open = unseen ?? hidden;
  // Other differences may hide one of the content.
  const needsContent =
    differences.length < differing || differences.some(({ aspects }) => aspects.join() !== 'metadata');
  const starts = [job.since ?? -1, ...(open === null ? [] : [open.since ?? -1])];
  return {
    readsContent: (job.readsContent && needsContent) || open?.readsContent === true,
    since: starts.includes(-1) ? null : Math.min(...starts),
    count: differing,
    paths: differences.slice(0, mostPaths).map(({ path }) => path.slice(-mostPathLength)),
    undecided: differences.filter(({ outliers }) => outliers.length === 0).length,
    isUntraced,
    others: unjudgedExamples(result).filter((path) => open?.others.includes(path) ?? true),
  };
}

/** Whether a former difference may be among the names that a new scrub has not judged. Some files are always busy, so not all can be demanded. */
function mayHide(result: ScrubResult, { others }: Found): boolean {
  return unjudgedExamples(result).filter((path) => others.includes(path)).length < countUnjudged(result);
}

function unjudgedExamples(result: ScrubResult): string[] {
  return unjudgedKinds.flatMap((kind) => result[kind].examples);
}
