// What takes the space of a volume and of its disks.
import type { UsageView } from '../../../api/views/usage-view.ts';
import { describeScan, usageFacts, usageTables } from '../../../columns/usage.ts';
import { coordinatorNow, useNow } from '../../client/now.ts';
import { questions } from '../../client/questions.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Answered } from '../elements/answered.tsx';
import { Section } from '../elements/headings.tsx';
import { Table } from '../elements/table.tsx';
import { Remark } from '../elements/text.tsx';

const layout = { atOnce: 8, onPhone: ['size', 'used', 'this-volume'] };

export function Usage({ volume }: { volume: string }) {
  return (
    <Section title="What takes the space">
      <Answered to={useAnswer(questions.usage(volume))}>
        {(usage) => (
          <>
            <Remark text={describeScan(usage)} />
            {usage.scannedAt !== null && <Scanned usage={usage} />}
          </>
        )}
      </Answered>
    </Section>
  );
}

function Scanned({ usage }: { usage: UsageView }) {
  useNow();
  return (
    <>
      <p class="facts">
        {usageFacts(usage, coordinatorNow()).map(([title, text]) => (
          <span key={title}>
            {title}: {text}
          </span>
        ))}
      </p>
      {usageTables(usage, (caption, fields, items) => (
        <Table key={caption} {...{ ...layout, caption, fields, items }} />
      ))}
    </>
  );
}
