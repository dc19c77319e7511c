// What takes the space of a volume and of its disks.
import {
  amountTitles,
  describeAge,
  describeAmount,
  describeUnscanned,
  describeWasteAmount,
  trashTitle,
  wasteTitle,
} from '../../../../shared/model/volume/usage-words.ts';
import type { UsageView } from '../../../api/views/usage-view.ts';
import type { Field } from '../../../columns/field.ts';
import {
  directoryFields,
  diskUsageFields,
  fileFields,
  leftoverFields,
  leftoversOn,
} from '../../../columns/load.ts';
import { questions } from '../../client/questions.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Answered } from '../elements/answered.tsx';
import { Section } from '../elements/headings.tsx';
import { Ago } from '../elements/quantities.tsx';
import { Table } from '../elements/table.tsx';
import { Remark } from '../elements/text.tsx';

const shownAtOnce = 8;

export function Usage({ volume }: { volume: string }) {
  return (
    <Section title="What takes the space">
      <Answered to={useAnswer(questions.usage(volume))}>
        {(usage) => (
          <>
            <Remark text={describeUnscanned(usage.unscanned, volume)} />
            {usage.scannedAt !== null && <Scanned usage={usage} />}
          </>
        )}
      </Answered>
    </Section>
  );
}

function Scanned({ usage }: { usage: UsageView }) {
  return (
    <>
      <p class="facts">
        <span>
          Scanned <Ago at={usage.scannedAt} />
        </span>
        {amountTitles.map(([key, title]) => (
          <span key={key}>
            {title}: {describeAmount(usage[key])}
          </span>
        ))}
        {usage.waste && (
          <span>
            {wasteTitle}: {describeWasteAmount(usage.waste)}, counted <Ago at={usage.waste.countedAt} />
          </span>
        )}
        {usage.trash && (
          <span>
            {trashTitle}: {describeAmount(usage.trash)}
          </span>
        )}
      </p>
      <Rows caption="Largest directories" fields={directoryFields} items={usage.directories} />
      <Rows caption="Largest files" fields={fileFields} items={usage.largestFiles} />
      <Rows caption="Used space of each disk" fields={diskUsageFields} items={usage.disks} />
      <Rows caption="Leftovers" fields={leftoverFields} items={leftoversOn(usage.disks)} />
      <Remark text={describeAge(usage.volume)} />
    </>
  );
}

function Rows<T>(table: { caption: string; fields: readonly Field<T>[]; items: readonly T[] }) {
  if (table.items.length === 0) return null;
  const keyOf = (item: T) => String(table.fields[0]?.value(item));
  return <Table {...table} atOnce={shownAtOnce} keyOf={keyOf} onPhone={['size', 'used', 'this-volume']} />;
}
