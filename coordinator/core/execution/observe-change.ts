// What the reports show of a change to a volume's bricks. Gluster's "success" is not enough: a commit that failed on one server leaves the
// pool diverged without a rollback, and the volume must not be changed further in that state. So all relevant servers must show the change
// and the same configuration.

import { counted } from '../../../shared/lib/counted.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { whyHalfAdded } from '../cluster/unread.ts';
import { freshReportsOf, type VolumeReport } from '../cluster/volume-reports.ts';
import { listNames } from '../cluster/wording.ts';
import { offlineMembers, type PoolMember, poolOf } from '../pool/pool.ts';
import {
  failed,
  partial,
  type StepObservation,
  unknown,
  type VolumeStep,
  volumeOfStep,
} from './step-rule.ts';

interface VolumeChange {
  /** The object of the change, as used in a sentence: `the new bricks`. */
  readonly what: string;
  isIn(volume: Volume): boolean;
  /** What follows if no server shows the change. By default it is absent. */
  lookBefore?(volume: ClusterVolume, reports: readonly VolumeReport[]): StepObservation;
  /** The members of the pool that must show the change. By default all of them. */
  awaited?(volume: ClusterVolume): readonly PoolMember[];
}

/** Calls `judge` with what the online servers report about the step's volume, if any of them knows it. */
export function observeVolume(
  step: VolumeStep,
  cluster: Cluster,
  judge: (volume: ClusterVolume, reports: readonly VolumeReport[]) => StepObservation,
): StepObservation {
  const volume = volumeOfStep(step, cluster);
  const reports = volume === undefined ? [] : freshReportsOf(cluster.servers, volume.volume);
  if (volume === undefined || reports.length === 0) return unknown(`no online server knows ${step.volume}`);
  return judge(volume, reports);
}

export function observeChange(step: VolumeStep, cluster: Cluster, change: VolumeChange): StepObservation {
  const halfAdded = whyHalfAdded(cluster.servers, step.volumeId);
  if (halfAdded !== null) return unknown(halfAdded);
  return observeVolume(step, cluster, (volume, reports) => {
    const without = reports.filter((report) => !change.isIn(report.volume));
    if (without.length === reports.length) return change.lookBefore?.(volume, reports) ?? { kind: 'absent' };
    if (without.length > 0)
      return partial(
        `${listServers(without)} ${without.length === 1 ? 'does' : 'do'} not show ${change.what} of ${step.volume}`,
      );
    // Otherwise a commit that failed on an offline server would be detected too late.
    const silent = offlineMembers(change.awaited?.(volume) ?? poolOf(cluster, volume));
    if (silent.length > 0)
      return unknown(`no recent data from ${listNames(silent)}, which must show ${change.what}, too`);
    return observeAgreement(step, volume);
  });
}

/** A change that all servers show is complete if they also have the same configuration. */
export function observeAgreement(step: VolumeStep, { isConsistent }: ClusterVolume): StepObservation {
  if (isConsistent === true) return { kind: 'shown', note: null };
  return isConsistent === null
    ? unknown(`the configuration of ${step.volume} could not be compared on all servers`)
    : {
        kind: 'partial',
        sentence: `the servers have different configurations of ${step.volume}`,
        mayPass: true,
      };
}

export function listServers(reports: readonly VolumeReport[]): string {
  return listNames(reports.map(({ server }) => server));
}

export const byOthers = 'it was changed by another operator or program';

/** What `volume` shows of a change that it lacks, and that was planned for `brickCount` bricks. */
export function observeAbsent({ volume }: ClusterVolume, brickCount: number): StepObservation {
  if (volume.bricks.length === brickCount) return { kind: 'absent' };
  const has = `${volume.name} has ${counted(volume.bricks.length, 'brick')}`;
  return failed(`${has}, and the plan was written for ${brickCount}: ${byOthers}`);
}
