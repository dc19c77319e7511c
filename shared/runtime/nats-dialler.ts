// Connects to NATS, with retry delays and logging. A refused login is treated like an unreachable address, because the next attempt may
// succeed.

import { connect, type NatsConnection, type ReconnectToServerHandler, type Server } from 'nats';
import { backoffMs } from '../lib/backoff.ts';
import { sortedByText } from '../lib/compare-text.ts';
import { describeError, MortarError } from '../lib/errors.ts';
import { hourMs } from '../lib/time.ts';
import { type BusAccess, connectionOptionsOf, withoutCredentials } from './bus-access.ts';
import type { Log } from './log.ts';

/** In a storage network, a slower connection attempt will not succeed. */
const dialLimitMs = 5_000;
/** Enough for one lost packet. */
const turnLimitMs = 2_000;
/** Retry delays. They start small, because most outages are restarts, and end at 5 s, so a repaired network is used soon. */
const firstDelayMs = 200;
const longestDelayMs = 5_000;
/** After a connection of this duration, the next outage starts with the smallest delay again. */
const steadyAfterMs = 5_000;

/** Returns the newest access data, as the same object while nothing has changed. Null if `closing` aborts first. */
export type FindAccess = (closing: AbortSignal) => Promise<BusAccess | null>;

export interface NatsDiallerOptions {
  findAccess: FindAccess;
  name: string;
  log: Log;
  /** Aborts when no connection is needed any more. */
  closing: AbortSignal;
  /** Called when a nats-server has ended the login. */
  onRefused?: (() => void) | undefined;
}

export class NatsDialler {
  readonly #options: NatsDiallerOptions;
  /** Consecutive failures. A connection that soon broke counts as one. */
  #failures = 0;
  /** The access data of the current attempt. */
  #access: BusAccess = { servers: [] };
  /** The address that had the last turn. */
  #last: string | null = null;

  constructor(options: NatsDiallerOptions) {
    this.#options = options;
  }

  /** Returns a new connection. Null if the login was refused, or if no connection is needed any more. */
  async dial(): Promise<NatsConnection | null> {
    const { findAccess, name, closing } = this.#options;
    try {
      const access = await findAccess(closing);
      if (access === null) return null;
      this.#access = access;
      const connection = await connect({
        ...connectionOptionsOf(access),
        name,
        timeout: access.takesTurns ? turnLimitMs : dialLimitMs,
        // The library repeats the attempts, because only it can close the socket of one that hangs.
        waitOnFirstConnect: true,
        reconnect: false,
        reconnectDelayHandler: () => 0,
        reconnectToServer: this.#beforeEachDial(),
        // Almost disables the pings of the library. The bus sends its own probes with suitable limits.
        pingInterval: hourMs,
      });
      if (!closing.aborted) return connection;
      await connection.close();
    } catch (error) {
      this.#countFailure(describeError(error));
      if (!(error instanceof MortarError)) this.#options.onRefused?.();
    }
    return null;
  }

  /** Records the loss of a connection that lasted `heldMs`. */
  countLoss(reason: string, heldMs: number): void {
    if (heldMs >= steadyAfterMs) this.#failures = 0;
    this.#countFailure(reason);
  }

  /**
   * Returns the delay before the next attempt. It doubles each time, with jitter, so a thousand agents do not reconnect at the same moment.
   */
  delayMs(): number {
    if (this.#failures === 0) return 0;
    return backoffMs(this.#failedRounds(), firstDelayMs, longestDelayMs) * (0.5 + Math.random() / 2);
  }

  /** How often all addresses have failed since the first failure. */
  #failedRounds(): number {
    const { servers, takesTurns } = this.#access;
    return Math.floor((this.#failures - 1) / (takesTurns ? servers.length : 1));
  }

  /** The library shuffles the addresses for each connection and tries the first one twice, even if it has just failed. */
  #nextIn(pool: readonly Server[]): Server {
    const ring = sortedByText(pool, ({ listen }) => listen);
    const at = ring.findIndex(({ listen }) => listen === this.#last);
    const next = (this.#access.takesTurns && at >= 0 ? ring[(at + 1) % ring.length] : pool[0]) as Server;
    this.#last = next.listen;
    return next;
  }

  /** The library calls this before each attempt. Throwing is the only way to stop it. */
  #beforeEachDial(): ReconnectToServerHandler {
    const used = this.#access;
    let newest: BusAccess | null = used;
    let isFirst = true;
    let isLooking = false;
    return (pool) => {
      const { closing, findAccess } = this.#options;
      if (closing.aborted) throw new MortarError('bus-unavailable', 'the bus is closing');
      if (newest !== used) throw new MortarError('bus-unavailable', 'there is another way to the bus now');
      if (!isFirst) {
        this.#countFailure('no response');
        // `findAccess` waits while this server has no identity, so it must not be called again before it ends.
        if (!isLooking) {
          isLooking = true;
          void findAccess(closing)
            .then((found) => {
              newest = found;
            })
            // The next attempt reports the reason.
            .catch(() => {})
            .finally(() => {
              isLooking = false;
            });
        }
      }
      const delay = isFirst ? 0 : this.delayMs();
      isFirst = false;
      return { server: this.#nextIn(pool), delay };
    };
  }

  #countFailure(reason: string): void {
    if (this.#options.closing.aborted) return;
    this.#failures += 1;
    const servers = this.#access.servers.map(withoutCredentials);
    const fields = { servers, reason, failures: this.#failures };
    // One warning per outage, because there can be a thousand attempts an hour.
    if (this.#failures === 1) this.#options.log.warn(fields, 'the bus is away, dialling until it is back');
    else this.#options.log.debug(fields, 'the bus is still away');
  }
}
