// The geo-replication sessions of a volume: state, delay, the last comparison, and the findings with their remedies.
import { describeCheck, replicaWords } from '../../../../shared/model/report/replica-words.ts';
import type { ReplicaView } from '../../../api/views/session-view.ts';
import { Badge } from '../elements/badge.tsx';
import { Section } from '../elements/headings.tsx';
import { Since } from '../elements/quantities.tsx';
import { FindingCard } from '../findings/finding-card.tsx';

const tones = {
  active: 'good',
  unknown: 'quiet',
  starting: 'busy',
  paused: 'warning',
  stopped: 'warning',
  faulty: 'warning',
  missing: 'warning',
} as const;

export function Replicas({ replicas }: { replicas: readonly ReplicaView[] }) {
  if (replicas.length === 0) return null;
  return (
    <Section title="Geo-replication">
      {replicas.map((replica) => (
        <Replica key={replica.target} replica={replica} />
      ))}
    </Section>
  );
}

function Replica({ replica }: { replica: ReplicaView }) {
  const { target, state, isFirstCopy, behindSince, check, findings } = replica;
  return (
    <>
      <p class="facts">
        <Badge tone={tones[state]}>{replicaWords[state]}</Badge>
        <span>to {target}</span>
        {isFirstCopy && <span>the first copy is not finished</span>}
        {!isFirstCopy && behindSince === null && <span>up to date</span>}
        {behindSince !== null && (
          <span>
            changes not copied <Since at={behindSince} />
          </span>
        )}
        <span>{describeCheck(check)}</span>
      </p>
      {findings.map((finding) => (
        <FindingCard key={finding.code} finding={finding} isBrief />
      ))}
    </>
  );
}
