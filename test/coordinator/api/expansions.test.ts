// After an expansion, the API, the command and one notification say when the volume grew, from what size to what, and where new files go.
import { expect, onTestFinished, test } from 'vitest';
import { sumPerStep } from '../../../coordinator/api/views/whole-history.ts';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import type { SubvolumeKey } from '../../../coordinator/core/cluster/subvolume-key.ts';
import type { Sample } from '../../../coordinator/core/forecast/sample.ts';
import { filledSubvolumes } from '../../../coordinator/core/growth/filled-subvolumes.ts';
import { wholeSince } from '../../../coordinator/core/growth/volume-history.ts';
import { concludedIn } from '../../../coordinator/core/notifications/conclusions.ts';
import { newNotifications } from '../../../coordinator/core/notifications/new-notifications.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { dayMs, hourMs, minuteMs } from '../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';
import { volumeIdOf } from '../../support/clusters/build-gluster.ts';
import { alikeServers, buildState, GiB, morning } from '../../support/clusters/cluster-builder.ts';
import { historyOf } from '../../support/clusters/history-of.ts';
import { uneven } from '../../support/plans/decided-growth.ts';
import { endedExpansion, expandedState, keyOfSubvolume } from '../../support/plans/expanded-volume.ts';
import { recordOf } from '../../support/plans/plan-in-flight.ts';
import { removalApproved } from '../../support/plans/removal-in-flight.ts';
import { quiet } from '../../support/plans/replacement-cases.ts';
import { runToEnd } from '../../support/plans/simulated-pool.ts';
import { runMortar } from '../cli/run-mortar.ts';
import { serveOnPort, serveState } from './served-state.ts';

const grew = /vol1 grew from 100 GiB to 200 GiB at 2026-11-21 09:3\d:\d\dZ/.source;
const toNewBricks = new RegExp(`${grew}; new files go to the new bricks \\(subvolume 2\\)`);

async function get(state: State, path = '') {
  return (await (await serveState(state)).api.inject(`/v1/volumes/vol1${path}`)).json();
}

function endedBefore(kind: string, status: 'cancelled' | 'failed'): PlanRecord {
  const record = endedExpansion();
  const first = record.plan.steps.findIndex((step) => step.kind === kind);
  const steps = record.steps.map((step, at) => (at < first ? step : { ...step, status: 'waiting' as const }));
  return { ...record, status, steps };
}

/** Hourly samples of 20 days, which end with `usedGiB`. */
function rising(usedGiB: number, perDayGiB: number): Sample[] {
  return Array.from({ length: 480 }, (_, hour) => ({
    at: morning - (479 - hour) * hourMs,
    usedBytes: Math.round((usedGiB - (perDayGiB * (479 - hour)) / 24) * GiB),
    sizeBytes: 100 * GiB,
  }));
}

test.each([
  [6, 90, toNewBricks],
  [15, 90, new RegExp(`${grew}; new files go to the old and the new bricks$`)],
  [90, 6, new RegExp(`${grew}; new files go to subvolume 1$`)],
])('with %s and %s percent free, the volume says %s', async (old, added, sentence) => {
  const { lastExpansion, expansions } = await get(expandedState(old, added));
  expect(lastExpansion.sentence).toMatch(sentence);
  expect(expansions).toMatchObject([{ sizeBytesBefore: 100 * GiB, sizeBytesAfter: 200 * GiB }]);
});

test('a volume whose old subvolume is full is critical, but not full', async () => {
  expect(await get(expandedState(0.5, 90))).toMatchObject({
    isFull: false,
    standing: { severity: 'critical' },
  });
});

test('an expansion is no longer news after a shrink', async () => {
  const state = expandedState(6, 90);
  const shrink = { ...recordOf(removalApproved()), status: 'done', endedAt: morning } as const;
  const plans = new Map(state.plans).set(shrink.plan.id, shrink);
  expect(await get({ ...state, plans })).toMatchObject({ lastExpansion: null, expansions: [{}] });
});

test('a plan that ended early counts only if it has added bricks, and is no success', async () => {
  const after = (record: PlanRecord) => get(expandedState(6, 90, { record }));
  expect((await after(endedBefore('add-brick', 'cancelled'))).lastExpansion).toBeNull();
  const { lastExpansion, filledSubvolumes } = await after(endedBefore('fix-layout', 'failed'));
  expect(lastExpansion.sentence).toMatch(/has failed; .* only to the old bricks, .* vol1 --layout-only$/);
  expect(filledSubvolumes).toEqual([]);
});

test.each([
  ['whose files have room', 6, 90, [], [0]],
  ['in which writes fail', 0.5, 90, [], []],
  ['whose own files grow', 3, 90, [rising(97, 1)], []],
  ['beside one that is as full', 8, 8, [], []],
])('a subvolume %s', async (_, old, added, samples, filled) => {
  expect((await get(expandedState(old, added, { samples }))).filledSubvolumes).toEqual(filled);
});

test.each([
  ['rested for a minute', 1, 0, 0],
  ['rested for three minutes', 3, 0, 1],
  ['grown slowly for three minutes', 3, 0.001, 0],
])('an almost full subvolume whose files have %s', (_, minutes, perMinuteGiB, count) => {
  // Samples of an earlier hour would be merged.
  const now = morning + 20 * minuteMs;
  const lately = (usedGiB: number, rateGiB: number): Sample[] =>
    Array.from({ length: minutes + 1 }, (_, minute) => ({
      at: now - (minutes - minute) * minuteMs,
      usedBytes: Math.round((usedGiB - rateGiB * (minutes - minute)) * GiB),
      sizeBytes: 100 * GiB,
    }));
  const state = expandedState(3, 90, { samples: [lately(97, perMinuteGiB), lately(10, 0)] });
  const [volume] = viewCluster(state, morning).volumes;
  expect(filledSubvolumes({ state, policy: defaultPolicy, volume: volume! }, now)).toHaveLength(count);
});

