// The state of a geo-replication worker, from files as gsyncd writes them.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  findFirstChange,
  readWorker,
  type WorkerEdges,
} from '../../../../../agent/privileged/work/replication/read-worker.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';

const other = { creator: '', user: 'root', host: 'backup1', volume: 'copy' };
let root: string;
let edges: WorkerEdges;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'mortar-worker-'));
  edges = {
    filesystem: systemFilesystem,
    storeDirectory: join(root, 'store'),
    runDirectory: join(root, 'run'),
    procDirectory: join(root, 'proc'),
  };
});
afterEach(() => rmSync(root, { recursive: true }));

function write(path: string, text: string): void {
  const full = join(root, path);
  mkdirSync(join(full, '..'), { recursive: true });
  writeFileSync(full, text);
}

function writeSession(session: string, worker: string, program = 'python3 /x/gsyncd.py'): void {
  const status = `{"secondary_node": "N/A", "worker_status": "${worker}", "last_synced": 1795255200, "last_synced_entry": 0}`;
  write('store/geo-replication/films_backup1_copy/monitor.status', session);
  write('store/geo-replication/films_backup1_copy/brick_%2Fbricks%2Fb+1.status', status);
  write('run/gsyncd-films-backup1-copy.pid', '17\n');
  write('proc/17/cmdline', program);
}

const read = () => readWorker('films', '/bricks/b 1', other, edges);

test.each([
  ['Started', 'Active', 'active'],
  ['Started', 'Passive', 'passive'],
  ['Started', 'Faulty', 'faulty'],
  ['Started', 'Initializing...', 'starting'],
  ['Paused', 'Active', 'paused'],
  ['Stopped', 'Active', 'stopped'],
  ['Created', 'N/A', 'stopped'],
])('a session that is %s with a worker that is %s is %s', async (session, worker, state) => {
  writeSession(session, worker);
  expect(await read()).toEqual({ state, syncedAt: 1_795_255_200_000 });
});

test('a worker whose process has ended is stopped, whatever its files say', async () => {
  writeSession('Started', 'Active', 'sshd');
  expect(await read()).toMatchObject({ state: 'stopped' });
});

test('a server without the files of the session does not take part', async () => {
  expect(await read()).toEqual({ state: 'missing', syncedAt: null });
});

test('the first change after the last copied one is found, also on a later day', async () => {
  const syncedAt = Date.UTC(2026, 10, 20, 23, 59, 44);
  const [copied, later, last] = [syncedAt + 1_000, syncedAt + 30_000, syncedAt + 60_000];
  const first = () => findFirstChange(root, syncedAt, syncedAt + 600_000, systemFilesystem);
  write(`.glusterfs/changelogs/2026/11/20/CHANGELOG.${copied / 1_000}`, '');
  expect(await first()).toBe(null);
  write(`.glusterfs/changelogs/2026/11/21/CHANGELOG.${last / 1_000}`, '');
  write(`.glusterfs/changelogs/2026/11/21/CHANGELOG.${later / 1_000}`, '');
  expect(await first()).toBe(later);
});
