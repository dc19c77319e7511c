// Gives access to the published lists of a brick. One of another server is mounted alone and read-only, so nothing is healed or laid
// out. The task must run in a unit.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { MortarError } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import { asUuid, handleOf } from '../brick/handles.ts';
import { joinPieces } from '../brick/list-pieces.ts';
import { gfidOfList } from '../brick/list-store.ts';

export interface ListSource {
  readonly host: string;
  readonly path: string;
  /** That of its `ListStore`. */
  readonly key: string;
}

export interface Visit {
  /** The trusted volfile of the volume's clients. */
  readonly volfile: string;
  readonly log: string;
  /** Where the lists of an arbiter are copied to. */
  readonly scratch?: string;
}

/** Calls `use` with the path of each of the lists `names`, for `attachList`. They must be detached when it returns. */
export function visitBrick<T>(
  { host, path, key }: ListSource,
  names: readonly string[],
  { volfile, log, scratch = tmpdir() }: Visit,
  use: (paths: string[]) => T,
): T {
  const gfids = names.map((name) => gfidOfList(key, name));
  const handles = gfids.map((gfid) => handleOf(path, gfid));
  if (handles.every((handle) => existsSync(handle))) return use(handles);
  const client = clientOf(readFileSync(volfile, 'utf8'), host, path);
  const directory = mkdtempSync(join(tmpdir(), 'mortar-lists-'));
  const [graph, mount] = [join(directory, 'graph'), join(directory, 'mount')];
  writeFileSync(graph, client);
  mkdirSync(mount);
  // A failure shows when the list is read.
  const options = ['--aux-gfid-mount', '--no-root-squash', '--fuse-mountopts=ro'];
  quietly('glusterfs', ['-f', graph, '-l', log, ...options, mount]);
  const pathOf = (name: string): string => `${mount}/.gfid/${asUuid(gfidOfList(key, name))}`;
  const copyOf = (name: string): string => join(scratch, `${basename(directory)}-${name}`);
  try {
    if (names.every((name) => existsSync(pathOf(name))))
      return use(names.map((name) => joinPieces(name, pathOf, copyOf(name))));
    throw new MortarError('command-failed', `cannot read the list of ${host}:${path}: see ${log}`);
  } finally {
    quietly('umount', ['--lazy', mount]);
    rmSync(graph);
    for (const name of names) rmSync(copyOf(name), { force: true });
  }
}

/** The paragraph of a volfile that connects to a brick, with its password and TLS settings. */
export function clientOf(volfile: string, host: string, path: string): string {
  for (const paragraph of volfile.split('\n\n')) {
    const option = (name: string): string | undefined =>
      new RegExp(`^ *option ${name} (.*)$`, 'm').exec(paragraph)?.[1];
    if (option('remote-host')?.toLowerCase() === host.toLowerCase() && option('remote-subvolume') === path)
      return `${paragraph}\n`;
  }
  throw new MortarError('command-failed', `${host}:${path} is no longer a brick of the volume`);
}

function quietly(program: string, args: readonly string[]): void {
  spawnSync(program, args, { stdio: 'ignore', timeout: 5 * minuteMs });
}
