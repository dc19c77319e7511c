// Follows the pulse of the leader of a group of coordinators. It has their addresses, and it proves that this agent's nats-server works and
// reaches the leader: without it, the agent tries the next one. With a single coordinator nothing runs here.

import { describeError } from '../../shared/lib/errors.ts';
import { createInTurn } from '../../shared/lib/in-turn.ts';
import { isSameJson } from '../../shared/lib/same-json.ts';
import { minuteMs } from '../../shared/lib/time.ts';
import type { CoordinatorAddress } from '../../shared/protocol/joining.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import type { Timer } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { type Identity, withCoordinators } from './identity.ts';
import { type LinkEdges, subscribeTo } from './subscribe.ts';

/** A server counts as offline after 10 s. That leaves time for one more nats-server that is dead or cut off, and for the next beat. */
const silenceLimitMs = 5_000;
const firstPulseLimitMs = 2_000;
/** If no nats-server has a pulse, there is no leader. The next one waits 30 s for its agents. */
const leaderlessLimitMs = 15_000;
/** A failed write is repeated after this time, and the list from a renewal at an outdated coordinator is corrected. */
const compareEveryMs = minuteMs;

export interface LeaderEdges extends Omit<LinkEdges, 'random'> {
  log: Log;
  read: () => Promise<Identity | null>;
  write: (identity: Identity) => Promise<void>;
  /** Bus addresses from the configuration, which override those of the identity; null if not set. */
  natsServers: readonly string[] | null;
  /** Ends the connection, so that the bus uses its next address. */
  redial: () => void;
}

export interface LeaderFollowing {
  /** Whether the addresses of a group are stored. */
  knowsGroup(): boolean;
  stop(): Promise<void>;
}

export function followLeader(edges: LeaderEdges): LeaderFollowing {
  const { bus, clock, log } = edges;
  /** The number of bus addresses; null with a single coordinator. */
  let choices: number | null = null;
  /** Connections that were given up since the last pulse. */
  let givenUp = 0;
  let compared: { coordinators: readonly CoordinatorAddress[]; at: number } | null = null;
  let silence: Timer | null = null;
  const inTurn = createInTurn();
  let isStopped = false;

  function awaitPulse(): void {
    silence?.cancel();
    if (choices === null || choices < 2 || isStopped || !bus.isConnected()) return;
    const nextLimitMs = givenUp < 2 * choices ? firstPulseLimitMs : leaderlessLimitMs;
    silence = clock.after(givenUp === 0 ? silenceLimitMs : nextLimitMs, () => {
      log[givenUp === 0 ? 'warn' : 'debug']({}, 'no leader is heard on this nats-server, trying the next');
      givenUp += 1;
      edges.redial();
    });
  }

  function update(change: (identity: Identity) => Identity): void {
    void inTurn(async () => {
      const stored = await edges.read();
      if (stored === null) return;
      const next = change(stored);
      if (!isSameJson(next, stored)) await edges.write(next);
      choices = next.coordinators === undefined ? null : (edges.natsServers ?? next.natsServers).length;
    })
      .catch((error: unknown) =>
        log.warn({ error: describeError(error) }, 'cannot update the addresses of the coordinators'),
      )
      .then(awaitPulse);
  }

  function onStatus(isConnected: boolean): void {
    silence?.cancel();
    compared = null;
    // The server may have joined since the last connection.
    if (isConnected) update((identity) => identity);
  }

  const unsubscribe = subscribeTo(edges, 'pulse', subjects.pulse(), ({ coordinators }) => {
    givenUp = 0;
    awaitPulse();
    const at = clock.elapsed();
    if (compared && at - compared.at < compareEveryMs && isSameJson(compared.coordinators, coordinators))
      return;
    compared = { coordinators, at };
    update((identity) => withCoordinators(identity, coordinators));
  });
  bus.onStatus(onStatus);
  onStatus(bus.isConnected());

  return {
    knowsGroup: () => choices !== null,
    stop() {
      isStopped = true;
      unsubscribe();
      silence?.cancel();
      return inTurn(() => {});
    },
  };
}
