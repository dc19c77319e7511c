// The volume mounts as a part of the configuration. The reconciler writes and enables the units. In addition, the mounts are probed and
// repaired, and the directories under all of them are locked.
import type { BundleMount } from '../../../../shared/model/configuration/bundle.ts';
import type { MountsState } from '../../../../shared/model/configuration/configuration-state.ts';
import type { GlusterMount } from '../../../../shared/model/report/gluster-mount.ts';
import { describeFailure, warnOfFailure } from '../../../../shared/runtime/failures.ts';
import { createPeriodic } from '../../../../shared/runtime/periodic.ts';
import { delayBefore } from '../../host/decide-mending.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { createTurns } from '../../host/turns.ts';
import { shortenDifference } from '../describe-difference.ts';
import { type Part, type PartLook, refusedBy, type Wanted } from '../part.ts';
import { findOwnUnits } from './find-units.ts';
import { createOtherLocks } from './lock-other-mounts.ts';
import { createMender } from './mend-mounts.ts';
import { createMountPointLocks } from './mount-point-locks.ts';
import { type LeavingMount, type Survey, type SurveyedMount, surveyMounts } from './survey-mounts.ts';
import type { MountWatch } from './watch-mounts.ts';
import { removeMount, type WriteEdges, writeMount } from './write-mounts.ts';

/** A probe costs one process per mount. While all respond, the looks of the agent set the pace, since each starts a repair. */
const mendEveryMs = { usual: 5_000, idle: 60_000 };
/** The reconciler's write, a repair, and requests in the meantime. */
const maxWaiting = 4;

export interface MountsEdges
  extends WriteEdges,
    Pick<HostEdges, 'clock' | 'log' | 'procDirectory' | 'stateDirectory'> {
  watch: MountWatch;
}

export interface MountsPart extends Part<'mounts'> {
  /** Returns every Gluster mount of this machine, and whether it responds. */
  watched(): Promise<GlusterMount[]>;
  /** Probes and repairs the mounts once. */
  tend(): Promise<void>;
}

