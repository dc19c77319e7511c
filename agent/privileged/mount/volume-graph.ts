// The graph of a client, whose parts can be mounted alone: a mount of the whole volume cannot tell where a file is.
import { MortarError } from '../../../shared/lib/errors.ts';
import { readTextFile } from '../../../shared/runtime/files.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { type ClientGraph, isGraphOf, parseGraph } from '../gluster/parse-client-graph.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import type { HostEdges } from '../host/host-edges.ts';

export interface VolumeGraph {
  readonly path: string;
  /** The names of the parts for each brick, in the order of the volume. On a distributed volume, both are the same. */
  readonly bricks: readonly { readonly client: string; readonly subvolume: string }[];
}

export interface WholeGraph extends ClientGraph {
  readonly path: string;
}

export interface MountEdges {
  readonly graph: WholeGraph;
  readonly runCommand: RunCommand;
  readonly mounting?: { readonly bricks: 'awaited'; readonly lifeMs: number };
  /** Replaces the real mounts. */
  rootOf?(part: string): Promise<string>;
}

/** Given to a mount as the path of a brick that it must not reach. */
export const absentBrick = '/.mortar-absent';

/** Throws MortarError('bad-output') unless the graph has exactly the bricks of `expected`, in the same sets. */
export async function readGraph(
  volume: string,
  { filesystem, storeDirectory }: Pick<HostEdges, 'filesystem' | 'storeDirectory'>,
  expected?: VolumeInfo,
): Promise<WholeGraph> {
  const path = `${storeDirectory}/vols/${volume}/trusted-${volume}.tcp-fuse.vol`;
  const graph = { path, ...parseGraph(await readTextFile(filesystem, path, { maxBytes: 8 * 1024 * 1024 })) };
  if (expected !== undefined && !isGraphOf(graph, expected))
    throw new MortarError('bad-output', `${path} does not have the bricks of ${volume}`);
  return graph;
}

export function partsAt<Parts>(
  { path, bricks }: { path: string; bricks: readonly Parts[] },
  position: number,
): Parts {
  const parts = bricks[position];
  if (parts === undefined) throw new MortarError('bad-output', `${path} lacks brick ${position + 1}`);
  return parts;
}
