// Remounts Mortar's mounts that failed or no longer respond. The delay grows with each attempt, and a hanging client is only replaced a few
// times per hour. Mounts of others are never touched.
import type { BundleMount } from '../../../../shared/model/configuration/bundle.ts';
import type { GlusterMount } from '../../../../shared/model/report/gluster-mount.ts';
import { type Attempts, decideMending, noAttempts, type Trouble } from '../../host/decide-mending.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { listClients, type Progress, readProgress } from './client-progress.ts';
import type { SurveyedMount } from './survey-mounts.ts';
import type { WatchedMount } from './watch-mounts.ts';

/** How long a repair stays in the report. */
const toldMs = 3_600_000;

export interface Mender {
  /** Repairs those of `mounts` that need it, given the responses of all mounts. */
  mend(mounts: readonly SurveyedMount[], watched: readonly WatchedMount[]): Promise<void>;
  /** Whether `mend` has nothing to do, because all `mounts` respond and none was repaired lately. */
  isIdle(mounts: readonly BundleMount[], watched: readonly WatchedMount[]): boolean;
  /** The last repair of the mount on `at`, for an hour. */
  mendedAt(at: string): GlusterMount['mended'];
  /** Resets the delays after a new declaration. */
  forget(): void;
}

export function createMender(
  edges: Pick<HostEdges, 'clock' | 'log' | 'systemctl' | 'procDirectory'>,
): Mender {
  const { clock, log, systemctl, procDirectory } = edges;
  let attempts = new Map<string, Attempts>();
  const progress = new Map<string, Progress>();
  const mended = new Map<string, NonNullable<GlusterMount['mended']>>();

  async function mendOne(surveyed: SurveyedMount, watched: WatchedMount | undefined): Promise<Attempts> {
    const { at } = surveyed.mount;
    const { unit } = surveyed.facts;
    const before = attempts.get(at) ?? noAttempts;
    if (unit.kind !== 'own') return before;
    const trouble = await troubleOf(surveyed, unit.name, watched);
    if (trouble === null) return before;
    const decided = decideMending(trouble, before, clock.now());
    if (!decided.mend) return decided.attempts;
    const reason = watched?.error ?? surveyed.judgement.reason ?? 'it was not mounted';
    // Ends the client process, so that blocked accesses fail. The control group of a mount only contains that process.
    if (trouble.kind === 'silent') await systemctl.run('kill', '--signal=SIGKILL', unit.name);
    const problem = await systemctl.run('restart', '--no-block', unit.name);
    log.warn({ at, reason, problem }, 'mounting a managed mount again');
    if (trouble.kind !== 'failed') mended.set(at, { at: Math.round(clock.now()), reason });
    return decided.attempts;
  }

  /** Null if there is no problem, or the state is unknown. */
  async function troubleOf(
    { judgement, mount }: SurveyedMount,
    unit: string,
    watched: WatchedMount | undefined,
  ): Promise<Trouble | null> {
    if (mount.waits !== null) return null;
    if (judgement.state === 'failing') return { kind: 'failed' };
    if (judgement.state !== 'mounted' || watched === undefined) return null;
    switch (watched.answer) {
      case 'answers':
        return { kind: 'none', since: watched.since };
      case 'silent': {
        const last = await readProgress({ unit, silentSince: watched.since }, progress.get(unit), edges);
        progress.set(unit, last);
        return { kind: 'silent', since: clock.now() - (clock.elapsed() - last.at) };
      }
      case 'disconnected': {
        const state = await systemctl.show(unit);
        // A failed query does not mean that the client is gone.
        if (state === null) return null;
        // systemd reports no number after the last process has ended, but also while task accounting is off.
        const hasClient = (state.tasks ?? (await listClients(procDirectory, unit)).length) > 0;
        return { kind: 'disconnected', hasClient };
      }
      case 'failing':
        return null;
    }
  }

  return {
    async mend(mounts, watched) {
      const byPlace = new Map<string, WatchedMount>(watched.map((each) => [each.mountPoint, each]));
      const after = new Map<string, Attempts>();
      for (const surveyed of mounts) {
        const { at } = surveyed.mount;
        after.set(at, await mendOne(surveyed, byPlace.get(at)));
      }
      attempts = after;
    },
    isIdle(mounts, watched) {
      const responds = ({ at }: BundleMount) =>
        watched.some(({ mountPoint, answer }) => mountPoint === at && answer === 'answers');
      return mounts.every(responds) && attempts.values().every(({ count }) => count === 0);
    },
    mendedAt(at) {
      const told = mended.get(at) ?? null;
      if (told !== null && clock.now() - told.at <= toldMs) return told;
      mended.delete(at);
      return null;
    },
    forget() {
      attempts = new Map();
      progress.clear();
    },
  };
}
