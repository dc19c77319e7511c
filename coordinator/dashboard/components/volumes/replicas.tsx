// The geo-replication sessions of a volume: state, delay, the last comparison, and the findings with their remedies.
import { describeCheck } from '../../../../shared/model/report/replica-words.ts';
import type { ReplicaView } from '../../../api/views/session-view.ts';
import { State } from '../elements/badge.tsx';
import { Section } from '../elements/headings.tsx';
import { Since } from '../elements/quantities.tsx';
import { FindingCard } from '../findings/finding-card.tsx';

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
  const { target, standing, isFirstCopy, behindSince, check, findings } = replica;
  return (
    <>
      <p class="facts">
        <State of={standing} />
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
