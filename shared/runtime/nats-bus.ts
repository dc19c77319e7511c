// Implements the bus with NATS. It connects in the background, so daemons can start without it, and reconnects for ever. The library's own
// reconnect is disabled: it stops after two refused logins, and hangs on a dead connection with a full send buffer. Each connection is new
// and gets all subscriptions again.
import type { NatsConnection } from 'nats';
import { assert } from '../lib/assert.ts';
import { describeError, MortarError } from '../lib/errors.ts';
import { maxMessageBytes } from '../protocol/messages.ts';
import type { Bus, BusMessage } from './bus.ts';
import { type BusAccess, checkNatsAddress } from './bus-access.ts';
import { delay, settlesWithin } from './delay.ts';
import type { Log } from './log.ts';
import { type FindAccess, NatsDialler } from './nats-dialler.ts';

export interface NatsBusOptions {
  /** The access data, or a function that returns the current data before each connection. */
  access: BusAccess | FindAccess;
  /** The name of this client in the lists of the NATS server. */
  name: string;
  log: Log;
  /** Called for each message that is dropped because the connected bus is too slow. */
  onDropped?: (subject: string, problem: string) => void;
  /** Called when a nats-server has ended the login. */
  onRefused?: () => void;
  /** The interval and the time limit of probes, both in ms. */
  probe?: { everyMs: number; limitMs: number };
}

export interface DialledBus extends Bus {
  /** Ends the current connection. The next one uses the next address, if they take turns. */
  redial(): void;
}

/** Detects a hanging server or a broken network after 10 to 15 s. In a group, agents miss the pulse of the leader sooner. */
const defaultProbe = { everyMs: 5_000, limitMs: 10_000 };
/** The maximum amount of data without a confirmation by the bus: 8 messages of the maximum size. Further messages are dropped. */
const maxUnansweredBytes = 8 * maxMessageBytes;
/** From this amount on, the bus is probed at once, so the limit does not slow down fast senders. */
const probeAtBytes = maxUnansweredBytes / 8;
/** A daemon has 10 s to stop. Messages that NATS has not accepted within 2 s are lost, and sent again later. */
const drainLimitMs = 2_000;

interface Subscribed {
  pattern: string;
  handler: (message: BusMessage) => void;
  detach: () => void;
}

/**
 * Creates a bus that connects to NATS in the background. Throws MortarError('bad-config') for an invalid address. An offline bus is not an
 * error.
 */
export async function connectNatsBus(options: NatsBusOptions): Promise<DialledBus> {
  if (typeof options.access === 'object') {
    assert(options.access.servers.length > 0, 'a bus needs an address');
    for (const server of options.access.servers) checkNatsAddress(server);
  }
  return new NatsBus(options);
}

class NatsBus implements DialledBus {
  readonly #options: NatsBusOptions;
  readonly #log: Log;
  readonly #subscriptions = new Set<Subscribed>();
  readonly #statusHandlers: Array<(isConnected: boolean) => void> = [];
  readonly #closing = new AbortController();
  readonly #dialler: NatsDialler;
  readonly #ended: Promise<void>;
  #connection: NatsConnection | null = null;
  #connectionEnd = new AbortController();
  /** Both only grow. Their difference is the amount of data without a confirmation by the bus. */
  #sentBytes = 0;
  #answeredBytes = 0;
  #isProbing = false;
  #dropped = 0;

  constructor(options: NatsBusOptions) {
    this.#options = options;
    this.#log = options.log;
    const { access, name, log, onRefused } = options;
    const findAccess = typeof access === 'object' ? async () => access : access;
    this.#dialler = new NatsDialler({ findAccess, name, log, onRefused, closing: this.#closing.signal });
    this.#ended = this.#run();
  }

