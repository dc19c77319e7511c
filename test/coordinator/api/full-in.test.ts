// "Full in" is that of the volume as it is now, after an expansion or a move, and the same wherever it is shown.
import { expect, onTestFinished, test } from 'vitest';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import type { Sample } from '../../../coordinator/core/forecast/sample.ts';
import { present } from '../../../shared/lib/assert.ts';
import { dayMs, hourMs } from '../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  GiB,
  morning,
} from '../../support/clusters/cluster-builder.ts';
import { historyOf } from '../../support/clusters/history-of.ts';
import { expandedState, keyOfSubvolume } from '../../support/plans/expanded-volume.ts';
import { fillingCluster } from '../../support/plans/plan-in-flight.ts';
import { createPool, runToEnd } from '../../support/plans/simulated-pool.ts';
import { runMortar } from '../cli/run-mortar.ts';
import { serveOnPort, serveState } from './served-state.ts';

/** Hourly samples of the last `days`, by the used GiB at each age in days. */
function samplesOf(days: number, usedGiB: (age: number) => number): Sample[] {
  const hours = Math.round(days * 24);
  return Array.from({ length: hours + 1 }, (_, hour) => ({
    at: morning - (hours - hour) * hourMs,
    usedBytes: Math.round(usedGiB((hours - hour) / 24) * GiB),
    sizeBytes: 100 * GiB,
  }));
}

/** An expansion that ended about `days` ago. With `data`, it has moved files. */
function expansion(days: number, rebalance: 'layout' | 'data'): PlanRecord {
  const pool = createPool(fillingCluster);
  pool.now = morning - days * dayMs - hourMs / 2;
  return runToEnd(pool, { policies: { vol1: { ...autoPolicy, rebalance } } });
}

/** In all of them, clients write 2 GiB a day, and 130 GiB are free: 65 days. */
const states: [string, () => State][] = [
  [
    'right after an expansion',
    () => expandedState(30, 100, { samples: [samplesOf(20, (age) => 70 - 2 * age), samplesOf(0, () => 0)] }),
  ],
  [
    'after an expansion that no sample shows yet',
    () => {
      const early = samplesOf(20, (age) => 69.5 - 2 * age).map((each) => ({
        ...each,
        at: each.at - 1.75 * hourMs,
      }));
      return expandedState(30.5, 100, { samples: [early] });
    },
  ],
  [
    'five days after an expansion',
    () =>
      expandedState(35, 95, {
        record: expansion(5, 'layout'),
        samples: [
          samplesOf(20, (age) => (age < 5 ? 65 - age : 70 - 2 * age)),
          samplesOf(5, (age) => 5 - age),
        ],
      }),
  ],
  ...[0.25, 2].map((days): [string, () => State] => [
    `${days} days after a rebalance`,
    () =>
      expandedState(65, 65, {
        record: expansion(days, 'data'),
        samples: [
          samplesOf(20, (age) => (age <= days ? 35 - age : 70 - 2 * age)),
          samplesOf(days + 0.25, (age) => (age <= days ? 35 - age : 0)),
        ],
      }),
  ]),
];

test.each(states)('%s, the volume lasts as long as its free space', async (_, state) => {
  const { served, url } = await serveOnPort(state());
  onTestFinished(() => served.api.close());
  const get = async (path: string) => (await served.api.inject(path)).json();
  const volume = await get('/v1/volumes/vol1');
  const { outOfSpace, whole, subvolumes } = await get('/v1/volumes/vol1/forecast');
  const { likely } = volume.fullAt;
  expect(Math.abs((likely - morning) / dayMs - 65)).toBeLessThan(1);
  expect(whole.bytesPerDay / GiB).toBeCloseTo(2, 1);
  expect((await get('/v1/capacity')).bytesPerDay.likely / GiB).toBeCloseTo(2, 1);
  for (const { bytesPerDay } of subvolumes) expect(bytesPerDay / GiB).toBeCloseTo(1, 1);

  const [listed] = (await get('/v1/volumes')).items;
  const times = [listed.fullAt, listed.outOfSpaceAt, volume.outOfSpaceAt, outOfSpace.fullAt];
  expect([...times, subvolumes[0].fullAt].map((each) => each.likely)).toEqual(Array(5).fill(likely));
  expect((await served.api.inject('/metrics')).body).toContain(
    `mortar_volume_full_timestamp_seconds{volume="vol1",bound="likely"} ${likely / 1000}\n`,
  );
  const [, days = ''] = /^full in (\d+d)/.exec(outOfSpace.sentence) ?? [];
  expect(days).toMatch(/^6[45]d$/);
  for (const line of ['top', 'volume forecast vol1', 'volume grow vol1 --dry-run'])
    expect((await runMortar(line.split(' '), { url })).stdout, line).toContain(days);
});

