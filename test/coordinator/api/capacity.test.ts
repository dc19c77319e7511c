// The capacity of all volumes together: past, present and trend.
import { expect, test } from 'vitest';
import type { SubvolumeKey } from '../../../coordinator/core/cluster/subvolume-key.ts';
import type { Sample } from '../../../coordinator/core/forecast/sample.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import { volumeIdOf } from '../../support/clusters/build-gluster.ts';
import { buildState, GiB, morning } from '../../support/clusters/cluster-builder.ts';
import { historyOf } from '../../support/clusters/history-of.ts';
import { serveState } from './served-state.ts';

const keyOf = (disk: string) => `${volumeIdOf('vol1')} gluster1:/bricks/${disk}/vol1` as SubvolumeKey;

/** One sample per hour from `days` ago until now. `usedGiB` is now, and a day adds `perDayGiB`. */
const grown = (days: number, usedGiB: number, perDayGiB: number): Sample[] =>
  Array.from({ length: days * 24 + 1 }, (_, hour) => ({
    at: morning - (days * 24 - hour) * hourMs,
    usedBytes: Math.round((usedGiB - perDayGiB * (days - hour / 24)) * GiB),
    sizeBytes: 100 * GiB,
  }));

test('adds up all subvolumes, and shows a new one from its first sample', async () => {
  const state = buildState(
    {
      servers: { gluster1: { b1: { freePercent: 40 }, b2: { freePercent: 60 }, b3: {} } },
      volumes: { vol1: { kind: 'distribute', bricks: ['gluster1:b1/vol1', 'gluster1:b2/vol1'] } },
    },
    {
      rest: {
        histories: new Map([
          [keyOf('b1'), historyOf(grown(20, 60, 2))],
          [keyOf('b2'), historyOf(grown(5, 40, 2))],
        ]),
      },
    },
  );
  const { api } = await serveState(state);
  const capacity = (await api.inject('/v1/capacity')).json();
  expect(capacity).toMatchObject({ sizeBytes: 200 * GiB, usedBytes: 100 * GiB, emptySlots: { total: 1 } });
  const { points, bytesPerDay } = capacity;
  expect(points[0].at).toBeLessThan(morning - 19.8 * 24 * hourMs);
  expect(points[0].sizeBytes).toBe(100 * GiB);
  expect(points.at(-1).sizeBytes).toBe(200 * GiB);
  expect(points.at(-1).usedBytes / GiB).toBeCloseTo(99.8, 0);
  expect(bytesPerDay.most / GiB).toBeCloseTo(4, 1);
});

test('reads more than four weeks from the store', async () => {
  const { api, store } = await serveState(
    buildState({
      servers: { gluster1: { b1: { freePercent: 40 } } },
      volumes: { vol1: { kind: 'distribute', bricks: ['gluster1:b1/vol1'] } },
    }),
  );
  const hours = grown(80, 60, 0.5).map((sample) => ({
    key: keyOf('b1'),
    hour: { ...sample, mostUsedBytes: sample.usedBytes },
  }));
  store.saveHistory({ at: morning, samples: [], hours });
  const { points } = (await api.inject('/v1/capacity?days=90')).json();
  expect((morning - points[0].at) / 24 / hourMs).toBeGreaterThan(78);
  expect(points[0].usedBytes / GiB).toBeCloseTo(20, 0);
  expect(points.length).toBeLessThanOrEqual(180);
});

test('has no history and no trend before the first hour', async () => {
  const { api } = await serveState(buildState({ servers: {}, volumes: {} }));
  expect((await api.inject('/v1/capacity')).json()).toMatchObject({
    ...{ sizeBytes: null, usedBytes: null, bytesPerDay: null, points: [], expansions: [] },
  });
});
