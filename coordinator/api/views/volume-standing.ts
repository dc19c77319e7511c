// The state of a volume and of its expansion, PURE.
import type { DecisionKind } from '../../../shared/model/policy/decision.ts';
import { decisionWordOf } from '../../../shared/model/volume/volume-words.ts';
import type { ClusterVolume } from '../../core/cluster/cluster.ts';
import { isDiverted } from '../../core/growth/expansions.ts';
import { findingsByVolume } from '../../core/health/critical-volumes.ts';
import { conditionOf } from '../../core/health/volume-condition.ts';
import type { Current } from '../../loop/current.ts';
import { type Standing, standing, withFindings } from './standing.ts';

const conditionSeverities = { unknown: 'quiet', degraded: 'warning', offline: 'critical' } as const;

/** Whether clients can use the volume, whatever the findings say. */
export function availabilityOf(volume: ClusterVolume): Standing {
  const condition = conditionOf(volume);
  if (condition === null) return standing(volume.volume.status, 'quiet');
  const { kind, sentence: reason } = condition;
  return kind === 'healthy'
    ? standing('online', 'good')
    : standing(kind, conditionSeverities[kind], { reason });
}

export function volumeStanding({ findings, cluster }: Current, volume: ClusterVolume): Standing {
  return withFindings(availabilityOf(volume), findingsByVolume(findings, cluster).get(volume.volume.name));
}

/** Whether a finding says that the volume is full now, and no other subvolume takes its new files. */
export function isFull({ findings, cluster }: Current, { volume, subvolumes }: ClusterVolume): boolean {
  const own = findingsByVolume(findings, cluster).get(volume.name) ?? [];
  const hasRoom = subvolumes.length > 1 && subvolumes.some((each) => !isDiverted(volume, each));
  return !hasRoom && own.some(({ code }) => code === 'volume-full');
}

const decisionSeverities: Readonly<Record<DecisionKind, Standing['severity']>> = {
  'nothing-to-do': 'good',
  off: 'quiet',
  waiting: 'busy',
  blocked: 'warning',
  'no-room': 'critical',
  proposed: 'warning',
  growing: 'busy',
  changing: 'busy',
};

/** A volume that `isWell` is started, has current data, and has no critical finding. */
export function growthStanding(
  { kind, sentence: reason }: { readonly kind: DecisionKind; readonly sentence: string },
  isWell: boolean,
): Standing {
  const severity = kind === 'nothing-to-do' && !isWell ? 'quiet' : decisionSeverities[kind];
  return standing(decisionWordOf(kind, isWell), severity, { reason });
}
