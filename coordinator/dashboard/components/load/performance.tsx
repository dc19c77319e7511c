// The load of the disks and processes of a volume or a host.
import { describeGaps } from '../../../../shared/model/report/load-words.ts';
import { diskLoadFields, processLoadFields } from '../../../columns/load.ts';
import { type Filters, questions } from '../../client/questions.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Answered, Nothing } from '../elements/answered.tsx';
import { Section } from '../elements/headings.tsx';
import { Table } from '../elements/table.tsx';
import { LoadCharts } from './load-charts.tsx';

const shownAtOnce = 6;

/** `nothing` is shown instead of the section if there is no data. */
export function Performance({ of, nothing }: { of: Filters; nothing?: string }) {
  return (
    <Answered to={useAnswer(questions.iostat(of))}>
      {(view) => {
        const isMeasured = view.disks.length + view.processes.length > 0;
        if (!isMeasured && view.unmeasured.length === 0) return nothing && <Nothing>{nothing}</Nothing>;
        return (
          <Section title="Performance">
            {describeGaps(view).map((sentence) => (
              <p key={sentence} class="fine">
                {sentence}
              </p>
            ))}
            <Table
              caption="Load of each disk"
              items={view.disks}
              atOnce={shownAtOnce}
              fields={diskLoadFields}
              onPhone={['disk', 'latency', 'busy']}
            />
            <Table
              caption="Load of each process"
              items={view.processes}
              atOnce={shownAtOnce}
              fields={processLoadFields}
              onPhone={['process', 'memory', 'cpu']}
            />
            {isMeasured && <LoadCharts of={of} />}
          </Section>
        );
      }}
    </Answered>
  );
}
