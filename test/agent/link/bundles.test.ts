// Bundles in, and to root; the newest of those that wait, and a word about those that were not taken.
import { expect, test } from 'vitest';
import { takeBundles } from '../../../agent/link/bundles.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { encodeMessage, type SignedBundle } from '../../../shared/protocol/messages.ts';
import { subjects } from '../../../shared/protocol/subjects.ts';
import { createDroppedMessages } from '../../../shared/runtime/dropped-messages.ts';
import { createMemoryBus } from '../../support/bus/memory-bus.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const server = 'gluster1' as ServerName;
const subject = subjects.bundle(server);

function serve(configure: (bundle: SignedBundle) => Promise<void>) {
  const memory = createMemoryBus();
  const [agent, coordinator] = [memory.connect(), memory.connect()];
  const clock = createManualClock(1_000);
  const dropped = createDroppedMessages(recordLog().log, () => clock.now());
  let taken = 0;
  const onTaken = () => {
    taken += 1;
  };
  const stop = takeBundles({ server, bus: agent, dropped, configure, onTaken });
  return {
    stop,
    dropped,
    taken: () => taken,
    async send(...payloads: string[]) {
      for (const payload of payloads)
        coordinator.publish(subject, encodeMessage('bundle', { payload, signature: 'x' }));
      await clock.advance(0);
    },
    async sendBytes(data: Uint8Array) {
      coordinator.publish(subject, data);
      await clock.advance(0);
    },
    settle: () => clock.advance(0),
  };
}

test('a bundle is passed on as it was signed, and its effect is looked for', async () => {
  const passed: SignedBundle[] = [];
  const { send, taken, stop } = serve(async (bundle) => void passed.push(bundle));
  await send('one');
  expect(passed).toEqual([{ payload: 'one', signature: 'x' }]);
  expect(taken()).toBe(1);
  stop();
  await send('two');
  expect(passed).toHaveLength(1);
});

test('of those that come while one is being written, the newest is passed on', async () => {
  const passed: string[] = [];
  const first = Promise.withResolvers<void>();
  const { send, settle } = serve(({ payload }) => {
    passed.push(payload);
    return payload === 'one' ? first.promise : Promise.resolve();
  });
  await send('one', 'two', 'three');
  expect(passed).toEqual(['one']);
  first.resolve();
  await settle();
  expect(passed).toEqual(['one', 'three']);
});

test('one that is refused is told, and the next is passed on', async () => {
  const { send, dropped, taken } = serve(async ({ payload }) => {
    if (payload === 'one') throw new MortarError('order-refused', 'epoch 1 is over');
  });
  await send('one');
  expect(dropped.lately()).toMatchObject([{ sender: subject, problem: 'epoch 1 is over' }]);
  await send('two');
  expect(taken()).toBe(1);
});

test('while root is away nothing is told: the coordinator says it again', async () => {
  const { send, dropped, taken } = serve(() =>
    Promise.reject(new MortarError('privileged-unavailable', 'no response')),
  );
  await send('one');
  expect([dropped.lately(), taken()]).toEqual([[], 0]);
});

test('what is no bundle is dropped', async () => {
  const { sendBytes, dropped } = serve(async () => {});
  await sendBytes(new TextEncoder().encode('{"x"'));
  expect(dropped.lately()).toMatchObject([{ sender: subject, problem: expect.stringMatching(/not JSON/) }]);
});
