// The histories in memory and in the store: taken from fresh servers, read back at a start, replaced and never changed.
import { expect, test } from 'vitest';
import { createSampleHistory } from '../../../coordinator/loop/sample-history.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { alikeServers, buildState, GiB, morning } from '../../support/clusters/cluster-builder.ts';
import { photos, stateWith } from '../../support/clusters/shared-volume.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const volumes = { vol1: { kind: 'distribute' as const, bricks: ['gluster1:b1/vol1'] } };
const minuteMs = 60_000;

function neverDrop(sender: string): never {
  throw new Error(`${sender} was dropped`);
}

function stateAt(now: number, freePercent: number, silentMs = 0) {
  const cluster = { servers: alikeServers(1, { b1: { freePercent } }), volumes };
  return buildState(cluster, { now, silentMs: { gluster1: silentMs } });
}

function setUp() {
  const clock = createManualClock(morning);
  const store = openStore({ directory: ':memory:', log: recordLog().log });
  return { clock, store, history: createSampleHistory({ store, clock, drop: neverDrop }) };
}

test('a sample is taken of what is fresh, and a gap is left by what is not', async () => {
  const { clock, history } = setUp();
  for (const silentMs of [0, 60_000, 0]) {
    history.sample(stateAt(clock.now(), 60, silentMs));
    await clock.advance(minuteMs);
  }
  const [kept] = [...history.histories().values()];
  expect(kept?.recent.map(({ at }) => at - morning)).toEqual([0, 2 * minuteMs]);
});

test('a history is replaced and not changed, so that what follows from it can be kept', async () => {
  const { clock, history } = setUp();
  history.sample(stateAt(clock.now(), 60));
  const before = [...history.histories().values()][0];
  await clock.advance(minuteMs);
  history.sample(stateAt(clock.now(), 60));
  expect(before?.recent).toHaveLength(1);
  expect([...history.histories().values()][0]?.recent).toHaveLength(2);
});

test('after a restart the history is what it was, and hours that were not folded yet are', async () => {
  const { clock, store, history } = setUp();
  for (let minute = 0; minute < 200; minute += 1) {
    history.sample(stateAt(clock.now(), 60));
    await clock.advance(minuteMs);
  }
  expect(createSampleHistory({ store, clock, drop: neverDrop }).histories()).toEqual(history.histories());
  await clock.advance(5 * 60 * minuteMs);
  const later = createSampleHistory({ store, clock, drop: neverDrop });
  later.sample(stateAt(clock.now(), 55));
  const [kept] = [...later.histories().values()];
  expect([kept?.hours.length, kept?.recent.length]).toEqual([4, 1]);
  const key = [...later.histories().keys()][0]!;
  expect(store.loadHistory(0, clock.now()).find((one) => one.key === key)?.hours).toHaveLength(4);
});

test('a clock that is years ahead for a sample forgets no subvolume that is not seen just then', async () => {
  const { clock, history } = setUp();
  history.sample(stateAt(clock.now(), 60));
  await clock.advance(10 * 365 * 24 * 60 * minuteMs);
  history.sample(stateAt(clock.now(), 60, 60_000));
  expect([...history.histories().values()].map(({ recent }) => recent.length)).toEqual([1]);
});

test('the history of a volume that was deleted goes with it, in memory and on disk', async () => {
  const { clock, store, history } = setUp();
  const servers = alikeServers(1, { b1: {} });
  for (let turn = 0; turn < 5; turn += 1) {
    const made = { [`vol${turn}`]: { kind: 'distribute' as const, bricks: [`gluster1:b1/vol${turn}`] } };
    history.sample(buildState({ servers, volumes: made }, { now: clock.now() }));
    await clock.advance(minuteMs);
  }
  expect([...history.histories().keys()]).toEqual([expect.stringContaining('vol4')]);
  expect(store.loadHistory(0, clock.now()).map(({ key }) => key)).toEqual([...history.histories().keys()]);
});

test('a history that could not be deleted, because the disk was full, is deleted with the next sample', async () => {
  const { clock, store } = setUp();
  let isFull = false;
  const saveHistory: typeof store.saveHistory = (change) => {
    if (isFull) throw new Error('no space left');
    store.saveHistory(change);
  };
  const history = createSampleHistory({ store: { ...store, saveHistory }, clock, drop: neverDrop });
  history.sample(stateAt(clock.now(), 60));
  const without = { servers: alikeServers(1, { b1: {} }), volumes: {} };
  isFull = true;
  expect(() => history.sample(buildState(without, { now: clock.now() }))).toThrow('no space left');
  isFull = false;
  await clock.advance(minuteMs);
  history.sample(buildState(without, { now: clock.now() }));
  expect([history.histories().size, store.loadHistory(0, clock.now())]).toEqual([0, []]);
});

test('a history is kept while it is unknown whether its volume is still there', async () => {
  const { clock, history } = setUp();
  history.sample(stateAt(clock.now(), 60));
  await clock.advance(minuteMs);
  const cluster = {
    servers: alikeServers(2, { b1: {} }),
    volumes: {},
    pools: [],
    withoutGlusterd: ['gluster1'],
  };
  history.sample(buildState(cluster, { now: clock.now() }));
  expect(history.histories().size).toBe(1);
});

test('with a brick that was replaced goes the history of its set', async () => {
  const { clock, history } = setUp();
  for (const disk of ['b1', 'b2']) {
    const moved = { vol1: { kind: 'distribute' as const, bricks: [`gluster1:${disk}/vol1`] } };
    history.sample(
      buildState({ servers: alikeServers(1, { b1: {}, b2: {} }), volumes: moved }, { now: clock.now() }),
    );
    await clock.advance(minuteMs);
  }
  expect([...history.histories().keys()]).toEqual([expect.stringContaining('/bricks/b2/')]);
});

test('a quota has a history for as long as it is set', async () => {
  const { clock, history } = setUp();
  const quota = { limitBytes: 50 * GiB, usedBytes: 20 * GiB };
  const withQuota = { ...volumes.vol1, options: { 'features.quota': 'on' }, quota };
  for (const vol1 of [withQuota, withQuota, volumes.vol1]) {
    history.sample(
      buildState({ servers: alikeServers(1, { b1: {} }), volumes: { vol1 } }, { now: clock.now() }),
    );
    await clock.advance(minuteMs);
    if (vol1 === withQuota) expect(history.histories().size).toBe(2);
  }
  expect(history.histories().size).toBe(1);
});

test('a share has a history until it is deleted, of which four weeks are stored', async () => {
  const { clock, store, history } = setUp();
  const stored: (number | undefined)[] = [];
  const saveHistory: typeof store.saveHistory = (change) => {
    stored.push(...change.hours.map(({ keptMs }) => keptMs));
    store.saveHistory(change);
  };
  const spied = createSampleHistory({ store: { ...store, saveHistory }, clock, drop: neverDrop });
  const seen = [{ name: 'photos', limitBytes: 10 * GiB, usedBytes: GiB }];
  for (const shares of [[photos], [photos], []]) {
    const state = stateWith(shares, { seen });
    const servers = [...state.servers.values()].map((each) => ({
      ...each,
      reportAt: clock.now(),
      beatAt: clock.now(),
    }));
    spied.sample({ ...state, servers: new Map(servers.map((each) => [each.name, each])) });
    expect(spied.histories().size).toBe(1 + shares.length);
    await clock.advance(60 * minuteMs);
  }
  expect(history.histories().size).toBe(0);
  expect(stored.sort()).toEqual([28 * 24 * 60 * minuteMs, undefined, undefined]);
});
