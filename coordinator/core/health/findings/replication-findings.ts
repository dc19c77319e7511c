// Findings about geo-replication: sessions that do not work, changes that are not copied in time, and copies that differ.
import { formatDuration } from '../../../../shared/lib/duration.ts';
import type { Finding, FindingCode } from '../../../../shared/model/findings/finding.ts';
import { parseTarget } from '../../../../shared/model/report/replication.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import { mountOptions } from '../../clients/mount-options.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import {
  type ReplicaState,
  replicaSubject,
  sessionsOf,
  shortDelayMs,
  type VolumeReplica,
} from '../../cluster/volume-sessions.ts';
import { listed } from '../../cluster/wording.ts';
import { makeFinding } from '../make-finding.ts';

const brokenStates: Readonly<Partial<Record<ReplicaState, { as?: string; is: string }>>> = {
  faulty: { is: 'does not work' },
  starting: { is: 'is not copying yet' },
  stopped: { as: 'stopped', is: 'is stopped' },
  paused: { as: 'paused', is: 'is paused' },
  missing: { as: 'missing', is: 'is not set up' },
};

export function replicationFindings({ volumes, now }: Cluster): Finding[] {
  return volumes.flatMap((volume) => {
    if (volume.volume.status !== 'started') return [];
    return sessionsOf(volume).flatMap((replica) => findingsAbout(volume.volume, replica, now));
  });
}

function findingsAbout(primary: Volume, replica: VolumeReplica, now: number): Finding[] {
  const volume = primary.name;
  const { target, state, servers, behindSince, check } = replica;
  const what = `the geo-replication of ${volume} to ${target}`;
  const other = parseTarget(target);
  const source = other === null ? undefined : `${other.host}:/${other.volume}`;
  const OPTIONS = mountOptions([], primary, source ?? '');
  const details = { VOLUME: volume, TARGET: target, SERVER: servers[0], SOURCE: source, OPTIONS };
  const findings: Finding[] = [];
  const add = (code: FindingCode, sentence: string, as?: string) =>
    findings.push(makeFinding(code, replicaSubject(volume, target), sentence, { ...details, as }));
  const broken = brokenStates[state];
  if (broken !== undefined)
    add('replication-broken', `${what} ${broken.is} on ${listed(servers)}`, broken.as);
  const lateMs = now - (behindSince ?? now);
  if (lateMs >= shortDelayMs) add('replication-behind', `${what} is ${formatDuration(lateMs)} behind`);
  const { differing = [], problem = null } = check ?? {};
  if (differing.length > 0) add('replica-differs', `${listed(differing)} of ${volume} differ in ${target}`);
  if (problem !== null) add('replica-unchecked', `${volume} cannot be compared with ${target}: ${problem}`);
  return findings;
}
