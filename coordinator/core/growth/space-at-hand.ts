// The space that a volume can get without new disks, but only with an approval. It is named first, and no expansion waits for it.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { arePlain, describeLayer, type Layer } from '../../../shared/model/report/layer.ts';
import { describeAmount } from '../../../shared/model/volume/usage-words.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import { neighboursWithTrash, trashOf } from '../cluster/space/waste.ts';
import type { State } from '../cluster/state.ts';
import { listed } from '../cluster/wording.ts';
import { growthOfLayers } from './grow-in-place.ts';

export interface AtHand {
  readonly code: 'trash-kept' | 'space-unallocated';
  /** Set if there is no repair. */
  readonly as?: 'by-hand';
  /** A clause. */
  readonly words: string;
}

const mostNamed = 6;

/** What the volume itself has. */
export function spaceAtHand(state: State, whole: ClusterVolume): AtHand[] {
  return [...inTrash(whole), ...inLayers(state, whole)];
}

/** One clause for all sources, with their commands; null without any. The trash of other volumes on the same disks is one too. */
export function adviseSpaceAtHand(state: State, whole: ClusterVolume): string | null {
  const sources = [
    ...spaceAtHand(state, whole).map(
      ({ code, words, as }) => `${words} (mortar ${as ? 'findings' : 'repair'} ${code} ${whole.volume.name})`,
    ),
    ...neighboursWithTrash(whole).map(
      (name) => `the trash of ${name} is on the same disks (mortar repair trash-kept ${name})`,
    ),
  ];
  return sources.length === 0 ? null : `space is at hand without new disks: ${sources.join('; ')}`;
}

function inTrash(whole: ClusterVolume): AtHand[] {
  const { inodes, bytes } = trashOf(whole);
  const words = `the trash of ${whole.volume.name} holds ${describeAmount({ count: inodes, bytes })}`;
  return inodes === 0 ? [] : [{ code: 'trash-kept', words }];
}

function inLayers(state: State, whole: ClusterVolume): AtHand[] {
  const growth = growthOfLayers(state, whole);
  const stacks =
    growth?.filesystems.map(({ layers, step }) => ({ layers, server: step.server })) ?? belowPooled(whole);
  const names = [
    ...new Set(
      stacks.flatMap(({ layers, server }) => layers.map((layer) => `${describeLayer(layer)} on ${server}`)),
    ),
  ];
  if (names.length === 0) return [];
  const shown =
    names.length > mostNamed ? [...names.slice(0, mostNamed), `${names.length - mostNamed} more`] : names;
  const gain = growth === null ? 'space' : formatBytes(growth.gainBytes);
  const words = `${whole.volume.name} can gain ${gain} by enlarging ${listed(shown)}`;
  const isPlain = growth !== null && stacks.every(({ layers }) => arePlain(layers));
  return [{ code: 'space-unallocated', words, ...(!isPlain && { as: 'by-hand' }) }];
}

/** What btrfs or ZFS gains depends on its redundancy and its other devices, so it is unknown. */
function belowPooled({ subvolumes }: ClusterVolume): { layers: Layer[]; server: string }[] {
  return subvolumes
    .filter(({ bricks }) => bricks.every(({ brick, seen }) => brick.isArbiter || seen?.layers))
    .flatMap(({ bricks }) => bricks)
    .flatMap(({ server, filesystem, seen }) =>
      server && seen?.layers && (filesystem?.type === 'btrfs' || filesystem?.type === 'zfs')
        ? { layers: seen.layers, server: server.name }
        : [],
    );
}
