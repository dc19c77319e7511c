// Orders on a lossy bus: signed, and said again for as long as activations name them, over the memory bus and a clock moved by hand.
import { expect, test } from 'vitest';
import { createOrderSender } from '../../../coordinator/link/send-orders.ts';
import type { PlanId, ServerName } from '../../../shared/model/names.ts';
import type { Order } from '../../../shared/model/plan/order.ts';
import { decodeMessage } from '../../../shared/protocol/messages.ts';
import { generateSigningKeys, isSignedBy, signAsCoordinator } from '../../../shared/protocol/signing.ts';
import { createDroppedMessages } from '../../../shared/runtime/dropped-messages.ts';
import { createMemoryBus } from '../../support/bus/memory-bus.ts';
import { noise } from '../../support/random/noise.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const order: Order = {
  id: '1.grow-vol1-x.0.1',
  epoch: 1,
  plan: 'grow-vol1-x' as PlanId,
  stepIndex: 0,
  server: 'gluster1.lab' as ServerName,
  issuedAt: 0,
  deadline: 10_000,
  step: {
    kind: 'fix-layout',
    server: 'gluster1.lab',
    volume: 'vol1',
    volumeId: 'x',
    taskIdBefore: null,
  } as never,
};

function setUp() {
  const keys = generateSigningKeys();
  const clock = createManualClock(0);
  const bus = createMemoryBus();
  const received: Order[] = [];
  bus.connect().subscribe('mortar.v1.order.gluster1_lab', ({ data }) => {
    const decoded = decodeMessage('order', data);
    if (!decoded.ok || !isSignedBy(decoded.body, keys.publicPem)) throw new Error('it is not signed');
    received.push(JSON.parse(decoded.body.payload));
  });
  const { drop, lately } = createDroppedMessages(recordLog().log, clock.now);
  const send = createOrderSender({
    ...{ bus: bus.connect(), clock, drop },
    sign: (order) => signAsCoordinator(order, keys),
  });
  /** Activates each second for so long, with the same orders; how many messages came. */
  async function sendFor(seconds: number, orders: readonly Order[]): Promise<number> {
    const before = received.length;
    for (let second = 0; second < seconds; second += 1) {
      send(orders);
      await clock.advance(1_000);
    }
    return received.length - before;
  }
  return { clock, send, sendFor, received, lately };
}

test('an order travels to its server, signed, and is said every two seconds', async () => {
  const { sendFor, received } = setUp();
  expect(await sendFor(6, [order])).toBe(3);
  expect(received).toEqual([order, order, order]);
});

test('an order that an activation leaves out is not said any more, however late it is', async () => {
  const { clock, sendFor, received } = setUp();
  await sendFor(1, [order]);
  await sendFor(1, []);
  await clock.advance(3_600_000);
  expect(received).toHaveLength(1);
});

test('a withdrawal is said at once, and again', async () => {
  const { sendFor, received } = setUp();
  await sendFor(1, [order]);
  expect(await sendFor(3, [{ ...order, isWithdrawn: true }])).toBe(2);
  expect(received.map(({ isWithdrawn }) => isWithdrawn)).toEqual([undefined, true, true]);
});

test('a clock that is set keeps no order back', async () => {
  const { clock, sendFor } = setUp();
  clock.set(1_000_000);
  await sendFor(1, [order]);
  clock.set(5);
  expect(await sendFor(4, [order])).toBe(2);
});

test('an order that the bus does not take is counted, and the sender goes on', async () => {
  const { sendFor, lately } = setUp();
  const bricks = [{ host: 'gluster1.lab', path: `/${noise(3_000_000)}` }];
  await sendFor(1, [{ ...order, step: { ...order.step, bricks } as never }]);
  expect(lately()).toMatchObject([
    { sender: 'mortar.v1.order.gluster1_lab', reason: 'limit', problem: expect.stringMatching(/bytes/) },
  ]);
  await sendFor(1, []);
  expect(await sendFor(1, [order])).toBe(1);
});
