// Whether the self-heal daemons of a volume work. Without them, a brick that has missed changes stays incomplete.

import { memoize } from '../../../shared/lib/memoize.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { isSameValue } from '../../../shared/model/volume/volume-options.ts';
import type { ClusterBrick, ClusterServer, ClusterVolume } from '../cluster/cluster.ts';
import { bricksOf } from '../cluster/cluster.ts';
import { listNames } from '../cluster/wording.ts';

export function healOption({ kind }: Volume): string {
  return `cluster.${kind === 'disperse' ? 'disperse-' : ''}self-heal-daemon`;
}

export function isHealingOff(volume: Volume): boolean {
  const option = healOption(volume);
  return isSameValue(option, volume.options[option] ?? 'on', 'off');
}

export function needsHealDaemon(volume: Volume): boolean {
  return volume.status === 'started' && volume.kind !== 'distribute' && !isHealingOff(volume);
}

/** A brick that is down has nothing to heal from, and its start also starts the daemon. */
export function lacksHealDaemon({ isUp, seen }: Pick<ClusterBrick, 'isUp' | 'seen'>): boolean {
  return isUp === true && seen?.isHealDaemonDown === true;
}

export function bricksWithoutDaemon(volume: ClusterVolume): ClusterBrick[] {
  return bricksOf(volume).filter(lacksHealDaemon);
}

export function describeDaemonsDown({ name }: Volume, bricks: readonly ClusterBrick[]): string {
  const servers = new Set(bricks.flatMap(({ server }) => server ?? []));
  return `the self-heal daemon of ${name} is down on ${listNames([...servers])}`;
}

/** More steps would make a plan unreadable. The rest follows when these are repaired. */
const mostPerRepair = 50;

/**
 * The volumes, by name, whose daemon is down on the servers of `bricks`. One process heals all volumes of a server, but after its crash it
 * must be started for each of them.
 */
export function volumesWithoutDaemon(bricks: readonly ClusterBrick[]): string[] {
  const names = bricks.flatMap(({ server }) => (server === null ? [] : withoutDaemonOn(server)));
  return [...new Set(names)].sort().slice(0, mostPerRepair);
}

const withoutDaemonOn = memoize(({ bricks, gluster }: ClusterServer): readonly string[] => {
  const lacking = bricks.filter((seen) => lacksHealDaemon({ isUp: seen.isUp, seen }));
  const ids = new Set(lacking.map(({ volumeId }) => volumeId));
  const volumes = (gluster?.volumes ?? []).filter((volume) => ids.has(volume.id) && needsHealDaemon(volume));
  return volumes
    .map(({ name }) => name)
    .sort()
    .slice(0, mostPerRepair);
});

export function whyHealingOff(volume: Volume): string | null {
  const { name } = volume;
  return isHealingOff(volume)
    ? `self-heal is turned off for ${name}, so the new brick would stay empty. To turn it on: gluster volume heal ${name} enable`
    : null;
}

/** Why a new brick would not be healed from `sources`, in one sentence; null if it would. */
export function whyNotHealed(volume: Volume, sources: readonly ClusterBrick[]): string | null {
  const off = whyHealingOff(volume);
  if (off !== null) return off;
  const without = sources.filter(lacksHealDaemon);
  if (without.length === 0) return null;
  return `${describeDaemonsDown(volume, without)}, so the new brick could stay empty. To start it: mortar repair heal-daemon-down ${volume.name}`;
}
