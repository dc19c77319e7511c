// The load of the disks and processes of a volume or a host.
import {
  describeDevice,
  describeGaps,
  describeProcess,
  describeVolumes,
  diskFigures,
  type Figure,
  processFigures,
} from '../../../../shared/model/report/load-words.ts';
import type { DiskLoadView, IostatView, ProcessLoadView } from '../../../api/views/iostat-view.ts';
import { type Filters, questions } from '../../client/questions.ts';
import { linkTo } from '../../client/route.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Answered, Nothing } from '../elements/answered.tsx';
import { Section } from '../elements/headings.tsx';
import { type Column, Table } from '../elements/table.tsx';
import { Path } from '../elements/text.tsx';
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
            <LoadTables view={view} />
            {isMeasured && <LoadCharts of={of} />}
          </Section>
        );
      }}
    </Answered>
  );
}

function LoadTables({ view: { disks, processes } }: { view: IostatView }) {
  const host = ({ server }: { server: string }) => <a href={linkTo('servers', server)}>{server}</a>;
  const volumes = { title: 'Volumes', isExtra: true, cell: describeVolumes };
  return (
    <>
      {disks.length > 0 && (
        <Table<DiskLoadView>
          caption="Load of each disk"
          items={disks}
          atOnce={shownAtOnce}
          keyOf={({ server, device }) => `${server} ${device}`}
          columns={[
            { title: 'Server', cell: host },
            { title: 'Disk', cell: describeDevice },
            volumes,
            ...columnsOf(diskFigures),
          ]}
        />
      )}
      {processes.length > 0 && (
        <Table<ProcessLoadView>
          caption="Load of each process"
          items={processes}
          atOnce={shownAtOnce}
          keyOf={({ server, pid }) => `${server} ${pid}`}
          columns={[
            { title: 'Host', cell: host },
            { title: 'Process', cell: (each) => <Path of={describeProcess(each)} /> },
            volumes,
            { title: 'PID', isNumber: true, isExtra: true, cell: ({ pid }) => pid },
            ...columnsOf(processFigures),
          ]}
        />
      )}
    </>
  );
}

/** A phone has room for the last two. */
function columnsOf<K extends string>(
  figures: readonly Figure<K>[],
): Column<Record<NoInfer<K>, number | null>>[] {
  return figures.map(([key, title, format], index) => ({
    title,
    isNumber: true,
    isExtra: index < figures.length - 2,
    cell(item) {
      const value = item[key];
      return value === null ? '–' : format(value);
    },
  }));
}
