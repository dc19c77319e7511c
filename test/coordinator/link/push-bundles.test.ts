// When bundles go out: at once, then ever more rarely, and at once again when something is new.
import { expect, test } from 'vitest';
import { createBundlePusher } from '../../../coordinator/link/push-bundles.ts';
import type { Bundle } from '../../../shared/model/configuration/bundle.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { decodeMessage } from '../../../shared/protocol/messages.ts';
import { generateSigningKeys, isSignedBy, signAsCoordinator } from '../../../shared/protocol/signing.ts';
import { subjects } from '../../../shared/protocol/subjects.ts';
import { createMemoryBus } from '../../support/bus/memory-bus.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const keys = generateSigningKeys();

const bundleOf = (server: string, generation = 1, epoch = 1): Bundle => ({
  ...{ kind: 'bundle', server: server as ServerName, epoch, generation },
  content: { drift: 'repair', hosts: [] },
});

function setUp(servers: readonly string[]) {
  const memory = createMemoryBus();
  const [coordinator, agents] = [memory.connect(), memory.connect()];
  const clock = createManualClock(1_000_000);
  const received: string[] = [];
  for (const server of servers) {
    agents.subscribe(subjects.bundle(server as ServerName), ({ data }) => {
      const decoded = decodeMessage('bundle', data);
      if (!decoded.ok || !isSignedBy(decoded.body, keys.publicPem)) throw new Error('it is not signed');
      const { generation } = JSON.parse(decoded.body.payload);
      received.push(`${server} ${generation}`);
    });
  }
  const push = createBundlePusher({
    bus: coordinator,
    clock,
    drop: () => {},
    sign: (bundle) => signAsCoordinator(bundle, keys),
  });
  /** Pushes each second for so long, and says after how many seconds something came. */
  async function pushFor(seconds: number, bundles: readonly Bundle[]): Promise<number[]> {
    const times: number[] = [];
    for (let second = 0; second < seconds; second += 1) {
      const before = received.length;
      push(bundles);
      await clock.advance(1_000);
      if (received.length > before) times.push(second);
    }
    return times;
  }
  return { push, pushFor, received, clock };
}

test('a server that is behind is told at once, and then ever more rarely, up to once a minute', async () => {
  const { pushFor, received } = setUp(['alpha']);
  expect(await pushFor(250, [bundleOf('alpha')])).toEqual([0, 2, 6, 14, 30, 62, 122, 182, 242]);
  expect(new Set(received)).toEqual(new Set(['alpha 1']));
});

test('a new generation, a new epoch, and a server that was away are told at once', async () => {
  const { pushFor } = setUp(['alpha']);
  await pushFor(40, [bundleOf('alpha')]);
  expect(await pushFor(3, [bundleOf('alpha', 2)])).toEqual([0, 2]);
  expect(await pushFor(3, [bundleOf('alpha', 2, 2)])).toEqual([0, 2]);
  expect(await pushFor(5, [])).toEqual([]);
  expect(await pushFor(3, [bundleOf('alpha', 2, 2)])).toEqual([0, 2]);
});

test('of many servers some are told each time, until all are', async () => {
  const servers = Array.from({ length: 50 }, (_, index) => `server${index}`);
  const { push, received, clock } = setUp(servers);
  const bundles = servers.map((server) => bundleOf(server));
  for (const expected of [20, 40, 50]) {
    push(bundles);
    await clock.advance(10);
    expect(received).toHaveLength(expected);
  }
  expect(new Set(received).size).toBe(50);
});

test('a clock that is set back does not keep a server waiting for what was then', async () => {
  const { push, received, clock } = setUp(['alpha']);
  push([bundleOf('alpha')]);
  clock.set(5);
  await clock.advance(2_000);
  push([bundleOf('alpha')]);
  await clock.advance(0);
  expect(received).toHaveLength(2);
});
