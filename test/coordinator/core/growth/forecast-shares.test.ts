// When a share will be full, and how long a volume has the space that its shares may still take.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { type SubvolumeKey, shareKey } from '../../../../coordinator/core/cluster/subvolume-key.ts';
import type { Forecast } from '../../../../coordinator/core/forecast/forecast-full.ts';
import { forecastPromise, forecastShare } from '../../../../coordinator/core/growth/forecast-shares.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import { volumeIdOf } from '../../../support/clusters/build-gluster.ts';
import { GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { historyOf } from '../../../support/clusters/history-of.ts';
import { photos, stateWith } from '../../../support/clusters/shared-volume.ts';

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;
const films = volumeIdOf('films');

/** Ten days in which the use has grown by `perDay` to `now` (in GiB). */
function grown(now: number, perDay: number, sizeGiB: number) {
  const count = 10 * 24;
  const samples = Array.from({ length: count }, (_, hour) => ({
    at: morning - (count - 1 - hour) * hourMs,
    usedBytes: Math.round((now - (perDay * (count - 1 - hour)) / 24) * GiB),
    sizeBytes: sizeGiB * GiB,
  }));
  return historyOf(samples);
}

/** A volume with 50 of 100 GiB free that fills by `perDay`, and a share of 10 GiB that has `used` and fills by 1 GiB a day. */
function sharedState(perDay: number, used = 6): State {
  const seen = [{ name: 'photos', limitBytes: 10 * GiB, usedBytes: used * GiB }];
  const histories = new Map([
    [`${films} gluster1:/bricks/b1/films` as SubvolumeKey, grown(50, perDay, 100)],
    [shareKey(films, photos), grown(used, 1, 10)],
  ]);
  return { ...stateWith([photos], { seen }), histories };
}

function promiseOf(state: State, maxPercent = 100) {
  const [volume] = viewCluster(state, morning).volumes;
  const forecast = forecastShare(state, films, photos, 0);
  const policy = { ...defaultPolicy, shares: { maxPercent } };
  return forecastPromise(state, volume!, policy, [forecast], morning);
}

const daysUntil = (at: number | null | undefined) => (at == null ? null : Math.round((at - morning) / dayMs));

test('a share is full when its rest is written at its own rate', () => {
  const forecast = forecastShare(sharedState(0), films, photos, 0) as Forecast;
  expect([daysUntil(forecast.fullAt.likely), Math.round(forecast.bytesPerDay / GiB)]).toEqual([4, 1]);
  expect(forecastShare(sharedState(0), films, photos, 11 * dayMs)).toBeNull();
});

test('what other files write reduces the space that is not promised', () => {
  // 50 GiB free, 4 of them promised, and 3 - 1 GiB a day written outside of the share.
  const promise = promiseOf(sharedState(3));
  expect(daysUntil(promise?.lackingAt)).toBe(23);
  expect(promise).toMatchObject({
    promisedBytes: 4 * GiB,
    sentence: expect.stringMatching(
      /^films has 50 GiB free, and its shares may take 4 GiB more: at the present growth, this exceeds the free space in 2[23]d/,
    ),
  });
});

test('while only shares grow, the promised space is enough for good', () => {
  expect(promiseOf(sharedState(1))).toEqual({
    ...{ promisedBytes: 4 * GiB, lackingAt: null },
    sentence: 'films has 50 GiB free, and its shares may take 4 GiB more: within the free space',
  });
});

test.each([
  [100, 0, 'films has 50 GiB free, but its shares may take 60 GiB more'],
  [
    110,
    0,
    'films has 50 GiB free, but its shares may take 60 GiB more, which shares.maxPercent=110 does not allow',
  ],
  [200, null, 'films has 50 GiB free, and its shares may take 60 GiB more: within shares.maxPercent=200'],
])('with shares.maxPercent=%i, 60 GiB promised of 50 GiB are judged', (maxPercent, days, sentence) => {
  const large = { ...photos, size: 60 * GiB };
  const state = stateWith([large], { seen: [{ name: 'photos', limitBytes: 60 * GiB, usedBytes: 0 }] });
  const promise = promiseOf(state, maxPercent);
  expect([daysUntil(promise?.lackingAt), promise?.sentence]).toEqual([days, sentence]);
});

test('nothing is said while the use of a share is unknown', () => {
  expect(
    promiseOf(stateWith([photos], { seen: [{ name: 'photos', limitBytes: 10 * GiB, usedBytes: null }] })),
  ).toBeNull();
});
