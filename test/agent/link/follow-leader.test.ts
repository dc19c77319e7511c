// When an agent gives up a nats-server, and which addresses it keeps. The pulses are those of the coordinator's real sender.
import { expect, test } from 'vitest';
import { followLeader } from '../../../agent/link/follow-leader.ts';
import { type Identity, withCoordinators } from '../../../agent/link/identity.ts';
import { freshBeatMs } from '../../../coordinator/core/cluster/state.ts';
import { createPulseSender } from '../../../coordinator/link/send-pulse.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { CoordinatorAddress } from '../../../shared/protocol/joining.ts';
import { createDroppedMessages } from '../../../shared/runtime/dropped-messages.ts';
import { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import { createMemoryBus } from '../../support/bus/memory-bus.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const server = 'gluster1' as ServerName;
const at = (host: string): CoordinatorAddress => ({ host, joinPort: 7481, natsPort: 7482 });
const group = [at('a'), at('b'), at('fd00::3')];
const single: Identity = {
  ...{
    server,
    seed: 's',
    jwt: 'j',
    renewedAt: 0,
    renewAt: 0,
    natsServers: ['tls://a:7482'],
    natsCertificate: 'c',
  },
  door: { host: 'a', port: 7481, fingerprint: 'f' },
};

/** The coordinator is b, and single without `coordinators`. */
function setUp(identity: Identity, coordinators?: () => CoordinatorAddress[]) {
  const [clock, network, { log }] = [createManualClock(), createMemoryBus(), recordLog()];
  const bus = network.connect();
  const state = { identity, writes: 0, isDiskFull: false, isLeading: true, redials: 0 };
  const sender = createPulseSender({
    ...{ bus: network.connect(), clock, log, isLeading: () => state.isLeading, epoch: () => 1 },
    authority: { place: at('b'), ...(coordinators && { coordinators }) },
  });
  sender.start(new ReleaseStack());
  const edges = {
    ...{ server, bus, clock, log, dropped: createDroppedMessages(log, clock.now), natsServers: null },
    read: async () => state.identity,
    async write(next: Identity) {
      if (state.isDiskFull) throw new Error('ENOSPC');
      state.identity = next;
      state.writes += 1;
    },
    redial() {
      state.redials += 1;
      for (const isConnected of [false, true]) bus.setConnected(isConnected);
    },
  };
  async function pass(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= 1_000) await clock.advance(1_000);
  }
  return { state, sender, edges, pass };
}

test('an agent stores the group once, stays while it hears the leader, and tries both others before it is offline', async () => {
  const { state, edges, pass } = setUp(single, () => group);
  followLeader(edges);
  await pass(2 * minuteMs);
  expect(state).toMatchObject({
    writes: 1,
    redials: 0,
    identity: { natsServers: ['tls://a:7482', 'tls://b:7482', 'tls://[fd00::3]:7482'] },
  });
  state.isLeading = false;
  await pass(freshBeatMs - 2_000);
  expect(state.redials).toBe(2);
  await pass(minuteMs);
  state.redials = 0;
  await pass(minuteMs);
  expect(state.redials).toBe(4);
});

test.each<[string, Identity]>([
  ['a single coordinator that moves', { ...single, natsServers: ['tls://b:7482', 'tls://a:7482'] }],
  ['a group with one external NATS', withCoordinators({ ...single, natsCertificate: null }, group)],
])('the agent of %s needs no pulse', async (_, identity) => {
  const { state, edges, pass } = setUp(identity);
  followLeader(edges);
  await pass(minuteMs);
  expect(state).toMatchObject({ writes: 0, redials: 0 });
});

test('addresses that could not be stored are stored later', async () => {
  const { state, edges, pass } = setUp(single, () => group);
  state.isDiskFull = true;
  const { knowsGroup } = followLeader(edges);
  await pass(5_000);
  expect(knowsGroup()).toBe(false);
  state.isDiskFull = false;
  await pass(minuteMs);
  expect(state.identity.coordinators).toEqual(group);
});

test('after the end of a group, the next report leaves an agent with the remaining coordinator', async () => {
  const { state, sender, edges, pass } = setUp(withCoordinators(single, group));
  const { knowsGroup } = followLeader(edges);
  await pass(1_000);
  sender.noteReport({ knowsGroup: knowsGroup() });
  await pass(minuteMs);
  expect(state.identity).toEqual({
    ...single,
    natsServers: ['tls://b:7482'],
    door: { ...single.door, host: 'b' },
  });
  expect([state.redials, knowsGroup()]).toEqual([0, false]);
});
