// The deleted volumes whose bricks still take space. Empty if there are none.
import { useMay } from '../../client/caller.ts';
import { questions } from '../../client/questions.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Section } from '../elements/headings.tsx';
import { Moment } from '../elements/quantities.tsx';
import { Reasons } from '../elements/text.tsx';
import { PlanPreview } from '../plans/plan-preview.tsx';

export function DeletedVolumes() {
  const volumes = useAnswer(questions.deletedVolumes()).value?.items ?? [];
  const isAdmin = useMay('admin');
  if (volumes.length === 0) return null;
  return (
    <Section title="Deleted volumes">
      {volumes.map(({ name, id, deletedAt, bricks }) => (
        <div key={id}>
          <p>
            <b>{name}</b>, deleted <Moment at={deletedAt} />. Its files are still in:
          </p>
          <Reasons of={bricks.map(({ server, path }) => `${server}:${path}`)} />
          {isAdmin && (
            <div class="actions">
              <PlanPreview
                choices={[
                  {
                    label: 'Preview purge',
                    path: `/v1/deleted-volumes/${encodeURIComponent(name)}/plans`,
                    wanted: { goal: 'purge-volume', id },
                  },
                ]}
              />
            </div>
          )}
        </div>
      ))}
    </Section>
  );
}