test.each([
  ['that spreads new files', {}, 'layout', 107],
  ['of a sharded volume', { 'features.shard': 'on' }, 'layout', 24],
  ['without a new layout', {}, 'none', 12],
] as const)(
  'the preview of an expansion %s has the time that is shown afterwards',
  async (_, options, rebalance, days) => {
    const cluster = structuredClone(fillingCluster);
    present(cluster.volumes.vol1, 'vol1').options = options;
    const policies = { vol1: { ...autoPolicy, rebalance } };
    const histories = new Map([[keyOfSubvolume(1), historyOf(samplesOf(20, (age) => 88 - age))]]);
    const asking = { vol1: { ...policies.vol1, mode: 'plan' } } as const;
    const before = await serveState(buildState(cluster, { policies: asking, rest: { histories } }));
    const request = { method: 'POST', url: '/v1/volumes/vol1/plans', payload: { goal: 'grow' } } as const;
    const { timeToFull } = (await before.api.inject(request)).json();

    const pool = createPool(cluster);
    pool.now = morning - hourMs / 2;
    const record = runToEnd(pool, { policies });
    const plans = new Map([[record.plan.id, record]]);
    const after = await serveState(buildState(pool.cluster, { policies, rest: { plans, histories } }));
    const { fullAt } = (await after.api.inject('/v1/volumes/vol1')).json();
    expect([timeToFull.afterMs, fullAt.likely - morning].map((ms) => Math.round(ms / dayMs))).toEqual([
      days,
      days,
    ]);
  },
);

test('with a nightly peak, the preview names the time of the forecast', async () => {
  const nightly = (age: number) => 70 - 2 * age + (age % 1 > 0.3 && age % 1 < 0.6 ? 20 : 0);
  const { api } = await serveState(
    expandedState(30, 100, { samples: [samplesOf(20, nightly), samplesOf(0, () => 0)] }),
  );
  const { whole } = (await api.inject('/v1/volumes/vol1/forecast')).json();
  const [, days] = /^full in (5\dd)/.exec(whole.sentence) ?? [];
  const { plan } = (
    await api.inject({ method: 'POST', url: '/v1/volumes/vol1/plans', payload: { goal: 'grow' } })
  ).json();
  expect(plan.reasons).toContainEqual(expect.stringContaining(`instead of ${days}`));
});

test('files that grow in an old subvolume end the volume first, and the forecast names it', async () => {
  const samples = [samplesOf(20, (age) => 96 - age / 2), samplesOf(20, () => 10)];
  const { api } = await serveState(expandedState(4, 90, { record: expansion(20, 'layout'), samples }));
  const { outOfSpace, whole } = (await api.inject('/v1/volumes/vol1/forecast')).json();
  expect(outOfSpace.sentence).toMatch(/^subvolume 1 is full in (7d|8d)/);
  expect(whole.sentence).toMatch(/^full in 18[78]d/);
  expect((await api.inject('/v1/volumes/vol1')).json().fullAt).toEqual(outOfSpace.fullAt);
});

test('the forecast has a time as soon as a finding says when appends fail', async () => {
  const lately = (usedGiB: number, perMinuteGiB: number): Sample[] =>
    [5, 4, 3, 2, 1].map((minutes) => ({
      at: morning - minutes * 60_000,
      usedBytes: Math.round((usedGiB - perMinuteGiB * minutes) * GiB),
      sizeBytes: 100 * GiB,
    }));
  const { api } = await serveState(expandedState(3, 90, { samples: [lately(97, 1), lately(10, 0)] }));
  const { items } = (await api.inject('/v1/findings?code=volume-full')).json();
  const [, time] = /will fail in about (.+?) at/.exec(items[0].sentence) ?? [];
  const { outOfSpace } = (await api.inject('/v1/volumes/vol1/forecast')).json();
  expect(outOfSpace.sentence).toContain(`subvolume 1 is full in ${time}`);
});

test.each([
  ['started', 2, /^full now; at 1 GiB a day, the remaining space lasts [12]d/],
  ['stopped', 45, /^no forecast/],
] as const)('a %s volume with %i GiB free has one answer', async (status, freePercent, sentence) => {
  const volumes = { vol1: { ...present(fillingCluster.volumes.vol1, 'vol1'), status } };
  const histories = new Map([
    [keyOfSubvolume(1), historyOf(samplesOf(20, (age) => 100 - freePercent - age))],
  ]);
  const servers = alikeServers(2, { b1: { freePercent } });
  const { served, url } = await serveOnPort(buildState({ servers, volumes }, { rest: { histories } }));
  onTestFinished(() => served.api.close());
  expect((await served.api.inject('/v1/volumes/vol1/forecast')).json().outOfSpace.sentence).toMatch(sentence);
  for (const line of ['top', 'volume forecast vol1']) {
    const { stdout } = await runMortar(line.split(' '), { url });
    expect(stdout).toContain(status === 'started' ? 'full now' : 'no forecast');
    expect(stdout).not.toContain('full in');
  }
});
