// Compares a declared mount with the machine and decides whether it may be changed. PURE. Other mounts, units and fstab lines in its place
// are not touched, and reported as the reason. If the same volume was mounted there by hand, the declaration is fulfilled.

import type { Mount } from '../../../../shared/lib/parse-mountinfo.ts';
import type { BundleMount } from '../../../../shared/model/configuration/bundle.ts';
import type { MountState } from '../../../../shared/model/configuration/configuration-state.ts';
import {
  flagsOf,
  isGlusterMount,
  isWholeVolume,
  mountFlags,
  volumeOfSource,
} from '../../host/gluster-source.ts';
import type { UnitState } from '../../host/systemctl.ts';
import { describeDifference } from '../describe-difference.ts';
import type { FoundUnit } from './find-units.ts';
import { renderMountUnit } from './mount-unit-text.ts';

export interface MountFacts {
  readonly unit: FoundUnit;
  /** The filesystem mounted there; null if none. */
  readonly mounted: Mount | null;
  /** systemd's state of Mortar's unit while nothing is mounted; null if unknown. */
  readonly unitState: UnitState | null;
  /** The problem with the mount point itself, in one sentence. */
  readonly placeProblem: string | null;
}

export interface Judgement {
  readonly state: MountState;
  readonly reason: string | null;
  /** The difference between actual and wanted state that Mortar may change; empty if nothing has to be written. */
  readonly difference: readonly string[];
}

export function judgeMount(mount: BundleMount, facts: MountFacts): Judgement {
  const { at, volume, waits } = mount;
  const { unit, mounted } = facts;
  const refusal = whyRefused(mount, facts);
  if (refusal !== null) return { state: 'refused', reason: refusal, difference: [] };
  const isOther = mounted !== null && volumeOfSource(mounted.source) !== volume;
  // Without servers no unit can be written, so the volume that was declared before stays mounted.
  const keepsOther = mount.servers.length === 0 && isOther;
  if (waits !== null && (unit.kind !== 'own' || keepsOther))
    return { state: 'waiting', reason: waits, difference: [] };
  const difference = [
    ...(mount.servers.length === 0 ? [] : differenceOf(unit, renderMountUnit(mount))),
    ...(isOther ? [`- ${volume} on ${at}`, `+ ${mounted.source} on ${at}`] : []),
  ];
  const { state, reason } = judgeRunning(mount, facts);
  const isStopped = state === 'stopped' && difference.length === 0;
  return {
    state,
    // A restart brings the new options only after the unit is written.
    reason: state === 'mounted' && difference.length > 0 ? null : reason,
    difference: isStopped ? [`- ${volume} on ${at}`, `+ nothing on ${at}`] : difference,
  };
}

function whyRefused({ at, volume, waits }: BundleMount, facts: MountFacts): string | null {
  const { unit, mounted, placeProblem } = facts;
  if (unit.kind === 'foreign') return `there is a unit ${unit.path}, which is not Mortar’s`;
  if (placeProblem !== null && !(unit.kind === 'none' && waits !== null)) return placeProblem;
  if (mounted === null) return null;
  if (!isGlusterMount(mounted)) return `${mounted.source} (${mounted.type}) is mounted on ${at}`;
  if (!isWholeVolume(mounted)) return `only a directory of a volume is mounted on ${at}, and not by Mortar`;
  const there = volumeOfSource(mounted.source);
  const isOwn = unit.kind === 'own' && unit.volume === there;
  return there === volume || isOwn ? null : `${mounted.source} is mounted on ${at}, and not by Mortar`;
}

function differenceOf(unit: FoundUnit, wanted: string): string[] {
  if (unit.kind !== 'own') return describeDifference(wanted, '');
  if (unit.text !== wanted) return describeDifference(wanted, unit.text);
  return unit.isEnabled ? [] : [`- ${unit.name} is enabled`, `+ ${unit.name} is not enabled`];
}

function judgeRunning(
  { at, volume, options, waits }: BundleMount,
  { mounted, unit, unitState }: MountFacts,
): Pick<Judgement, 'state' | 'reason'> {
  if (mounted !== null) return { state: 'mounted', reason: whyOptionsDiffer(options, mounted) };
  if (waits !== null) return { state: 'waiting', reason: waits };
  if (unit.kind !== 'own' || unitState === null) return { state: 'starting', reason: null };
  const { active, hasJob, result } = unitState;
  if (hasJob || active === 'activating' || active === 'deactivating' || active === 'active')
    return { state: 'starting', reason: null };
  if (active === 'failed') {
    const log = `/var/log/glusterfs/${at.slice(1).replaceAll('/', '-')}.log`;
    return { state: 'failing', reason: `mounting ${volume} failed with ${result}; see ${log}` };
  }
  return { state: 'stopped', reason: `${at} was unmounted manually` };
}

/** Other flags than `ro` may come without being asked for, as in containers. */
function whyOptionsDiffer(declared: readonly string[], mounted: Mount): string | null {
  const flags = flagsOf(mounted);
  const missing = mountFlags.filter((flag) => declared.includes(flag) && !flags.includes(flag));
  if (missing.length > 0) return `it is mounted without ${missing.join(', ')}`;
  return flags.includes('ro') && !declared.includes('ro') ? 'it is mounted read-only' : null;
}
