// Describes the geo-replication sessions of a volume.
import { describeCheck, replicaWords } from '../../../shared/model/replica-words.ts';
import type { VolumeView } from '../../api/views/volume-view.ts';
import { printable } from '../table.ts';
import { moment } from '../wording.ts';
import { renderRemedy } from './health.ts';

type Replica = VolumeView['replicas'][number];

/** Returns a line with the state, the delay, and the last comparison of some files. The findings follow with their remedies. */
export function renderReplica({ target, state, isFirstCopy, behindSince, check, findings }: Replica): string {
  const delay = isFirstCopy ? 'the first copy is not finished' : describeDelay(behindSince);
  const line = [`geo-replication to ${target}: ${replicaWords[state]}`, delay, describeCheck(check)];
  const problems = (findings ?? []).map(
    ({ sentence, since, remedy }) =>
      `  since ${moment(since)}: ${printable(sentence)}\n${renderRemedy(remedy)}`,
  );
  return `${printable(line.join(', '))}\n${problems.join('')}`;
}

function describeDelay(behindSince: number | null): string {
  return behindSince === null ? 'up to date' : `changes since ${moment(behindSince)} are not copied yet`;
}
