// The changes of a server: its maintenance, and its removal from the pool.
import type { ServerView } from '../../../api/views/server-view.ts';
import { useMay } from '../../client/caller.ts';
import { questions } from '../../client/questions.ts';
import { retirePlanFor } from '../../client/repairs.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { useForm } from '../../client/use-form.ts';
import { Section } from '../elements/headings.tsx';
import { Reasons, Sentence } from '../elements/text.tsx';
import { Action } from '../forms/action.tsx';
import { FormFields, reasonField } from '../forms/form.tsx';
import { PlanPreview } from '../plans/plan-preview.tsx';
import { WorkList } from '../plans/work-list.tsx';

export function ServerChanges({ server: { name } }: { server: ServerView }) {
  const { value, version } = useAnswer(questions.maintenance());
  const maintenance = value?.maintenance ?? null;
  const open = useAnswer(questions.plans({ open: true })).value?.items ?? [];
  const retiring = open.filter(({ goal, purpose }) => goal === 'retire' && purpose.split(' ').includes(name));
  if (!useMay('operator')) return null;
  return (
    <>
      <Section title="Maintenance">
        {maintenance?.server === name && (
          <>
            <p class="sentence">{maintenance.sentence}</p>
            <Reasons of={maintenance.effects} />
          </>
        )}
        {maintenance !== null && maintenance.server !== name && (
          <Sentence
            text={`${maintenance.server} is in maintenance. That of ${name} can start when it has ended.`}
          />
        )}
        <div class="actions">
          {maintenance === null && <StartMaintenance name={name} />}
          {maintenance?.server === name && (
            <Action method="DELETE" path="/v1/maintenance" version={version}>
              End maintenance
            </Action>
          )}
        </div>
      </Section>
      {(maintenance?.server !== name || retiring.length > 0) && (
        <Section title="Remove from the pool">
          {retiring.length > 0 ? (
            <WorkList plans={retiring} />
          ) : (
            <PlanPreview choices={[retirePlanFor(name)]} />
          )}
        </Section>
      )}
    </>
  );
}

function StartMaintenance({ name }: { name: string }) {
  const form = useForm(`maintenance ${name}`, { reason: reasonField('Reason for the maintenance') });
  const body = { servers: [name], reason: form.values.reason.trim() || undefined };
  return (
    <FormFields form={form} layout="line">
      <Action path="/v1/maintenance" body={body} form={form}>
        Start maintenance
      </Action>
    </FormFields>
  );
}
