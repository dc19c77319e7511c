// Monitors the coordinator itself: whether its bus is connected, whether its disk accepts writes, and whether its certificate expires.
import { X509Certificate } from 'node:crypto';
import { describeError } from '../../shared/lib/errors.ts';
import type { Bus } from '../../shared/runtime/bus.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { createPeriodic } from '../../shared/runtime/periodic.ts';
import type { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import type { CoordinatorGroup } from '../core/cluster/coordinator-group.ts';
import type { OwnCondition, OwnDisk } from '../core/cluster/own-condition.ts';
import type { Store } from '../store/open-store.ts';

/** Frequent enough to notice a disk that fills within minutes, and rare enough not to wear it out with syncs. */
const lookEveryMs = 15_000;
/** With less free space a small file may still be written when the database cannot. */
const roomToSaveBytes = 16 * 1024 ** 2;

/** Creates the monitor; `leftOut` returns the stored values that this version cannot read. */
export function createSelfMonitor(edges: {
  bus: Pick<Bus, 'isConnected' | 'onStatus'>;
  store: Pick<Store, 'failure' | 'cacheProblem' | 'probeDisk'>;
  clock: Clock;
  log: Log;
  leftOut: () => OwnCondition['leftOut'];
  tokens?: () => NonNullable<OwnCondition['tokens']>;
  unconfirmed?: () => readonly string[];
  authority?: { readonly place: { readonly host: string } };
  onChange: () => void;
  /** In a group: its members, and when one of them and its nats-server was last lost. */
  standby?: { group: () => CoordinatorGroup; hosts: () => string[]; lostAt: () => number } | undefined;
}) {
  const { store, clock, log, leftOut, standby } = edges;
  // If the bus was already connected at the start, there is no need to wait for agents to reconnect.
  let bus = { isThere: edges.bus.isConnected(), since: edges.bus.isConnected() ? 0 : clock.now() };
  let disk: OwnDisk | null = null;
  let lookedAt = Number.NEGATIVE_INFINITY;
  /** Null while no check is running. */
  let beganAt: number | null = null;
  let unsaved: OwnCondition['unsaved'] = null;
  let certificate: OwnCondition['certificate'] = null;
  let otherGroupAt: number | undefined;

  edges.bus.onStatus((isThere) => {
    if (isThere !== bus.isThere) bus = { isThere, since: clock.now() };
    edges.onChange();
  });

  /**
   * Why nothing can be saved now. A failed write may not be repeated by any caller, so the problem also counts as over if the disk is fine
   * and nothing has failed since the previous check.
   */
  function whyUnsaved(): string | null {
    if (disk?.problem != null) return disk.problem;
    const failure = store.failure();
    if (failure === null) return null;
    // A failure in the future is from before the clock was set back.
    const isOld = lookedAt - failure.at > lookEveryMs || failure.at > clock.now();
    return isOld && (disk?.freeBytes ?? 0) >= roomToSaveBytes ? null : failure.why;
  }

  /** A check that is still running may mean that the disk hangs. */
  function diskNow(): OwnDisk | null {
    if (disk === null || beganAt === null) return disk;
    return { ...disk, tookMs: Math.max(disk.tookMs, clock.now() - beganAt) };
  }

  return {
    condition(): OwnCondition {
      const why = whyUnsaved();
      if (why !== unsaved?.why) unsaved = why === null ? null : { since: unsaved?.since ?? clock.now(), why };
      const stored = { leftOut: leftOut(), cacheProblem: store.cacheProblem() };
      if (standby !== undefined && bus.isThere && bus.since < standby.lostAt())
        bus = { ...bus, since: standby.lostAt() };
      return {
        bus,
        disk: diskNow(),
        unsaved,
        ...stored,
        certificate,
        ...(otherGroupAt !== undefined && { otherGroupAt }),
        ...(edges.tokens && { tokens: edges.tokens() }),
        ...(edges.unconfirmed && { unconfirmed: edges.unconfirmed() }),
        ...(edges.authority && { host: edges.authority.place.host }),
        ...(standby && { group: standby.group(), groupHosts: standby.hosts() }),
      };
    },
    /** Sets the operator's certificate for the API, as PEM; null if it is not usable. */
    setCertificate(pem: string | null): void {
      certificate = pem === null ? 'unusable' : validityOf(pem);
      edges.onChange();
    },
    noteOtherGroup(): void {
      otherGroupAt = clock.now();
      edges.onChange();
    },
    /** Starts to check the disk; changes are reported to `onChange`. */
    start(stack: ReleaseStack): void {
      const looking = createPeriodic({
        clock,
        periodMs: lookEveryMs,
        async task() {
          beganAt = clock.now();
          try {
            disk = await store.probeDisk();
            lookedAt = clock.now();
          } finally {
            beganAt = null;
          }
          edges.onChange();
        },
        onError: (error) =>
          log.warn({ error: describeError(error) }, 'the disk of the state was not looked at'),
      });
      looking.start();
      stack.defer('the look at the disk', () => looking.stop());
    },
  };
}

function validityOf(pem: string): { from: number; until: number } {
  const { validFrom, validTo } = new X509Certificate(pem);
  return { from: Date.parse(validFrom), until: Date.parse(validTo) };
}