export function createMountsPart(edges: MountsEdges): MountsPart {
  const { clock, log, systemctl, watch } = edges;
  const mender = createMender(edges);
  const locks = createMountPointLocks(edges);
  const otherLocks = createOtherLocks(edges);
  const turns = createTurns(maxWaiting);
  /** `nextAt` is a time of `clock.elapsed`. */
  const refusedRemovals = new Map<string, { count: number; nextAt: number; problem: string }>();
  let wantedNow: { readonly generation: number; readonly mounts: readonly BundleMount[] } | null = null;
  const writes = { begun: 0, ended: 0 };
  let isIdle = false;
  const periodic = createPeriodic({
    clock,
    periodMs: () => (isIdle ? mendEveryMs.idle : mendEveryMs.usual),
    task: tend,
    onError: warnOfFailure(log, 'cannot maintain the mounts'),
  });

  /** Skipped if too many calls are waiting; the next one follows soon. */
  async function tend(): Promise<void> {
    await turns.take(mend);
  }

  async function mend(): Promise<void> {
    if (wantedNow === null || wantedNow.mounts.length === 0) return;
    const watched = await watch.look();
    isIdle = mender.isIdle(wantedNow.mounts, watched) && !wantedNow.mounts.some(({ at }) => locks.isDue(at));
    if (isIdle) return;
    const { declared } = await surveyMounts(wantedNow.mounts, edges);
    await mender.mend(declared, watched);
    // Without a unit, nothing would remove the lock.
    for (const { mount, facts } of declared) if (facts.unit.kind !== 'own') locks.skip(mount.at);
    await locks.lock(declared.map(({ mount }) => mount.at));
  }

  function note({ content, generation }: Wanted<'mounts'>): readonly BundleMount[] {
    const mounts = content ?? [];
    if (wantedNow !== null && wantedNow.generation !== generation) {
      mender.forget();
      refusedRemovals.clear();
    }
    wantedNow = { generation, mounts };
    return mounts;
  }

  async function write(wanted: Wanted<'mounts'>): Promise<string | null> {
    const { declared, leaving } = await surveyMounts(note(wanted), edges);
    // An error is the problem of one mount, so the others are still processed.
    const problems: (string | null)[] = [];
    for (const each of leaving) problems.push(await remove(each).catch(describeFailure));
    for (const each of declared) {
      if (each.judgement.difference.length > 0) locks.forget(each.mount.at);
      problems.push(
        each.judgement.state === 'refused'
          ? each.judgement.reason
          : await writeMount(each, edges).catch(describeFailure),
      );
    }
    periodic.start();
    if (isIdle) periodic.trigger();
    return inOneSentence(problems.filter((problem) => problem !== null));
  }

  /** Retried with growing delays, because the mount may be in use for a while. */
  async function remove(each: LeavingMount): Promise<string | null> {
    const { name, at } = each.unit;
    locks.forget(at);
    const before = refusedRemovals.get(name);
    if (before !== undefined && clock.elapsed() < before.nextAt) return before.problem;
    const problem = await removeMount(each, edges);
    const count = (before?.count ?? 0) + 1;
    if (problem === null) refusedRemovals.delete(name);
    else refusedRemovals.set(name, { count, nextAt: clock.elapsed() + delayBefore(count), problem });
    return problem;
  }

  async function look(wanted: Wanted<'mounts'>): Promise<PartLook<'mounts'>> {
    const endedBefore = writes.ended;
    const { declared, leaving } = await surveyMounts(note(wanted), edges);
    const overlapsWrite = writes.begun > endedBefore;
    return judge({ declared: overlapsWrite ? declared.map(aboutToStart) : declared, leaving });
  }

  function judge({ declared, leaving }: Survey): PartLook<'mounts'> {
    const waiting = (name: string) => {
      const refusal = refusedRemovals.get(name);
      return refusal !== undefined && clock.elapsed() < refusal.nextAt;
    };
    const facts = {
      mounts: factsOf(declared, leaving, (name) => refusedRemovals.get(name)?.problem ?? null),
    };
    const difference = [
      ...declared.flatMap(({ judgement }) => judgement.difference),
      ...leaving
        .filter(({ unit }) => !waiting(unit.name))
        .map(({ unit }) => `+ ${unit.volume ?? unit.name} on ${unit.at}`),
    ];
    if (difference.length > 0) return { kind: 'differs', difference: shortenDifference(difference), facts };
    const problems = facts.mounts.flatMap(({ state, reason }) =>
      (state === 'refused' || state === 'leaving') && reason !== null ? [reason] : [],
    );
    const sentence = inOneSentence(problems);
    return sentence === null ? { kind: 'as-wanted', facts } : { kind: 'refused', sentence, facts };
  }

  return {
    name: 'mounts',
    async begin() {
      if ((await findOwnUnits(edges)).length === 0) return;
      await systemctl.run('daemon-reload');
      periodic.start();
    },
    look: (wanted) => look(wanted).catch((error) => refusedBy(error, { mounts: [] })),
    async write(wanted) {
      writes.begun += 1;
      try {
        return await (turns.take(() => write(wanted)) ??
          'another change of the mounts on this host is in progress');
      } finally {
        writes.ended += 1;
      }
    },
    async watched() {
      const watched = await watch.look();
      // The repairs use the same probes, each of which costs a process.
      periodic.trigger();
      const places = new Set<string>(watched.map(({ mountPoint }) => mountPoint));
      const own = new Set((await findOwnUnits(edges, places)).map(({ at }) => at));
      otherLocks.follow(watched.some(({ mountPoint }) => !own.has(mountPoint)));
      return watched.map((each) => ({
        ...each,
        isOwn: own.has(each.mountPoint),
        mended: mender.mendedAt(each.mountPoint),
        ...((own.has(each.mountPoint) ? locks : otherLocks).hasFiles(each.mountPoint) && {
          hidesFiles: true,
        }),
      }));
    },
    tend,
    async stop() {
      await Promise.all([periodic.stop(), otherLocks.stop()]);
      await turns.idle();
    },
  };
}

/** A unit that is written but not yet started looks like one that an operator has stopped. */
function aboutToStart(surveyed: SurveyedMount): SurveyedMount {
  const { judgement } = surveyed;
  return judgement.state === 'stopped'
    ? { ...surveyed, judgement: { ...judgement, state: 'starting', reason: null } }
    : surveyed;
}

function factsOf(
  declared: Survey['declared'],
  leaving: Survey['leaving'],
  problemOf: (name: string) => string | null,
): MountsState['mounts'] {
  const gone = leaving.map(({ unit }) => ({
    at: unit.at,
    volume: unit.volume ?? 'unknown',
    state: 'leaving' as const,
    reason: problemOf(unit.name)?.slice(0, 1024) ?? null,
  }));
  const there = declared.map(({ mount: { at, volume }, judgement: { state, reason } }) => ({
    at,
    volume,
    state,
    reason: reason?.slice(0, 1024) ?? null,
  }));
  return [...there, ...gone].sort((a, b) => (a.at < b.at ? -1 : 1)) as MountsState['mounts'];
}

function inOneSentence(problems: readonly string[]): string | null {
  return problems.length === 0 ? null : problems.join('; ');
}
