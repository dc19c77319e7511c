// Reads the state of the cluster from Gluster, from a client of each volume, and from Mortar. Repeats this until they agree, for as long as
// reports and clients may take to follow a change.
import { setTimeout as sleep } from 'node:timers/promises';
import type { SubvolumeView, VolumeView } from '../../../../coordinator/api/views/volume-view.ts';
import type { ListedFinding } from '../../../../shared/model/findings/finding.ts';
import type { MortarLab } from '../../mortar.ts';
import type { Server } from '../servers/server.ts';
import { lookAtMount } from './client.ts';
import { type Cluster, soundMemberOf, specOf } from './cluster-model.ts';
import { compareViews, type KnownVolume, type MortarVolume, type Views } from './compare-views.ts';
import type { Pool } from './pool.ts';

/** A server reports at least every 30 s, and a client tries to reconnect to a lost brick every 3 s. */
const settleMs = 75_000;
/** Each look writes and reads files in every volume. */
const betweenLooksMs = 1_500;

/**
 * Returns the differences that remain after that time and are not `known` yet, or an empty list as soon as there are none. `onWait`
 * receives the current differences.
 */
export async function settle(
  { mortar, client }: Pick<Pool, 'mortar' | 'client'>,
  cluster: Cluster,
  known: readonly string[],
  onWait: (difference: string) => void,
): Promise<string[]> {
  const deadline = performance.now() + settleMs;
  const kinds = new Set(known.map(kindOf));
  for (let last = ''; ; ) {
    const found = compareViews(await look(mortar, client, cluster));
    const differences = found.filter((difference) => !kinds.has(kindOf(difference)));
    const [first] = differences;
    if (first === undefined || performance.now() > deadline) return differences;
    if (first !== last) onWait(first);
    last = first;
    await sleep(betweenLooksMs);
  }
}

/** Returns the same text for two differences that only differ in their numbers. */
function kindOf(difference: string): string {
  return difference.replaceAll(/\d+/g, '0');
}

async function look(mortar: MortarLab, client: Server, cluster: Cluster): Promise<Views> {
  const gluster = readVolumes(await mortar.lab.server(soundMemberOf(cluster)).sh('gluster volume info'));
  const clients = await Promise.all(gluster.map(({ name }) => lookAtMount(client, name)));
  const { items } = await mortar.get<{ items: { name: string }[] }>('/v1/volumes');
  const volumes = await Promise.all(items.map(({ name }) => mortar.get<VolumeView>(`/v1/volumes/${name}`)));
  const { items: findings } = await mortar.get<{ items: ListedFinding[] }>('/v1/findings?limit=500');
  return { cluster, gluster, clients, mortar: volumes.map(viewOf), findings };
}

/** Parses `gluster volume info`. */
export function readVolumes(text: string): KnownVolume[] {
  return text
    .split(/^Volume Name: /m)
    .slice(1)
    .map((section) => ({
      name: section.slice(0, section.indexOf('\n')).trim(),
      bricks: [...section.matchAll(/^Brick\d+: (.+?)(?: \(arbiter\))?$/gm)].map(([, brick = '']) => brick),
    }));
}

function viewOf({ name, subvolumes, space }: VolumeView): MortarVolume {
  const inOrder = [...subvolumes].sort((a: SubvolumeView, b: SubvolumeView) => a.index - b.index);
  return {
    name,
    bricks: inOrder.flatMap(({ bricks }) => bricks.map(specOf)),
    space,
    bricksFreeBytes: subvolumes.some(({ freeBytes }) => freeBytes === null)
      ? null
      : subvolumes.reduce((sum, { freeBytes }) => sum + (freeBytes ?? 0), 0),
  };
}
