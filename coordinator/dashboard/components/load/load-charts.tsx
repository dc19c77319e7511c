// A chart for each figure of disks and processes. Each of them has the same colour in all its charts.
import { sortedByText } from '../../../../shared/lib/compare-text.ts';
import {
  describeProcess,
  diskFigures,
  type Figure,
  processFigures,
} from '../../../../shared/model/report/load-words.ts';
import { type Filters, questions } from '../../client/questions.ts';
import { useFilters } from '../../client/route.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Answered } from '../elements/answered.tsx';
import { Select } from '../forms/controls.tsx';
import { Chart, type Line } from '../space/chart.tsx';

export function LoadCharts({ of }: { of: Filters }) {
  const [filters, change] = useFilters();
  const range = filters.load === 'day' ? 'day' : 'hour';
  const history = useAnswer(questions.iostatHistory({ ...of, range }));
  return (
    <>
      <p class="actions">
        <Select
          label="Period of the charts"
          value={range}
          choices={['hour', 'day']}
          prefix="last "
          onChange={(load) => change({ load })}
        />
        {(history.value?.omitted ?? 0) > 0 && <small>Only the busiest disks and the largest processes</small>}
      </p>
      <Answered to={history}>
        {({ times, disks, processes }) => (
          <>
            <Charts
              times={times}
              figures={diskFigures}
              items={disks.map((disk) => ({ ...disk, label: `${disk.server} ${disk.device}` }))}
            />
            <Charts
              times={times}
              figures={processFigures}
              items={processes.map((each) => ({ ...each, label: `${each.server} ${describeProcess(each)}` }))}
            />
          </>
        )}
      </Answered>
    </>
  );
}

interface Props<K extends string> {
  readonly times: readonly number[];
  readonly figures: readonly Figure<K>[];
  readonly items: readonly (Record<NoInfer<K>, Line['values']> & { label: string })[];
}

function Charts<K extends string>({ times, figures, items }: Props<K>) {
  if (items.length === 0) return null;
  const sorted = sortedByText(items, ({ label }) => label);
  return (
    <div class="charts">
      {figures.map(([key, title, format]) => (
        <figure key={key}>
          <figcaption>{title}</figcaption>
          <Chart
            label={`${title} over time`}
            times={times}
            unit={{ format, isBinary: key.includes('Bytes') }}
            height={160}
            lines={sorted.map((item, index) => ({
              label: item.label,
              colour: `--series-${index + 1}`,
              look: 'sparse',
              values: item[key],
            }))}
          />
        </figure>
      ))}
    </div>
  );
}
