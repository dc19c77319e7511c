// Whether the self-heal daemons of a volume work. Without them, a brick that has missed changes stays incomplete.
import type { Volume } from '../../../shared/model/volume.ts';
import { isSameValue } from '../../../shared/model/volume-options.ts';
import type { ClusterBrick } from '../cluster/cluster.ts';
import { listNames } from '../cluster/wording.ts';

export function isHealingOff({ kind, options }: Volume): boolean {
  const option = `cluster.${kind === 'disperse' ? 'disperse-' : ''}self-heal-daemon`;
  return isSameValue(option, options[option] ?? 'on', 'off');
}

/** A brick that is down has nothing to heal from, and its start also starts the daemon. */
export function lacksHealDaemon({ isUp, seen }: ClusterBrick): boolean {
  return isUp === true && seen?.isHealDaemonDown === true;
}

export function describeDaemonsDown({ name }: Volume, bricks: readonly ClusterBrick[]): string {
  const servers = new Set(bricks.flatMap(({ server }) => server ?? []));
  return `the self-heal daemon of ${name} is down on ${listNames([...servers])}`;
}

export function whyHealingOff(volume: Volume): string | null {
  const { name } = volume;
  return isHealingOff(volume)
    ? `self-heal is turned off for ${name}, so the new brick would stay empty. To turn it on: gluster volume heal ${name} enable`
    : null;
}

/** Why a new brick would not be healed from `sources`, in one sentence; null if it would. */
export function whyNotHealed(volume: Volume, sources: readonly ClusterBrick[]): string | null {
  const { name } = volume;
  const off = whyHealingOff(volume);
  if (off !== null) return off;
  const without = sources.filter(lacksHealDaemon);
  if (without.length === 0) return null;
  return `${describeDaemonsDown(volume, without)}, so the new brick could stay empty. To start it: gluster volume start ${name} force`;
}
