// The load of disks and processes, from a beat to the command, the history and the metrics.
import { expect, onTestFinished, test } from 'vitest';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { Load } from '../../../shared/model/report/load.ts';
import {
  alikeServers,
  buildState,
  GiB,
  morning,
  onServer,
  seenValue,
} from '../../support/clusters/cluster-builder.ts';
import { emptyLiveState } from '../../support/clusters/empty-live-state.ts';
import { beatOf } from '../../support/reports/beat-of.ts';
import { working } from '../../support/reports/loaded-state.ts';
import { seenAt } from '../../support/reports/seen-at.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const seen = seenAt(morning);
const on = (...bricks: string[]) => ({ kind: 'distribute' as const, bricks });
/** gluster1 multiplexes its bricks and has b2 on ZFS. gluster2 sends no load. */
const state = buildState(
  {
    servers: alikeServers(2, { b1: {}, b2: {} }),
    volumes: {
      films: on('gluster1:b1/films', 'gluster2:b1/films'),
      music: on('gluster1:b1/music'),
      tank: on('gluster1:b2/tank'),
    },
  },
  {
    change: onServer('gluster1', ({ bricks, filesystems }) => ({
      bricks: seen(seenValue(bricks).map((brick) => ({ ...brick, pid: 500 }))),
      filesystems: seen(
        seenValue(filesystems).map((each) =>
          each.mountPoint === '/bricks/b2' ? { ...each, deviceNumber: '0:41' } : each,
        ),
      ),
    })),
  },
);
const { report } = [...state.servers.values()][0]!;
const load: Load = {
  disks: [{ device: 'sdb', mountPoints: ['/bricks/b1' as AbsolutePath], rates: working(32, 4, 16, 1) }],
  processes: [{ pid: 500, start: 1, memoryBytes: GiB, cpuPercent: 150 }],
  memory: null,
};
const beat = { ...beatOf(report), sequence: 1_000, load };

async function serve() {
  const { served, url } = await serveOnPort(state);
  onTestFinished(() => served.api.close());
  served.hear([beat]);
  await served.settle();
  const iostat = async (...words: string[]) =>
    (await runMortar(['iostat', ...words], { url })).stdout.replaceAll(/ +/g, ' ');
  return { api: served.api, iostat };
}

test('the command shows each disk and process once, and what is unknown', async () => {
  const { iostat } = await serve();
  const text = await iostat();
  expect(text).toContain(
    'gluster1 sdb 1 MiB/s 2 MiB/s 48 3 ms 14% films, music\ngluster1 no block device - - - - - tank\n',
  );
  expect(text).toContain('gluster1 3 bricks 500 1 GiB 150% films, music, tank\n');
  expect(text).toContain('No data from gluster2');
  expect(await iostat('music')).not.toMatch(/gluster2|no block device/);
  expect(await iostat('--server', 'gluster2')).toMatch(/^No data from gluster2/);
});

test('history, limit and metrics', async () => {
  const { api } = await serve();
  const { times, disks } = (await api.inject('/v1/iostat/history?range=day')).json();
  expect(times.slice(-2)).toEqual([morning - 1_800_000, morning]);
  expect(disks).toMatchObject([{ device: 'sdb', latencyMs: [...Array(47).fill(null), 3] }]);
  expect((await api.inject('/v1/iostat?limit=1')).json()).toMatchObject({
    disks: [{ device: 'sdb' }],
    omitted: 1,
  });
  expect((await api.inject('/metrics')).body.match(/^mortar_(disk_write|process|volume_disk).*/gm)).toEqual([
    'mortar_disk_write_bytes_per_second{server="gluster1",device="sdb"} 2097152',
    'mortar_disk_writes_per_second{server="gluster1",device="sdb"} 32',
    'mortar_disk_write_latency_seconds{server="gluster1",device="sdb"} 0.004',
    'mortar_volume_disk_info{volume="films",server="gluster1",device="sdb"} 1',
    'mortar_volume_disk_info{volume="music",server="gluster1",device="sdb"} 1',
    'mortar_process_memory_bytes{volume="",server="gluster1",kind="brick",path="/bricks/b1/films"} 1073741824',
    'mortar_process_cpu_ratio{volume="",server="gluster1",kind="brick",path="/bricks/b1/films"} 1.5',
  ]);
});

test('bad input is refused', async () => {
  const { api } = await serve();
  const expected = {
    '?volume=flims': 404,
    '/history?server=none': 404,
    '?limit=0': 400,
    '/history?range=year': 400,
  };
  for (const [query, status] of Object.entries(expected))
    expect((await api.inject(`/v1/iostat${query}`)).statusCode, query).toBe(status);
});

test('a sample stays out of the report and the stored beat, and is forgotten with its server', () => {
  const live = emptyLiveState();
  live.takeReport(report, morning);
  live.takeBeat(beatOf(report), morning);
  const [before] = viewCluster(live.view(), morning).servers;
  live.takeBeat(beat, morning);
  const [after] = viewCluster(live.view(), morning).servers;
  for (const part of ['bricks', 'filesystems'] as const)
    expect(after?.state.beat?.[part]).toBe(before?.state.beat?.[part]);
  expect(after?.state.report).toBe(before?.state.report);
  expect(after?.state.beat).not.toHaveProperty('load');
  expect(live.view().loads?.size).toBe(1);
  live.forget(report.server, morning);
  expect(live.view().loads?.size).toBe(0);
});
