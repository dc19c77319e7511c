// The lines in the chart of a volume or a subvolume, PURE: past usage, expansions, and the forecast with its range.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { dayMs, hourMs } from '../../../../shared/lib/time.ts';
import type { ExpansionView } from '../../../api/views/expansion-view.ts';
import type { ForecastView, HistoryView } from '../../../api/views/forecast-view.ts';
import type { Line, Mark } from './chart.tsx';

type Points = HistoryView['subvolumes'][number]['points'];
type Forecast = ForecastView['subvolumes'][number];

/** Selectable time ranges in ms. */
export const ranges = { hour: hourMs, day: dayMs, week: 7 * dayMs, month: 30 * dayMs, year: 365 * dayMs };
export type Range = keyof typeof ranges;

/** Returns the default range. For a volume with less than a day of history, a month would be almost empty. */
export function usualRange(historyMs: number | null): Range {
  if (historyMs === null || historyMs >= ranges.day) return 'month';
  return historyMs < ranges.hour ? 'hour' : 'day';
}

/**
 * Returns `points` (oldest first) with the `expansions` since `from` (ms since 1970), and a mark for each. Samples are minutes or hours
 * apart, so the size would otherwise rise after the mark, and a volume that grew before its first sample would show no rise.
 */
export function withExpansions(
  sampled: Points,
  expansions: readonly ExpansionView[],
  from: number,
): { points: Points; marks: Mark[] } {
  const points = [...sampled];
  const marks: Mark[] = [];
  for (const { at, sizeBytesBefore, sizeBytesAfter, usedBytesBefore } of expansions) {
    const place = points.findIndex((point) => point.at > at);
    const [before, after] = [points[place - 1], points[place]];
    // A history that begins much later was lost.
    if (at < from || after === undefined || (before === undefined && after.at - at > hourMs)) continue;
    marks.push({ at, label: `+${formatBytes(sizeBytesAfter - sizeBytesBefore)}` });
    if (before?.at === at || (before?.sizeBytes ?? sizeBytesBefore) >= after.sizeBytes) continue;
    // A plan can wait for days for its approval, so its usage counts only between those of the samples.
    const usedBytes = Math.min(after.usedBytes, Math.max(before?.usedBytes ?? 0, usedBytesBefore));
    const point = {
      at,
      usedBytes,
      mostUsedBytes: usedBytes,
      sizeBytes: Math.min(sizeBytesAfter, after.sizeBytes),
    };
    const start = before === undefined ? [{ ...point, at: at - 1000, sizeBytes: sizeBytesBefore }] : [];
    points.splice(place, 0, ...start, point);
  }
  return { points, marks };
}

/** The number of future points. The lines are straight until they reach the size. */
const futurePoints = 60;

/**
 * `points` are the past, oldest first. The forecast covers `futureMs` from the newest point. The lines therefore change only with a new
 * point: redrawing the chart every second would reset the cursor of the user.
 */
export function linesOfUse(
  points: Points,
  forecast: Pick<Forecast, 'fullAt'> | undefined,
  futureMs: number,
): { times: number[]; lines: Line[] } {
  const newest = points.at(-1);
  const fullAt = forecast?.fullAt ?? null;
  const future = newest === undefined || fullAt === null ? [] : stepsFrom(newest.at, futureMs);
  const past = points.map(() => null);
  /** Returns a straight line from the newest usage to the size at the time `at`. If `at` is null, the line stays at the current usage. */
  const towards = (at: number | null) => [
    ...past,
    ...future.map((time) => {
      if (newest === undefined) return null;
      const { usedBytes, sizeBytes } = newest;
      if (at === null) return usedBytes;
      const share = at <= newest.at ? 1 : Math.min(1, (time - newest.at) / (at - newest.at));
      return usedBytes + share * (sizeBytes - usedBytes);
    }),
  ];
  const sizes = [...points.map(({ sizeBytes }) => sizeBytes), ...future.map(() => newest?.sizeBytes ?? null)];
  return {
    times: [...points.map(({ at }) => at), ...future],
    lines: [
      { label: 'Size', colour: '--line-strong', look: 'steps', values: sizes },
      {
        label: 'Used',
        colour: '--accent',
        values: [...points.map(({ usedBytes }) => usedBytes), ...future.map(() => null)],
      },
      ...(fullAt === null
        ? []
        : ([
            { label: 'At the earliest', colour: '--busy', look: 'edge', values: towards(fullAt.early) },
            { label: 'At the latest', colour: '--busy', look: 'edge', values: towards(fullAt.late) },
            { label: 'Forecast', colour: '--busy', look: 'dashed', values: towards(fullAt.likely) },
          ] satisfies Line[])),
    ],
  };
}

function stepsFrom(start: number, lengthMs: number): number[] {
  const stepMs = lengthMs / futurePoints;
  return Array.from({ length: futurePoints }, (_, index) => Math.round(start + (index + 1) * stepMs));
}
