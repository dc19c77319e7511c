// Usage and forecast of a subvolume: by default the one that will be full first.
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
import { linesOfUse, type Range, ranges, usualRange } from './lines-of-use.ts';

const rangeNames = Object.keys(ranges) as Range[];

export function UseChart({ volume: { name, subvolumes } }: { volume: VolumeView }) {
  const [filters, change] = useFilters();
  const wanted = rangeNames.find((each) => each === filters.range);
  const [chosen, choose] = useState<number | null>(null);
  const forecast = useAnswer(questions.forecast(name));
  const shown = chosen ?? forecast.value?.subvolumes[0]?.index ?? null;
  const judged = forecast.value?.subvolumes.find(({ index }) => index === shown);
  const range = wanted ?? usualRange(judged?.historyMs ?? null);
  // Rounded to the minute, because a new URL at each redraw would start an endless series of requests.
  const from = useMemo(() => Math.floor((coordinatorNow() - ranges[range]) / 60_000) * 60_000, [range]);
  const history = useAnswer(questions.history(name, { from, subvolume: shown ?? 0 }));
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
          <label>
            Subvolume{' '}
            <input
              type="number"
              min={1}
              max={subvolumes.length}
              value={(shown ?? 0) + 1}
              onChange={({ currentTarget }) => choose(indexIn(currentTarget.value, subvolumes.length))}
            />
          </label>
        )}
        <span class="forecast">{judged?.sentence}</span>
        <CsvButton
          name={`${name}-usage`}
          rows={() =>
            history.value?.subvolumes.flatMap(({ index, points }) =>
              points.map((point) => ({ subvolume: index + 1, ...point })),
            ) ?? []
          }
        />
      </p>
      <Answered to={history}>
        {({ subvolumes: [subvolume] }) => {
          const points = subvolume?.points ?? [];
          if (points.length < 2)
            return <Nothing>No data for this time range yet. Usage is sampled every minute.</Nothing>;
          const { times, lines } = linesOfUse(points, judged, ranges[range] / 2);
          return (
            <Chart
              label={`Usage of subvolume ${(shown ?? 0) + 1} in the last ${range}: ${judged?.sentence ?? ''}`}
              times={times}
              lines={lines}
              {...(lines.length > 4 && { band: [2, 3] })}
            />
          );
        }}
      </Answered>
    </>
  );
}

/** Parses a number that counts from 1. Returns null for an invalid one, which selects the subvolume that will be full first. */
function indexIn(text: string, count: number): number | null {
  const number = Number.parseInt(text, 10);
  return number >= 1 && number <= count ? number - 1 : null;
}
