// What Prometheus is told: every number of the cluster with its unit, nothing of what is gone or not known.
import { beforeAll, expect, test } from 'vitest';
import { alikeServers, buildState, morning, policyWith } from '../../support/clusters/cluster-builder.ts';
import { photos, stateWith } from '../../support/clusters/shared-volume.ts';
import { target, withWorkers } from '../../support/reports/geo-replicated.ts';
import { clusterWith } from '../core/health/finding-cases.ts';
import { serveState } from './served-state.ts';

const notified = {
  ...{ name: 'chat', address: 'https://chat.example', waiting: 2, delivered: 5, failures: 3, dropped: 0 },
  ...{ deliveredAt: null, failingSince: null, problem: null },
};
const disks = { b1: { freePercent: 10 }, b2: {} };
const state = buildState(
  {
    servers: { ...alikeServers(3, disks), gluster4: { b1: { isMounted: false } } },
    volumes: {
      vol1: {
        kind: 'replicate',
        members: 3,
        bricks: ['gluster1:b1/vol1', 'gluster2:b1/vol1', 'gluster3:b1/vol1'],
      },
    },
    zones: { gluster1: 'dc1/rack1' },
  },
  {
    policies: { vol1: policyWith({ mode: 'plan' }) },
    silentMs: { gluster3: 20_000 },
    rest: { notified: [notified] },
  },
);

let text: string;
beforeAll(async () => {
  const { api } = await serveState(state);
  const answer = await api.inject('/metrics');
  expect(answer.headers['content-type']).toBe('text/plain; version=0.0.4; charset=utf-8');
  text = answer.body;
});

test.each([
  'mortar_health{status="critical"} 1',
  'mortar_health{status="ok"} 0',
  'mortar_findings{code="slot-unmounted",severity="critical"} 1',
  'mortar_frozen 0',
  'mortar_notifications_waiting{target="chat"} 2',
  '# TYPE mortar_notifications_failures_total counter',
  'mortar_server_fresh{server="gluster1",role="server"} 1',
  'mortar_server_fresh{server="gluster3",role="server"} 0',
  'mortar_slot_size_bytes{server="gluster1",path="/bricks/b1"} 107374182400',
  'mortar_brick_up{volume="vol1",server="gluster2",path="/bricks/b1/vol1"} 1',
  'mortar_subvolume_free_bytes{volume="vol1",subvolume="0"} 10737418240',
  'mortar_subvolume_writable{volume="vol1",subvolume="0"} 1',
  'mortar_subvolume_info{volume="vol1",subvolume="0",number="1"} 1',
  'mortar_volume_size_bytes{volume="vol1"} 107374182400',
])('%s', (line) => {
  expect(text.split('\n')).toContain(line);
});

test('each metric is named once, with a help and a type, and each series is there once', () => {
  const names = [...text.matchAll(/^# TYPE (\w+) (?:gauge|counter)$/gm)].map(([, name]) => name);
  expect(new Set(names).size).toBe(names.length);
  expect([...text.matchAll(/^# HELP (\w+) ./gm)].map(([, name]) => name)).toEqual(names);
  const series = text.split('\n').flatMap((line) => (/^(mortar_.*) \S+$/.exec(line) ?? []).slice(1));
  expect(series.length).toBeGreaterThan(50);
  expect(new Set(series).size).toBe(series.length);
});

test('a share has its size and its use', async () => {
  const { api } = await serveState(
    stateWith([photos], { seen: [{ name: 'photos', limitBytes: photos.size, usedBytes: 512 }] }),
  );
  expect((await api.inject('/metrics')).body.match(/^mortar_share_\w+_bytes.*/gm)).toEqual([
    'mortar_share_size_bytes{volume="films",share="photos"} 10737418240',
    'mortar_share_used_bytes{volume="films",share="photos"} 512',
  ]);
});

test.each([
  [{}, '1', '0'],
  [{ behindSince: morning - 90_000 }, '1', '90'],
  [{ syncedAt: null }, '1', undefined],
  [{ state: 'faulty' }, '0', undefined],
] as const)('geo-replication with the workers %j', async (worker, active, delay) => {
  const { api } = await serveState(buildState(clusterWith(), { change: withWorkers(() => worker) }));
  const { body } = await api.inject('/metrics');
  const wholeOf = (name: string) =>
    body.split(`mortar_geo_replication_${name}{volume="vol1",target="${target}"} `)[1]?.match(/\d+/)?.[0];
  expect([wholeOf('active'), wholeOf('delay_seconds')]).toEqual([active, delay]);
});
