// Rules on trial are confirmed when the coordinator and neighbours have answered, and not before.
import { expect, test } from 'vitest';
import { createRulesConfirmer } from '../../../agent/link/confirm-rules.ts';
import type { ProbeResult } from '../../../shared/model/mesh/view.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { decodeMessage, encodeMessage } from '../../../shared/protocol/messages.ts';
import { everyServer, subjects } from '../../../shared/protocol/subjects.ts';
import { createMemoryBus } from '../../support/bus/memory-bus.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const self = 'gluster1' as ServerName;
const others = ['gluster2', 'gluster3'] as ServerName[];
const trial = { generation: 4, until: 30_000 };

interface World {
  isCoordinatorThere?: boolean;
  /** What each neighbour finds; nothing for one that is away. */
  finds?: Partial<Record<string, ProbeResult>>;
  confirm?: (generation: number) => Promise<void>;
}

function setUp({ isCoordinatorThere = true, finds = {}, confirm }: World) {
  const memory = createMemoryBus();
  const [agent, rest] = [memory.connect(), memory.connect()];
  const clock = createManualClock(0);
  const confirmed: number[] = [];
  let ends = 0;
  rest.subscribe(everyServer.hail, ({ data }) => {
    const hail = decodeMessage('hail', data);
    if (hail.ok && isCoordinatorThere)
      rest.publish(subjects.hailed(self), encodeMessage('hailed', { ...hail.body, reportAgeMs: null }));
  });
  for (const server of others) {
    rest.subscribe(subjects.probe(server, self), ({ data }) => {
      const ask = decodeMessage('probe', data);
      const result = finds[server];
      if (!ask.ok || result === undefined) return;
      expect(ask.body).toEqual({ server: self, target: self });
      rest.publish(subjects.probed(self, server), encodeMessage('probed', { server, target: self, result }));
    });
  }
  const confirmer = createRulesConfirmer({
    ...{ server: self, bus: agent, clock, random: () => 0.5, neighbours: () => others },
    confirm: confirm ?? (async (generation) => void confirmed.push(generation)),
    onEnd: () => {
      ends += 1;
    },
  });
  confirmer.start();
  return { confirmer, clock, confirmed, ends: () => ends, rest };
}

test('a server that all reach keeps its rules after the first try', async () => {
  const { confirmer, clock, confirmed, ends } = setUp({ finds: { gluster2: 'open', gluster3: 'refused' } });
  confirmer.consider(trial);
  await clock.advance(1_000);
  expect(confirmed).toEqual([]);
  confirmer.consider(trial);
  await clock.advance(1_000);
  expect([confirmed, ends()]).toEqual([[4], 1]);
  await clock.advance(40_000);
  expect([confirmed, ends()]).toEqual([[4], 1]);
});

test.each<[string, World]>([
  [
    'the coordinator does not answer',
    { isCoordinatorThere: false, finds: { gluster2: 'open', gluster3: 'open' } },
  ],
  ['a neighbour does not get through', { finds: { gluster2: 'open', gluster3: 'timeout' } }],
  ['no server gets through', { finds: { gluster2: 'timeout', gluster3: 'timeout' } }],
])('where %s nothing is confirmed, and the end of the trial is looked at', async (_, world) => {
  const { confirmer, clock, confirmed, ends } = setUp(world);
  confirmer.consider(trial);
  await clock.advance(30_000);
  expect([confirmed, ends()]).toEqual([[], 0]);
  await clock.advance(4_000);
  expect([confirmed, ends()]).toEqual([[], 1]);
});

test('a clock that is set during the trial neither shortens nor prolongs it', async () => {
  for (const now of [-3_600_000, 3_600_000]) {
    const { confirmer, clock, confirmed, ends } = setUp({ finds: {} });
    confirmer.consider(trial);
    await clock.advance(1_000);
    clock.set(now);
    await clock.advance(8_000);
    expect([confirmed, ends()]).toEqual([[], 0]);
    confirmer.stop();
  }
  const { confirmer, clock, ends } = setUp({ isCoordinatorThere: false });
  confirmer.consider(trial);
  clock.set(-3_600_000);
  await clock.advance(34_000);
  expect(ends()).toBe(1);
});

test('neighbours that are away are waited for, and then not needed', async () => {
  const { confirmer, clock, confirmed } = setUp({ finds: {} });
  confirmer.consider(trial);
  await clock.advance(9_000);
  expect(confirmed).toEqual([]);
  await clock.advance(5_000);
  expect(confirmed).toEqual([4]);
});

test('while root is away it is asked again', async () => {
  let isAway = true;
  const kept: number[] = [];
  const { confirmer, clock } = setUp({
    finds: { gluster2: 'open', gluster3: 'open' },
    confirm: async (generation) => {
      if (isAway) throw new Error('no response');
      kept.push(generation);
    },
  });
  confirmer.consider(trial);
  await clock.advance(5_000);
  isAway = false;
  await clock.advance(3_000);
  expect(kept).toEqual([4]);
});

test('an answer to an earlier call, or about another server, is none', async () => {
  const { confirmer, clock, confirmed, rest } = setUp({ isCoordinatorThere: false });
  confirmer.consider(trial);
  rest.publish(
    subjects.hailed(self),
    encodeMessage('hailed', { server: self, nonce: '00000000', reportAgeMs: null }),
  );
  const target = others[0] as ServerName;
  rest.publish(
    subjects.probed(self, target),
    encodeMessage('probed', { server: target, target, result: 'open' }),
  );
  await clock.advance(29_000);
  expect(confirmed).toEqual([]);
  confirmer.stop();
});
