// The bus of a simulated world. By default it behaves like a healthy NATS (see test/support/bus/bus-contract.ts). It can be made to lose,
// delay, duplicate and reorder messages. Messages in flight are lost when the nats-server dies.
import { assert } from '../../shared/lib/assert.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { maxMessageBytes } from '../../shared/protocol/messages.ts';
import type { Bus, BusMessage } from '../../shared/runtime/bus.ts';
import { fitsSubject } from '../support/bus/memory-bus.ts';
import type { Scheduler } from './scheduler.ts';

/** The delivery of one message to one client: a delay in ms for each copy; empty if the message is lost. */
export type Fate = { readonly delaysMs: readonly number[]; readonly isInOrder: boolean };

export interface BusClient extends Bus {
  /** Disconnects or reconnects it; its subscriptions survive, but messages sent in between are lost. */
  setConnected(isConnected: boolean): void;
}

export interface SimulatedBus {
  /** Creates a client on `machine`; `deliver` runs its incoming events. */
  connect(machine: string, deliver: (work: () => void) => void): BusClient;
  /** Stops or starts the nats-server. */
  setUp(isUp: boolean): void;
  /** Sets whether `machine` can reach the nats-server. */
  setReachable(machine: string, isReachable: boolean): void;
  /** Sets whether the nats-server admits `machine`. */
  setAdmitted(machine: string, isAdmitted: boolean): void;
  /** Sets whether every message with `subject` is lost. */
  setLost(subject: string, isLost: boolean): void;
  /** Whether `machine` is connected. */
  isOn(machine: string): boolean;
}

export interface BusEdges {
  scheduler: Scheduler;
  /** Decides the delivery of each message from one machine to another. */
  fateOf: (message: BusMessage, from: string, to: string) => Fate;
}

export function createSimulatedBus({ scheduler, fateOf }: BusEdges): SimulatedBus {
  const clients = new Set<Client>();
  const unreachable = new Set<string>();
  const revoked = new Set<string>();
  const lost = new Set<string>();
  let isUp = true;

  const isOn = (machine: string) => isUp && !unreachable.has(machine) && !revoked.has(machine);
  const refresh = () => {
    for (const client of clients) client.setConnected(isOn(client.machine));
  };

  function send(message: BusMessage, sender: Client): void {
    if (lost.has(message.subject)) return;
    for (const client of clients) {
      if (!client.wants(message.subject)) continue;
      const { delaysMs, isInOrder } =
        client === sender ? onTheSpot : fateOf(message, sender.machine, client.machine);
      for (const delayMs of delaysMs) {
        const earliest = isInOrder ? (client.lastFrom.get(sender) ?? 0) : 0;
        const arrivesAt = Math.max(scheduler.now() + delayMs, earliest);
        if (isInOrder) client.lastFrom.set(sender, arrivesAt);
        const { life } = client;
        scheduler.after(arrivesAt - scheduler.now(), () => {
          // Messages in flight are lost with the connection.
          if (client.life === life) client.receive(message);
        });
      }
    }
  }

  return {
    isOn,
    connect(machine, deliver) {
      const client = createClient(
        { machine, deliver, send, leave: (left) => clients.delete(left) },
        isOn(machine),
      );
      clients.add(client);
      return client;
    },
    setUp(value) {
      isUp = value;
      refresh();
    },
    setReachable(machine, isReachable) {
      if (isReachable) unreachable.delete(machine);
      else unreachable.add(machine);
      refresh();
    },
    setLost(subject, isLost) {
      if (isLost) lost.add(subject);
      else lost.delete(subject);
    },
    setAdmitted(machine, isAdmitted) {
      if (isAdmitted) revoked.delete(machine);
      else revoked.add(machine);
      refresh();
    },
  };
}

const onTheSpot: Fate = { delaysMs: [0], isInOrder: true };

interface Client extends BusClient {
  readonly machine: string;
  /** Increases each time the connection is lost. */
  life: number;
  /** Arrival time of the last message of each sender, which the next one must not overtake. */
  readonly lastFrom: Map<Client, number>;
  wants(subject: string): boolean;
  receive(message: BusMessage): void;
}

function createClient(
  edges: {
    machine: string;
    deliver: (work: () => void) => void;
    send: (message: BusMessage, sender: Client) => void;
    leave: (client: Client) => void;
  },
  isOn: boolean,
): Client {
  const { machine, deliver, send, leave } = edges;
  const subscriptions = new Set<{ pattern: string; handler: (message: BusMessage) => void }>();
  const statusHandlers: ((isConnected: boolean) => void)[] = [];
  let isConnected = isOn;
  let isClosed = false;

  const client: Client = {
    machine,
    life: 0,
    lastFrom: new Map(),
    publish(subject, data) {
      assert(subject !== '' && !/\s/.test(subject), `"${subject}" is not a valid subject`);
      if (data.byteLength > maxMessageBytes) {
        throw new MortarError('too-large', `${data.byteLength} bytes for ${subject}`);
      }
      if (isConnected) send({ subject, data: data.slice() }, client);
    },
    subscribe(pattern, handler) {
      const subscription = { pattern, handler };
      subscriptions.add(subscription);
      return () => subscriptions.delete(subscription);
    },
    wants(subject) {
      for (const { pattern } of subscriptions) if (fitsSubject(subject, pattern)) return isConnected;
      return false;
    },
    receive(message) {
      for (const subscription of [...subscriptions]) {
        if (!fitsSubject(message.subject, subscription.pattern)) continue;
        deliver(() => {
          if (subscriptions.has(subscription)) {
            subscription.handler({ ...message, data: message.data.slice() });
          }
        });
      }
    },
    isConnected: () => isConnected,
    onStatus: (handler) => void statusHandlers.push(handler),
    setConnected(value) {
      if (isConnected === value || isClosed) return;
      isConnected = value;
      client.life += 1;
      for (const handler of statusHandlers) deliver(() => handler(value));
    },
    flush() {
      return isConnected
        ? Promise.resolve()
        : Promise.reject(new MortarError('bus-unavailable', 'the bus does not answer'));
    },
    async close() {
      client.setConnected(false);
      isClosed = true;
      leave(client);
    },
  };
  return client;
}
