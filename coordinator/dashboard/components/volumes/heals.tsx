// The pending heals of a volume, with the repairs for those that waiting does not end. A volume without any has no such section.
import { backlogFields, healFields } from '../../../columns/volumes.ts';
import { questions } from '../../client/questions.ts';
import { repairPlanFor } from '../../client/repairs.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Badge } from '../elements/badge.tsx';
import { Section } from '../elements/headings.tsx';
import { Table } from '../elements/table.tsx';
import { PlanPreview } from '../plans/plan-preview.tsx';

const shownAtOnce = 10;

export function Heals({ volume }: { volume: string }) {
  const heals = useAnswer(questions.heals(volume)).value?.items[0];
  if (heals === undefined) return null;
  const { bricks, entries, isComplete, splitBrainCount, stuckCount } = heals;
  return (
    <Section title="Pending heals" aside={splitBrainCount > 0 && <Badge tone="critical">split-brain</Badge>}>
      <Table
        caption="Pending heals by brick"
        items={bricks}
        atOnce={shownAtOnce}
        fields={backlogFields}
        onPhone={['pending', 'trend']}
      />
      <Table
        caption="Oldest entries"
        items={entries}
        atOnce={shownAtOnce}
        nothing="No paths yet."
        fields={healFields}
        looks={{ waiting: { title: 'First seen' } }}
        onPhone={['waiting', 'reason']}
      />
      {!isComplete && entries.length > 0 && <p class="fine">Not all entries are listed.</p>}
      <PlanPreview
        choices={[
          ...(splitBrainCount > 0 ? [repairPlanFor('split-brain', volume, 'Compare copies …')] : []),
          ...(stuckCount > 0 ? [repairPlanFor('heals-stuck', volume, 'Clear entries …')] : []),
        ]}
      />
    </Section>
  );
}
