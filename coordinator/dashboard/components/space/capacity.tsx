// The capacity of all volumes: its history, and the forecast from its trend.
import type { CapacityView } from '../../../api/views/capacity-view.ts';
import { useFilters } from '../../client/route.ts';
import type { Answer } from '../../client/use-answer.ts';
import { Answered, Nothing } from '../elements/answered.tsx';
import { Section } from '../elements/headings.tsx';
import { CsvButton } from '../forms/action.tsx';
import { Select } from '../forms/controls.tsx';
import { Chart } from './chart.tsx';
import { linesOfCapacity } from './lines-of-capacity.ts';

const ranges: Readonly<Record<string, string>> = {
  '7': '7 days',
  '28': '4 weeks',
  '90': '90 days',
  '365': '1 year',
};

/** Returns the number of days in the URL. */
export function useDays(): string {
  const [{ days = '' }] = useFilters();
  return days in ranges ? days : '28';
}

export function Capacity({ capacity }: { capacity: Answer<CapacityView> }) {
  const [, change] = useFilters();
  return (
    <Section
      title="Capacity"
      aside={
        <span class="action">
          <CsvButton name="capacity" rows={() => capacity.value?.points ?? []} />
          <Select
            label="Time range"
            value={useDays()}
            choices={ranges}
            onChange={(days) => change({ days })}
          />
        </span>
      }
    >
      <Answered to={capacity}>{(value) => <CapacityChart capacity={value} />}</Answered>
    </Section>
  );
}

function CapacityChart({ capacity }: { capacity: CapacityView }) {
  const { times, lines, marks } = linesOfCapacity(capacity);
  if (times.length < 2)
    return <Nothing>No history yet. The chart starts with the first full hour of data.</Nothing>;
  return (
    <Chart
      label="Size and usage of all volumes, with the forecast"
      times={times}
      lines={lines}
      marks={marks}
      {...(lines.length > 2 && { band: [2, 3] })}
    />
  );
}
