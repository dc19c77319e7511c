// Gives access to the published lists of a brick. One of another server is mounted alone and read-only, so nothing is healed or laid
// out. The task must run in a unit.
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { MortarError } from '../../../shared/lib/errors.ts';
import { asUuid, handleOf } from '../brick/handles.ts';
import { joinPieces } from '../brick/list-pieces.ts';
import { gfidOfList } from '../brick/list-store.ts';
import { parseGraph } from '../gluster/parse-client-graph.ts';
import { asGluster, withMountHere } from './mount.ts';
import { mountLog } from './scripts.ts';

export interface ListSource {
  readonly host: string;
  readonly path: string;
  /** That of its `ListStore`. */
  readonly key: string;
}

export interface Visit {
  /** The trusted volfile of the volume's clients. */
  readonly volfile: string;
  /** Where the lists of an arbiter are copied to. */
  readonly scratch?: string;
}

/** Calls `use` with the path of each of the lists `names`, for `attachList`. They must be detached when it returns. */
export function visitBrick<T>(
  { host, path, key }: ListSource,
  names: readonly string[],
  { volfile, scratch = tmpdir() }: Visit,
  use: (paths: string[]) => T,
): T {
  const gfids = names.map((name) => gfidOfList(key, name));
  const handles = gfids.map((gfid) => handleOf(path, gfid));
  if (handles.every((handle) => existsSync(handle))) return use(handles);
  const spec = `${host}:${path}`;
  const { bricks } = parseGraph(readFileSync(volfile, 'utf8'));
  const part = bricks.find(
    (brick) => brick.spec.endsWith(`:${path}`) && brick.spec.toLowerCase() === spec.toLowerCase(),
  )?.client;
  if (part === undefined)
    throw new MortarError('command-failed', `${spec} is no longer a brick of the volume`);
  const directory = mkdtempSync(join(tmpdir(), 'mortar-lists-'));
  const copyOf = (name: string): string => join(scratch, `${basename(directory)}-${name}`);
  const options = ['--aux-gfid-mount', asGluster, '--fuse-mountopts=ro'];
  return withMountHere({ source: { volfile, part }, options }, directory, (root) => {
    const pathOf = (name: string): string => `${root}/.gfid/${asUuid(gfidOfList(key, name))}`;
    if (!names.every((name) => existsSync(pathOf(name))))
      throw new MortarError('command-failed', `cannot read the list of ${spec}: see ${mountLog}`);
    try {
      return use(names.map((name) => joinPieces(name, pathOf, copyOf(name))));
    } finally {
      for (const name of names) rmSync(copyOf(name), { force: true });
    }
  });
}