  publish(subject: string, data: Uint8Array): void {
    assert(subject !== '' && !/\s/.test(subject), `"${subject}" is not a valid subject`);
    const limitBytes = this.#connection?.info?.max_payload ?? maxMessageBytes;
    if (data.byteLength > limitBytes) {
      throw new MortarError(
        'too-large',
        `${data.byteLength} bytes for ${subject}, and the bus takes ${limitBytes} at most`,
      );
    }
    const connection = this.#connection;
    if (!connection || this.#unansweredBytes() + data.byteLength > maxUnansweredBytes) {
      this.#dropped += 1;
      if (connection) {
        this.#options.onDropped?.(subject, 'the bus is slower than what is sent over it');
      }
      return;
    }
    try {
      connection.publish(subject, data);
    } catch (error) {
      this.#dropped += 1;
      this.#log.debug({ subject, error }, 'a message was dropped, the connection is closing');
      return;
    }
    this.#sentBytes += data.byteLength;
    if (this.#unansweredBytes() >= probeAtBytes) void this.#probe(connection);
  }

  subscribe(pattern: string, handler: (message: BusMessage) => void): () => void {
    const subscribed: Subscribed = { pattern, handler, detach: () => {} };
    this.#subscriptions.add(subscribed);
    if (this.#connection) this.#attach(this.#connection, subscribed);
    return () => {
      this.#subscriptions.delete(subscribed);
      subscribed.detach();
    };
  }

  isConnected(): boolean {
    return this.#connection !== null;
  }

  onStatus(handler: (isConnected: boolean) => void): void {
    this.#statusHandlers.push(handler);
  }

  async flush(): Promise<void> {
    const connection = this.#connection;
    if (!connection || !(await this.#isAnswered(connection))) {
      throw new MortarError('bus-unavailable', 'the bus does not answer');
    }
  }

  redial(): void {
    if (this.#connection) void settlesWithin(this.#connection.close(), drainLimitMs);
  }

  async close(): Promise<void> {
    this.#closing.abort();
    const connection = this.#connection;
    if (!connection) return;
    await settlesWithin(connection.drain(), drainLimitMs);
    await settlesWithin(connection.close(), drainLimitMs);
    await settlesWithin(this.#ended, drainLimitMs);
  }

  get #probeTimes(): { everyMs: number; limitMs: number } {
    return this.#options.probe ?? defaultProbe;
  }

  async #run(): Promise<void> {
    while (!this.#closing.signal.aborted) {
      const connection = await this.#dialler.dial();
      if (connection) await this.#serve(connection);
      await delay(this.#dialler.delayMs(), this.#closing.signal);
    }
  }

  /** Announces `connection` and uses it. Returns when it has ended. */
  async #serve(connection: NatsConnection): Promise<void> {
    const openedAt = performance.now();
    this.#connection = connection;
    this.#connectionEnd = new AbortController();
    this.#answeredBytes = this.#sentBytes;
    for (const subscribed of this.#subscriptions) this.#attach(connection, subscribed);
    void this.#logErrors(connection);
    const probing = setInterval(() => void this.#probe(connection), this.#probeTimes.everyMs);
    this.#log.info({ server: connection.getServer(), dropped: this.#dropped }, 'connected to the bus');
    this.#dropped = 0;
    this.#announce(true);

    const reason = await connection.closed();

    clearInterval(probing);
    this.#connection = null;
    this.#connectionEnd.abort();
    this.#announce(false);
    const sentence = reason instanceof Error ? describeError(reason) : 'the connection ended';
    this.#dialler.countLoss(sentence, performance.now() - openedAt);
  }

  #attach(connection: NatsConnection, subscribed: Subscribed): void {
    // The connection may have just ended. The next one gets the subscription.
    if (connection.isClosed() || connection.isDraining()) return;
    const { pattern, handler } = subscribed;
    const subscription = connection.subscribe(pattern, {
      callback: (error, message) => {
        if (error) {
          this.#log.warn({ pattern, error }, 'the bus refused a subscription');
          return;
        }
        try {
          handler({ subject: message.subject, data: message.data });
        } catch (bug) {
          // An exception thrown directly would silently stop the library from reading this connection.
          queueMicrotask(() => {
            throw bug;
          });
        }
      },
    });
    subscribed.detach = () => {
      if (!connection.isClosed()) subscription.unsubscribe();
    };
  }

  async #logErrors(connection: NatsConnection): Promise<void> {
    for await (const status of connection.status()) {
      if (status.type === 'error')
        this.#log.warn({ reason: describeError(status.error) }, 'the bus reports an error');
    }
  }

  /** Closes the connection if the bus no longer responds. */
  async #probe(connection: NatsConnection): Promise<void> {
    if (this.#isProbing) return;
    this.#isProbing = true;
    const isAnswered = await this.#isAnswered(connection);
    this.#isProbing = false;
    if (isAnswered || this.#connection !== connection) return;
    this.#log.warn({ limitMs: this.#probeTimes.limitMs }, 'the bus stopped answering, dialling again');
    await settlesWithin(connection.close(), drainLimitMs);
  }

  /** Whether the bus responds in time. If so, it has received all messages sent before. */
  async #isAnswered(connection: NatsConnection): Promise<boolean> {
    const sentBytes = this.#sentBytes;
    if (connection.isClosed()) return false;
    // The promise of `flush` never settles if its connection ends.
    const answer = connection.flush().then(() => true);
    const isAnswered =
      (await settlesWithin(answer, this.#probeTimes.limitMs, this.#connectionEnd.signal)) ?? false;
    if (isAnswered) this.#answeredBytes = Math.max(this.#answeredBytes, sentBytes);
    return isAnswered;
  }

  #unansweredBytes(): number {
    return this.#sentBytes - this.#answeredBytes;
  }

  #announce(isConnected: boolean): void {
    for (const handler of this.#statusHandlers) handler(isConnected);
  }
}
