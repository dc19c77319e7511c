// What the API, Prometheus and the command say of a volume with a reserve and a quota: the same free space everywhere.
import { beforeAll, expect, test } from 'vitest';
import { quotaKey, type SubvolumeKey } from '../../../coordinator/core/cluster/subvolume-key.ts';
import { dayMs, hourMs } from '../../../shared/lib/time.ts';
import { volumeIdOf } from '../../support/clusters/build-gluster.ts';
import { buildState, GiB, morning } from '../../support/clusters/cluster-builder.ts';
import { historyOf } from '../../support/clusters/history-of.ts';
import { runMortar } from '../cli/run-mortar.ts';
import { type ServedState, serveOnPort } from './served-state.ts';

const id = volumeIdOf('vol1');
const subvolume = `${id} gluster1:/bricks/b1/vol1` as SubvolumeKey;
/** 20 days of 1 GiB each, up to the 25 GiB of now. */
const growing = Array.from({ length: 480 }, (_, hour) => ({
  at: morning - (479 - hour) * hourMs,
  usedBytes: Math.round((25 - (479 - hour) / 24) * GiB),
  sizeBytes: 40 * GiB,
}));

let served: ServedState;
let url: string;
beforeAll(async () => {
  const state = buildState(
    {
      servers: { gluster1: { b1: { freePercent: 75 } } },
      volumes: {
        vol1: {
          ...{ kind: 'distribute', bricks: ['gluster1:b1/vol1'], reserve: '30' },
          options: { 'features.quota': 'on' },
          quota: { limitBytes: 40 * GiB, usedBytes: 25 * GiB },
        },
      },
    },
    { rest: { histories: new Map([[quotaKey(id), historyOf(growing)]]) } },
  );
  ({ served, url } = await serveOnPort(state));
  for (const key of [subvolume, quotaKey(id)]) {
    const use = { at: morning - hourMs, usedBytes: 25 * GiB, mostUsedBytes: 25 * GiB, sizeBytes: 100 * GiB };
    served.store.saveHistory({ at: morning, samples: [], hours: [{ key, hour: use }] });
  }
});

test('a volume has the space of a mount, its quota, and subvolumes without what is kept back', async () => {
  const volume = (await served.api.inject('/v1/volumes/vol1')).json();
  expect(volume).toMatchObject({
    space: { sizeBytes: 40 * GiB, freeBytes: 15 * GiB, usedBytes: 25 * GiB },
    quota: { limitBytes: 40 * GiB, usedBytes: 25 * GiB },
    fullest: { freePercent: 45 },
  });
});

test('it is full when its quota is, by the history of that', async () => {
  const { quota } = (await served.api.inject('/v1/volumes/vol1/forecast')).json();
  expect((quota.fullAt.likely - morning) / dayMs).toBeCloseTo(15, 0);
  expect((await served.api.inject('/v1/volumes/vol1')).json().fullAt).toEqual(quota.fullAt);
});

test('its history has the quota beside the subvolumes', async () => {
  const { subvolumes, quota } = (await served.api.inject('/v1/volumes/vol1/history')).json();
  expect(subvolumes[0].points).toMatchObject([{ usedBytes: 25 * GiB, sizeBytes: 100 * GiB }]);
  expect(quota).toMatchObject([{ usedBytes: 25 * GiB }]);
  const alone = (await served.api.inject('/v1/volumes/vol1/history?subvolume=0')).json();
  expect(alone.quota).toBe(null);
});

test.each([
  `mortar_volume_free_bytes{volume="vol1"} ${15 * GiB}`,
  `mortar_volume_quota_limit_bytes{volume="vol1"} ${40 * GiB}`,
  `mortar_volume_quota_used_bytes{volume="vol1"} ${25 * GiB}`,
  `mortar_subvolume_free_bytes{volume="vol1",subvolume="0"} ${45 * GiB}`,
])('Prometheus is told %s', async (line) => {
  expect((await served.api.inject('/metrics')).body.split('\n')).toContain(line);
});

test('the command says both', async () => {
  const { stdout } = await runMortar(['volumes', 'vol1'], { url });
  expect(stdout).toContain('space: 15 GiB free of 40 GiB\nquota: 25 GiB used of 40 GiB\n');
  expect((await runMortar(['forecast', 'vol1'], { url })).stdout).toMatch(/^ +quota +15 GiB +1 GiB +15d/m);
});
