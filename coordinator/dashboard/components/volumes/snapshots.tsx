// The snapshots of a volume. Each opens to show how its files are read.
import { counted } from '../../../../shared/lib/counted.ts';
import { describeSchedule } from '../../../../shared/model/volume/volume-words.ts';
import type { SnapshotView } from '../../../api/views/snapshots-view.ts';
import { questions } from '../../client/questions.ts';
import { planFor } from '../../client/repairs.ts';
import { linkTo } from '../../client/route.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Answered } from '../elements/answered.tsx';
import { Badge } from '../elements/badge.tsx';
import { Section } from '../elements/headings.tsx';
import { Moment } from '../elements/quantities.tsx';
import { Path, Remark } from '../elements/text.tsx';
import { PlanPreview } from '../plans/plan-preview.tsx';

export function Snapshots({ volume }: { volume: string }) {
  return (
    <Section title="Snapshots">
      <Answered to={useAnswer(questions.snapshots(volume))}>
        {({ schedule, obstacle, snapshots }) => (
          <>
            <p class="facts">
              <span>{snapshots === null ? 'snapshots unknown' : counted(snapshots.length, 'snapshot')}</span>
              <a href={linkTo('policy', volume)}>schedule: {describeSchedule(schedule)}</a>
            </p>
            {obstacle === null ? (
              <PlanPreview choices={[planFor(volume, 'Preview snapshot', { goal: 'create-snapshot' })]} />
            ) : (
              <Remark text={`Cannot create a snapshot: ${obstacle}`} />
            )}
            <div>
              {snapshots?.map((snapshot) => (
                <Snapshot key={snapshot.id} snapshot={snapshot} />
              ))}
            </div>
          </>
        )}
      </Answered>
    </Section>
  );
}

function Snapshot({ snapshot }: { snapshot: SnapshotView }) {
  const { volume, name, createdAt, isScheduled, isActive, reading } = snapshot;
  return (
    <details class="snapshot">
      <summary>
        <Moment at={createdAt} /> <b>{name}</b> {!isScheduled && <Badge tone="quiet">manual</Badge>}{' '}
        {isActive && <Badge tone="busy">active</Badge>}
      </summary>
      <p>To read its files, as root on {reading.server}:</p>
      <pre>{reading.open.join('\n')}</pre>
      <p>
        Copy what you need from <Path of={reading.directory} /> to a mount of {volume}, never to a brick.
        Then:
      </p>
      <pre>{reading.close.join('\n')}</pre>
      <PlanPreview
        choices={[planFor(volume, 'Preview deletion', { goal: 'delete-snapshot', snapshot: name })]}
      />
    </details>
  );
}
