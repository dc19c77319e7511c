// Collects a support bundle and packs it into a new file that only its owner can read.
import { mkdir, mkdtempDisposable, rm, stat, writeFile } from 'node:fs/promises';
import { hostname, tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { describeError, MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import { version } from '../../../shared/lib/version.ts';
import { onOneLine, runCommand } from '../../../shared/runtime/run-command.ts';
import type { PathOf } from '../../api/contract.ts';
import type { Client } from '../client.ts';
import { pageLimit } from '../client.ts';
import { type Collection, createCollection } from './collect.ts';
import { collectHost } from './collect-host.ts';
import { redactJson } from './redact.ts';

export interface WrittenBundle {
  readonly path: string;
  readonly sizeBytes: number;
  readonly files: number;
  /** What is missing or incomplete, and why. */
  readonly problems: readonly string[];
}

/** `config` is the path of the coordinator's configuration. Throws MortarError if `file` exists or cannot be written. */
export async function writeBundle(client: Client, config: string, file?: string): Promise<WrittenBundle> {
  const createdAt = new Date().toISOString();
  const name = `mortar-support-${hostname()}-${createdAt.replace(/[-:]|\.\d+/g, '')}`;
  const path = resolve(file ?? `${name}.tar.gz`);
  await writeFile(path, '', { flag: 'wx', mode: 0o600 }).catch((error: unknown) => {
    const why = systemCodeOf(error) === 'EEXIST' ? 'it already exists' : describeError(error);
    throw new MortarError('bad-input', `cannot create ${path}: ${why}; name another file`);
  });
  try {
    const collection = createCollection();
    await Promise.all([collectCluster(collection, client), collectHost(collection, config)]);
    const problems = collection.problems.toSorted();
    const summary = redactJson({ version, node: process.version, host: hostname(), createdAt, problems });
    const files = new Map(collection.files).set('bundle.json', Buffer.from(summary));
    await pack(files, name, path);
    return { path, sizeBytes: (await stat(path)).size, files: files.size, problems };
  } catch (error) {
    await rm(path, { force: true });
    const advice = `check the free space there and in ${tmpdir()} (TMPDIR)`;
    throw new MortarError('command-failed', `cannot write ${path}: ${describeError(error)}; ${advice}`);
  }
}

/** The archive at `path` gets one directory, `top`. */
async function pack(files: Collection['files'], top: string, path: string): Promise<void> {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'mortar-support-'));
  for (const [name, content] of files) {
    const place = join(directory.path, top, name);
    await mkdir(dirname(place), { recursive: true });
    await writeFile(place, content);
  }
  const args = ['-czf', path, '-C', directory.path, top];
  const { code, stderr } = await runCommand({
    file: 'tar',
    args,
    timeoutMs: minuteMs,
    maxOutputBytes: 65_536,
  });
  if (code !== 0) throw new MortarError('command-failed', `tar failed: ${onOneLine(stderr, 300)}`);
}

/** Paths below /v1. */
const views = [
  ...(['cluster', 'cluster/declared', 'cluster/diff', 'capacity', 'maintenance', 'mesh'] as const),
  ...(['mutes', 'notifications', 'heals', 'risks', 'iostat', 'coordinators'] as const),
];
const lists = ['findings', 'journal', 'disks', 'slots', 'bricks', 'mounts', 'shares', 'snapshots'] as const;
/** Further lists, with the paths below each of their first items. */
const detailed = [
  ['servers', ['', '/config']],
  ['volumes', ['']],
  ['plans', ['']],
] as const;
const mostDetailed = 32;

/** The coordinator's part of a support bundle. It only asks for what the role viewer may read, which includes no secret. */
async function collectCluster(collection: Collection, coordinator: Client): Promise<void> {
  const client = coordinator.within(minuteMs);
  const add = <Path extends PathOf<'GET'>>(path: Path, limit?: number) =>
    collection.add(`cluster/${path.slice('/v1/'.length).replaceAll('/', '-').slice(0, 200)}.json`, () =>
      client.get(path, { limit }),
    );

  if ((await add('/v1/health')) === null) return;
  for (const path of views) await add(`/v1/${path}`);
  for (const path of lists) await add(`/v1/${path}`, pageLimit);
  for (const [path, endings] of detailed) {
    const items: readonly { id?: string; name?: string }[] =
      (await add(`/v1/${path}`, pageLimit))?.items ?? [];
    if (items.length > mostDetailed) collection.note(path, `only the first ${mostDetailed} have details`);
    for (const { id = '', name = id } of items.slice(0, mostDetailed))
      for (const ending of endings) await add(`/v1/${path}/${encodeURIComponent(name)}${ending}`);
  }
}
