// Tests the simulated bus with the contract of the real one, and its message faults.
import { afterAll, describe, expect, test } from 'vitest';
import { describeBusContract } from '../support/bus/bus-contract.ts';
import { createScheduler, settle } from './scheduler.ts';
import { createSimulatedBus, type Fate } from './simulated-bus.ts';

const onTheSpot: Fate = { delaysMs: [1], isInOrder: true };
const atOnce = (work: () => void) => work();

let isDone = false;
const shared = createScheduler(0);
const sharedBus = createSimulatedBus({ scheduler: shared, fateOf: () => onTheSpot });

/** The contract's tests wait for the bus, which is complete here when its events are done. */
async function pump(): Promise<void> {
  while (!isDone) if (!(await shared.step(shared.now() + 10))) await settle();
}
void pump();
afterAll(() => {
  isDone = true;
});

describeBusContract('the simulated bus', async () => {
  const client = sharedBus.connect('a', atOnce);
  return {
    ...client,
    // A flush of NATS is a round trip: all earlier messages have arrived when it returns.
    async flush() {
      await client.flush();
      await new Promise<void>((resolve) => void shared.after(2, resolve));
    },
  };
});

describe('trouble on the bus', () => {
  async function send(fates: Fate[], words: string[]): Promise<string[]> {
    const scheduler = createScheduler(0);
    const bus = createSimulatedBus({ scheduler, fateOf: () => fates.shift() ?? onTheSpot });
    const received: string[] = [];
    bus.connect('b', atOnce).subscribe('x', ({ data }) => received.push(new TextDecoder().decode(data)));
    const sender = bus.connect('a', atOnce);
    for (const word of words) sender.publish('x', new TextEncoder().encode(word));
    while (await scheduler.step(1000));
    return received;
  }

  const cases = [
    { name: 'lost', fates: [{ delaysMs: [], isInOrder: true }], received: ['2'] },
    { name: 'doubled', fates: [{ delaysMs: [1, 1], isInOrder: true }], received: ['1', '1', '2'] },
    {
      name: 'late, and holds up the next one',
      fates: [{ delaysMs: [50], isInOrder: true }],
      received: ['1', '2'],
    },
    { name: 'overtaken', fates: [{ delaysMs: [50], isInOrder: false }], received: ['2', '1'] },
  ];
  test.each(cases)('a message is $name', async ({ fates, received }) => {
    expect(await send(fates, ['1', '2'])).toEqual(received);
  });

  test('what is on its way when the nats-server dies is lost, and clients are told', async () => {
    const scheduler = createScheduler(0);
    const bus = createSimulatedBus({ scheduler, fateOf: () => onTheSpot });
    const received: string[] = [];
    const receiver = bus.connect('b', atOnce);
    receiver.subscribe('x', () => received.push('message'));
    receiver.onStatus((isConnected) => received.push(`${isConnected}`));
    bus.connect('a', atOnce).publish('x', new Uint8Array());
    bus.setUp(false);
    bus.setUp(true);
    while (await scheduler.step(1000));
    expect(received).toEqual(['false', 'true']);
  });
});