test('no filled subvolume of a sharded volume has room, because writes to its shards can fail', async () => {
  const filledWith = async (options: Record<string, string>) => {
    const servers = alikeServers(1, {
      b1: { freePercent: 6 },
      b2: { freePercent: 7 },
      b3: { freePercent: 90 },
    });
    const bricks = [1, 2, 3].map((number) => `gluster1:b${number}/vol1-${number}`);
    return (await get(buildState({ servers, volumes: { vol1: { kind: 'distribute', bricks, options } } })))
      .filledSubvolumes;
  };
  expect(await filledWith({})).toEqual([0, 1]);
  expect(await filledWith({ 'features.shard': 'on' })).toEqual([]);
});

test.each(['full-in', 'out-of-space'])(
  'the order %s ignores the trend of a filled subvolume',
  async (order) => {
    const cluster = uneven(9.9, 90, { freePercent: 40 });
    const vol2 = { kind: 'distribute' as const, bricks: ['gluster1:b3/vol2'] };
    const histories = new Map([
      [keyOfSubvolume(1), historyOf(rising(90, 2))],
      [`${volumeIdOf('vol2')} gluster1:/bricks/b3/vol2` as SubvolumeKey, historyOf(rising(60, 2))],
    ]);
    const { plans } = expandedState(9.9, 90);
    const state = buildState(
      { ...cluster, volumes: { ...cluster.volumes, vol2 } },
      { rest: { plans, histories } },
    );
    const { items } = (await (await serveState(state)).api.inject(`/v1/volumes?order=${order}`)).json();
    expect(items).toMatchObject([{ name: 'vol2' }, { name: 'vol1' }]);
  },
);

test('the trend of a filled subvolume does not say when the volume runs out of space', async () => {
  const state = expandedState(9.9, 90, { samples: [rising(90, 2)] });
  const { fullAt, outOfSpaceAt } = await get(state);
  const daysTo = ({ likely }: { likely: number }) => Math.round((likely - morning) / dayMs);
  expect([daysTo(fullAt), daysTo(outOfSpaceAt)]).toEqual([50, 50]);
  expect((await get(state, '/forecast')).whole.fullAt).toEqual(outOfSpaceAt);
});

test('the history of the whole volume is the sum of its subvolumes, and ends with the present', async () => {
  const { api, store } = await serveState(expandedState(6, 90));
  for (const [minutesAgo, number, usedGiB] of [
    [40, 1, 85],
    [20, 1, 90],
    [20, 2, 2],
    [10, 2, 5],
  ] as const) {
    const sample = { at: morning - minutesAgo * minuteMs, usedBytes: usedGiB * GiB, sizeBytes: 100 * GiB };
    store.saveHistory({ at: sample.at, samples: [{ key: keyOfSubvolume(number), sample }], hours: [] });
  }
  const { whole } = (await api.inject('/v1/volumes/vol1/history?whole=true')).json();
  expect(
    whole.map(({ usedBytes, sizeBytes }: Sample) => `${Math.round(usedBytes / GiB)}/${sizeBytes / GiB}`),
  ).toEqual(['85/100', '92/200', '95/200', '104/200']);
  expect((await api.inject('/v1/volumes/vol1/history?whole=true&subvolume=0')).statusCode).toBe(400);
  expect(sumPerStep([[], []], minuteMs)).toEqual([]);
});

test('that history begins after a shrink, because the removed subvolume has none', () => {
  const shrink = runToEnd(removalApproved(), quiet);
  const state = expandedState(6, 90, { record: shrink });
  const [volume] = viewCluster(state, morning).volumes;
  expect(wholeSince(state, volume!)).toBeGreaterThanOrEqual(shrink.startedAt!);
  expect(wholeSince(expandedState(6, 90), volume!)).toBe(0);
});

test('one notification tells it, also with the plans that a restarted coordinator loads', async () => {
  const state = expandedState(6, 90);
  const { plans } = (await serveState(state)).store.load();
  const concluded = () =>
    concludedIn({ findings: [], state: { plans }, cluster: viewCluster(state, morning) });
  const { told, news } = newNotifications(new Map(), concluded(), morning);
  expect(news).toMatchObject([
    { event: 'plan-done', sentence: expect.stringMatching(toNewBricks), remedy: null },
  ]);
  expect(newNotifications(told, concluded(), morning + minuteMs).news).toEqual([]);
});

test('the command tells it, and shows the whole volume first', async () => {
  const { served, url } = await serveOnPort(expandedState(6, 90));
  onTestFinished(() => served.api.close());
  const mortar = async (...args: string[]) => (await runMortar(args, { url })).stdout;
  for (const args of [['status'], ['volumes'], ['volumes', 'vol1'], ['describe', 'vol1']]) {
    const text = await mortar(...args);
    expect(text).toMatch(toNewBricks);
    expect(text).not.toContain('do not help');
  }
  expect(await mortar('volumes')).toMatch(/vol1 +replicate +\[#+-+\] +52% +94%, files have room/);
  expect(await mortar('volumes', '-o', 'csv')).toMatch(
    /^volume,kind,used,fullest-subvolume,.*\nvol1,replicate,52.0,94.0,.*\n$/,
  );
});
