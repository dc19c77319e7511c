// Usage and forecast of a whole volume with its expansions, or of one subvolume.
import { useMemo, useState } from 'preact/hooks';
import type { VolumeView } from '../../../api/views/volume-view.ts';
import { coordinatorNow } from '../../client/now.ts';
import { questions } from '../../client/questions.ts';
import { useFilters } from '../../client/route.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Answered, Nothing } from '../elements/answered.tsx';
import { CsvButton } from '../forms/action.tsx';
import { Select } from '../forms/controls.tsx';
import { Chart } from './chart.tsx';
import { linesOfUse, type Range, ranges, usualRange, withExpansions } from './lines-of-use.ts';

const rangeNames = Object.keys(ranges) as Range[];

export function UseChart({ volume }: { volume: VolumeView }) {
  const { name, subvolumes, expansions = [], filledSubvolumes = [] } = volume;
  const [filters, change] = useFilters();
  const parts = ['whole volume', ...subvolumes.map((_, index) => `subvolume ${index + 1}`)];
  const [part, choose] = useState('whole volume');
  const shown = parts.indexOf(part) > 0 ? parts.indexOf(part) - 1 : null;
  const forecast = useAnswer(questions.forecast(name)).value;
  const trend = shown === null ? forecast?.whole : forecast?.subvolumes.find(({ index }) => index === shown);
  // The trend of a filled subvolume includes new files, which now have room elsewhere.
  const isFilled = shown !== null && filledSubvolumes.includes(shown);
  const told = shown === null ? forecast?.outOfSpace : trend;
  const sentence = isFilled ? 'filled, but its files have room to grow' : (told?.sentence ?? '');
  const range = rangeNames.find((each) => each === filters.range) ?? usualRange(trend?.historyMs ?? null);
  // Rounded to the minute, because a new URL at each redraw would start an endless series of requests.
  const from = useMemo(() => Math.floor((coordinatorNow() - ranges[range]) / 60_000) * 60_000, [range]);
  const history = useAnswer(
    questions.history(name, shown === null ? { from, whole: true } : { from, subvolume: shown }),
  );
  const sampled = history.value?.whole ?? history.value?.subvolumes[0]?.points ?? [];
  return (
    <>
      <p class="actions">
        <Select
          label="Time range"
          value={range}
          choices={rangeNames}
          prefix="last "
          onChange={(range) => change({ range })}
        />
        {subvolumes.length > 1 && (
          <Select label="Part of the volume" value={part} choices={parts} onChange={choose} />
        )}
        <span class="forecast">{sentence}</span>
        <CsvButton
          name={`${name}-usage`}
          rows={() => sampled.map((point) => ({ subvolume: shown === null ? 'all' : shown + 1, ...point }))}
        />
      </p>
      <Answered to={history}>
        {() => {
          const { points, marks } = withExpansions(sampled, shown === null ? expansions : [], from);
          if (points.length < 2)
            return <Nothing>No data for this time range yet. Usage is sampled every minute.</Nothing>;
          const { times, lines } = linesOfUse(points, isFilled ? undefined : trend, ranges[range] / 2);
          const marked =
            marks.length === 0 ? '' : `, expanded by ${marks.map(({ label }) => label).join(', ')}`;
          return (
            <Chart
              label={`Usage of ${shown === null ? 'the whole volume' : part} in the last ${range}${marked}: ${sentence}`}
              times={times}
              lines={lines}
              marks={marks}
              {...(lines.length > 4 && { band: [2, 3] })}
            />
          );
        }}
      </Answered>
    </>
  );
}
