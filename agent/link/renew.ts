// Renews this server's credential long before it expires. The coordinator also accepts an expired credential together with its key, so a
// server can return after a long absence of either side.
import { describeError, errorCodeOf } from '../../shared/lib/errors.ts';
import { hostFromUrl } from '../../shared/lib/ip-address.ts';
import { isSameJson } from '../../shared/lib/same-json.ts';
import { hourMs, minuteMs } from '../../shared/lib/time.ts';
import type { Report } from '../../shared/model/report/report.ts';
import type { Admission, JoinEndpoint, RenewRequest } from '../../shared/protocol/joining.ts';
import type { AskCoordinator } from '../../shared/runtime/ask-coordinator.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { signWithNkey } from '../../shared/runtime/nkey.ts';
import { createPeriodic, type Periodic } from '../../shared/runtime/periodic.ts';
import { type Identity, identityOf } from './identity.ts';

/** Limits a thousand agents without a bus to about two requests per second in total. */
const lookEveryMs = 10 * minuteMs;

/** The pause between renewals while the bus refuses the credential. It doubles, because the server may be out for good. */
const refusedRestMs = { first: 1_000, longest: 30_000 };

/** Several attempts, so a restart of the coordinator is not reported. */
const overdueMs = hourMs;

export interface Renewal extends Periodic {
  /** Renews soon. A restore and the removal of a standby end all credentials. */
  noteRefusal(): void;
  /** The problem of an overdue renewal, for the report; undefined if there is none. */
  overdue(): Report['renewal'];
}

export interface RenewalEdges {
  clock: Clock;
  log: Log;
  /** Reads and writes the identity on disk. */
  read: () => Promise<Identity | null>;
  write: (identity: Identity) => Promise<void>;
  ask: AskCoordinator;
  isConnected: () => boolean;
  /** Called if the coordinator at `door` refuses a renewal, as it does for a retired server. */
  onRefused?: (door: JoinEndpoint, request: RenewRequest) => Promise<void>;
}

/** Checks every ten minutes whether a renewal is due, and renews. */
export function createRenewal(edges: RenewalEdges): Renewal {
  const { clock, log } = edges;
  let told = '';
  let wasAway = false;
  let refused = { at: Number.NEGATIVE_INFINITY, restMs: 0 };
  /** The credential that could not be renewed at the last attempt. */
  let failing: Pick<Identity, 'renewedAt' | 'renewAt'> | null = null;

  /** Returns `identity` with the next credential. A coordinator that is about to move still responds at its old address. */
  async function renew(identity: Identity): Promise<Identity> {
    const { jwt, seed, server, door, natsServers } = identity;
    const request = { jwt, signature: signWithNkey(seed, Buffer.from(jwt)).toString('base64') };
    const withNext = (admission: Admission, at = door) =>
      identityOf(admission, { server, seed, door: at }, clock.now());
    const ask = (at: JoinEndpoint) =>
      edges.ask(at, '/renew', request).catch(async (error: unknown) => {
        if (errorCodeOf(error) === 'order-refused') await edges.onRefused?.(at, request);
        throw error;
      });
    try {
      return withNext(await ask(door));
    } catch (error) {
      for (const other of otherDoors(identity)) {
        const admission = await ask(other).catch(() => null);
        if (admission === null) continue;
        const isMoving = (identity.coordinators ?? admission.coordinators) === undefined;
        return isMoving ? { ...withNext(admission), natsServers } : withNext(admission, other);
      }
      throw error;
    }
  }

  async function look(): Promise<void> {
    const identity = await edges.read();
    const isAway = !edges.isConnected();
    const hasLongBeenAway = isAway && wasAway;
    wasAway = isAway;
    if (identity === null || (!hasLongBeenAway && !isDue(identity, clock.now()))) return;
    failing = identity;
    const renewed = await renew(identity);
    failing = null;
    // In the meantime this server may have joined again, or the coordinator may have announced a move.
    if (!isSameJson(await edges.read(), identity)) return;
    await edges.write(renewed);
    log.info({}, 'renewed the credential for the bus');
    told = '';
  }

  const periodic = createPeriodic({
    clock,
    periodMs: lookEveryMs,
    task: look,
    onError(error) {
      const problem = describeError(error);
      const isNews = told !== problem;
      told = problem;
      // An offline coordinator needs no warning, because the lost bus connection shows it already.
      const isOffline = errorCodeOf(error) === 'command-failed' && !edges.isConnected();
      log[isNews && !isOffline ? 'warn' : 'debug']({ problem }, 'cannot renew the credential for the bus');
    },
  });

  return {
    ...periodic,
    noteRefusal() {
      const { first, longest } = refusedRestMs;
      const sinceMs = clock.elapsed() - refused.at;
      if (sinceMs < refused.restMs) return;
      refused = {
        at: clock.elapsed(),
        restMs: sinceMs > 2 * longest ? first : Math.min(longest, 2 * refused.restMs),
      };
      wasAway = true;
      periodic.trigger();
    },
    overdue() {
      const now = clock.now();
      if (failing === null || now - failing.renewAt < overdueMs) return undefined;
      const { renewedAt, renewAt } = failing;
      // A credential is renewed after half of its lifetime.
      const validMs = Math.max(0, Math.round(2 * renewAt - renewedAt - now));
      return { validMs, problem: told.slice(0, 1024) };
    },
  };
}

/** The other members of a group, or else the other hosts of the coordinator's own bus. */
function otherDoors({ door, natsServers, natsCertificate, coordinators }: Identity): JoinEndpoint[] {
  const doors = coordinators?.map(({ host, joinPort }) => ({ ...door, host, port: joinPort }));
  if (doors !== undefined) return doors.filter((other) => !isSameJson(other, door));
  if (natsCertificate === null) return [];
  const hosts = natsServers.map((server) => hostFromUrl(new URL(server).hostname));
  return hosts.filter((host) => host !== door.host).map((host) => ({ ...door, host }));
}

/** Renews after a clock was set back as well, because the age of the credential is unknown then. */
function isDue({ renewedAt, renewAt }: Identity, now: number): boolean {
  return now >= renewAt || now < renewedAt;
}
