// The mounts through which a task moves files and settles moves, and the lock that gives one task a destination.
import { type FileHandle, open, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { dayMs } from '../../../../../shared/lib/time.ts';
import type { VolumeId } from '../../../../../shared/model/names.ts';
import { systemClock } from '../../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { attribute } from '../../../brick/attributes.ts';
import { setAttribute, tryLockFile } from '../../../brick/system-calls.ts';
import { requireBrick } from '../../../brick/tree.ts';
import { type GraphBrick, subvolumesIn } from '../../../gluster/parse-client-graph.ts';
import type { StateEdges } from '../../../host/state-file.ts';
import type { MountWork } from '../../../mount/fresh-mounts.ts';
import { mountTop, openMounts } from '../../../mount/mount.ts';
import { stampGfid } from '../../crash/stamp.ts';
import { findPlace } from '../../crash/visit-peers.ts';

/** A brick of this server. */
export interface MoveTask {
  readonly volume: string;
  readonly volumeId: VolumeId;
  readonly brick: string;
  readonly storeDirectory: string;
  readonly stateDirectory: string;
  /** Lets GlusterFS move files while clients write them. */
  readonly isForced?: boolean;
}

export interface MoveWork extends MountWork, MoveTask, Pick<StateEdges, 'filesystem'> {
  readonly own: GraphBrick;
  bricksOf(subvolume: string): GraphBrick[];
  /** The process that serves the mount of `part`. */
  pidOf(part: string): Promise<number>;
  /** Ends the mount of `part`, and so each call in it. The next `rootOf` mounts it again. */
  unmount(part: string): Promise<void>;
}

/** For `rootOf`: the whole volume, with the local subvolume marked as leaving. Only there does GlusterFS move hard links. */
export const withoutOwn = 'without own';

/** With the PID of a rebalance, bricks accept writes although they are full, and neither log nor count them as those of a client. */
const usualOptions = [
  '--client-pid=-3',
  '--aux-gfid-mount',
  '--acl',
  '--capability',
  `--pid-file=${mountTop}/pid`,
  '--attribute-timeout=0',
  '--entry-timeout=0',
];

export async function withMoveWork<T>(task: MoveTask, use: (work: MoveWork) => Promise<T>): Promise<T> {
  requireBrick(task.brick, task.volumeId);
  const edges = { ...task, filesystem: systemFilesystem, clock: systemClock, runCommand };
  const { graph, own } = await findPlace({ ...task, path: task.brick }, edges);
  const bricksOf = (subvolume: string) => graph.bricks.filter((each) => each.subvolume === subvolume);
  const settings = [
    // With a limit, GlusterFS could choose another destination, or fail after its switch.
    ...[
      'min-free-disk=0',
      'lookup-optimize=off',
      'ensure-durability=on',
      `force-migration=${task.isForced ? 'on' : 'off'}`,
    ].map((each) => `${graph.distribute}.${each}`),
    ...subvolumesIn(graph).flatMap((set) => [
      `${set}.quorum-type=fixed`,
      `${set}.quorum-count=${bricksOf(set).length}`,
    ]),
  ];
  const options = [...usualOptions, ...settings.map((each) => `--xlator-option=${each}`)];
  const mounted = new Map<string, { readonly root: Promise<string> } & AsyncDisposable>();

  function mount(name: string) {
    const mounts = openMounts(runCommand);
    const mark = `--xlator-option=${graph.distribute}.decommissioned-bricks=${own.subvolume}`;
    const [part, marks] = name === withoutOwn ? [graph.distribute, [mark]] : [name, []];
    const source = { volfile: graph.path, part };
    const added = mounts.add({ source, options: [...options, ...marks], lifeMs: 7 * dayMs });
    return { ...mounts, root: added.then(({ root }) => root) };
  }

  async function unmount(part: string): Promise<void> {
    const ending = mounted.get(part);
    mounted.delete(part);
    await ending?.[Symbol.asyncDispose]();
  }

  try {
    const rootOf = (part: string) => mounted.getOrInsertComputed(part, mount).root;
    const pidOf = async (part: string) => Number(await readFile(join(await rootOf(part), '../pid'), 'utf8'));
    return await use({ ...edges, graph, own, bricksOf, rootOf, pidOf, unmount });
  } catch (error) {
    throw firstError(error);
  } finally {
    await Promise.all(mounted.keys().toArray().map(unmount));
  }
}

/** A brick that is gone also fails the closing of its files, which hides the error before. */
export function firstError(error: unknown): unknown {
  return error instanceof SuppressedError ? firstError(error.suppressed) : error;
}

async function openStamp({ client }: GraphBrick, { rootOf }: MoveWork): Promise<FileHandle> {
  return open(`${await rootOf(client)}/.gfid/${stampGfid}`, 'r+');
}

/** Returns null if another task has the lock. It ends with the task, and outlasts the crash of any brick but the last. */
export async function withDestination<T>(
  subvolume: string,
  work: MoveWork,
  use: () => Promise<T>,
): Promise<T | null> {
  await using stamps = new AsyncDisposableStack();
  await Promise.all(work.bricksOf(subvolume).map(({ client }) => work.rootOf(client)));
  for (const brick of work.bricksOf(subvolume))
    if (!tryLockFile(stamps.use(await openStamp(brick, work)).fd)) return null;
  return await use();
}

/** A brick ignores the sync of a directory. XFS and ext4 write their journal in order, so a synced change makes all earlier ones durable. */
export async function syncBricks(bricks: readonly GraphBrick[], work: MoveWork): Promise<void> {
  const sync = async (brick: GraphBrick): Promise<void> => {
    await using stamp = await openStamp(brick, work);
    setAttribute(stamp.fd, attribute.moveSync, Buffer.from(`${process.hrtime.bigint()}`).toString('hex'));
    await stamp.sync();
  };
  await Promise.all(bricks.map(sync));
}
