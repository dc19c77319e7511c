// The task that repairs a fenced brick from the others of its subvolume. GlusterFS blames the absent brick for all new changes, so older
// differences need no locks. It may be killed at any line and run again.
import { MortarError } from '../../../../../shared/lib/errors.ts';
import { dayMs, minuteMs } from '../../../../../shared/lib/time.ts';
import { fencePointOf } from '../../../../../shared/model/report/fence.ts';
import { systemClock as clock } from '../../../../../shared/runtime/clock.ts';
import { systemFilesystem as filesystem } from '../../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { forListing, syncFilesystem, withDescriptor } from '../../../brick/system-calls.ts';
import { requireBrick } from '../../../brick/tree.ts';
import { readStore, readStoredOption } from '../../../gluster/read-store.ts';
import { asGluster, openMounts } from '../../../mount/mount.ts';
import { blameBricks, mostMarks } from '../blame-bricks.ts';
import { findPlace } from '../visit-peers.ts';
import type { Mending, Peer } from './copies.ts';
import { mendTree } from './mend-tree.ts';

export interface MendInput {
  readonly volume: string;
  readonly volumeId: string;
  readonly brick: string;
  readonly since: number;
  readonly isCopy: boolean;
  readonly storeDirectory: string;
}

const plain = ['--use-readdirp=no', '--attribute-timeout=0', '--entry-timeout=0'];
const caching = ['--attribute-timeout=60', '--entry-timeout=60', '--lru-limit=16384'];

/** Must run in a unit with mounts of its own. */
export async function mendBrick(input: MendInput): Promise<Mending['counts']> {
  const { volume, volumeId, brick: root, storeDirectory } = input;
  const edges = { filesystem, clock, runCommand, storeDirectory };
  requireBrick(root, volumeId);
  const lifted = await runCommand({
    file: 'umount',
    args: [fencePointOf(root)],
    timeoutMs: minuteMs,
    maxOutputBytes: 4_096,
  });
  if (lifted.code !== 0) throw new MortarError('conflict', `${root} is not fenced`);
  const { graph, own, partners } = await findPlace({ volume, path: root }, edges);
  const stored = (await readStore(edges, storeDirectory)).volumes.find(({ id }) => id === volumeId);
  await using mounts = openMounts(runCommand);
  const mount = async (brick: Peer['brick'], options: readonly string[]): Promise<Peer> => {
    const source = { volfile: graph.path, part: brick.client };
    const all = [asGluster, '--aux-gfid-mount', '--acl', '--capability', ...options];
    return { brick, root: (await mounts.add({ source, options: all, lifeMs: 24 * dayMs })).root };
  };
  const dataBricks = stored?.isDispersed ? stored.shape.dataBricks : 0;
  // With a redundancy of two, another brick can be fenced as well.
  const tried = await Promise.allSettled(partners.map((brick) => mount(brick, plain)));
  const peers = tried.flatMap((each) => (each.status === 'fulfilled' ? each.value : []));
  const lister = peers.find(({ brick }) => !brick.isArbiter);
  if (lister === undefined || peers.length < (dataBricks || partners.length))
    throw new MortarError('command-failed', 'too few other bricks respond');
  const fast = await mount(lister.brick, caching);
  const work: Mending = {
    ...{ ...input, root, own, peers, fast, runCommand },
    set: graph.bricks.filter(({ subvolume }) => subvolume === own.subvolume),
    dataBricks,
    reserve: (await readStoredOption(volume, 'storage.reserve', edges)) ?? '1',
    counts: { compared: 0, changed: 0, left: 0 },
  };
  const unequal = await mendTree(work);
  for (let at = 0; at < unequal.length; at += mostMarks) {
    const marks = { content: [], metadata: [], names: unequal.slice(at, at + mostMarks) };
    const failed = await blameBricks([own], marks, { graph, runCommand, clock });
    const [gfid, error] = [...failed].find(([, why]) => !/^(No such file|Stale file)/.test(why)) ?? [];
    if (gfid !== undefined)
      throw new MortarError('command-failed', `cannot mark the directory ${gfid}: ${error}`);
  }
  withDescriptor(root, forListing, syncFilesystem);
  return work.counts;
}
