// The lines of the capacity chart, PURE.
import { dayMs, hourMs } from '../../../../shared/lib/time.ts';
import type { CapacityView } from '../../../api/views/capacity-view.ts';
import type { Line, Mark } from './chart.tsx';

/** The forecast covers half as much time as the history. */
const futureShare = 0.5;

/** Returns the history, the forecast, and marks for now and for expansions. */
export function linesOfCapacity({ asOf, points: hourly, bytesPerDay, expansions }: CapacityView): {
  times: number[];
  lines: Line[];
  marks: Mark[];
} {
  const points = withSteps(hourly, expansions);
  const last = points.at(-1);
  if (last === undefined) return { times: [], lines: [], marks: [] };
  const { sizeBytes, usedBytes } = last;
  const untilMs = (asOf - (points[0]?.at ?? asOf)) * futureShare;
  const future = bytesPerDay === null ? null : asOf + untilMs;
  const empty = points.slice(1).map(() => null);
  /** A straight line from now, between empty and full. */
  const towards = (perDay: number) => [
    ...empty,
    usedBytes,
    Math.max(0, Math.min(sizeBytes, usedBytes + (perDay * untilMs) / dayMs)),
  ];
  const withFuture = <T>(values: T[], last: T) => (future === null ? values : [...values, last]);
  const times = points.map(({ at }) => at);
  const sizes = points.map((point) => point.sizeBytes);
  const used = points.map((point) => point.usedBytes);
  return {
    times: withFuture(times, future ?? asOf),
    lines: [
      { label: 'Size', colour: '--line-strong', look: 'steps', values: withFuture(sizes, sizeBytes) },
      { label: 'Used', colour: '--accent', look: 'area', values: withFuture<number | null>(used, null) },
      ...(bytesPerDay === null
        ? []
        : ([
            { label: 'Fastest growth', colour: '--busy', look: 'edge', values: towards(bytesPerDay.most) },
            { label: 'Slowest growth', colour: '--busy', look: 'edge', values: towards(bytesPerDay.least) },
            { label: 'Forecast', colour: '--busy', look: 'dashed', values: towards(bytesPerDay.likely) },
          ] satisfies Line[])),
    ],
    marks: [
      ...expansions
        .filter(({ at }) => at >= (times[0] ?? at))
        .map(({ at, volume }) => ({ at, label: `+ ${volume}` })),
      ...(future === null ? [] : [{ at: asOf, label: 'now' }]),
    ],
  };
}

type Points = CapacityView['points'];

/** Lets the size rise at each expansion. The point of its hour already has the new size, even if it is earlier. */
function withSteps(hourly: Points, expansions: CapacityView['expansions']): Points {
  const hourOf = (at: number): number => Math.floor(at / hourMs);
  const points = hourly.map((point, index) => {
    const later = expansions.filter(({ at }) => at > point.at && hourOf(at) === hourOf(point.at));
    const size = later.reduce((rest, { addedBytes }) => rest - addedBytes, point.sizeBytes);
    const least = Math.max(point.usedBytes, hourly[index - 1]?.sizeBytes ?? 0);
    return { ...point, sizeBytes: Math.min(point.sizeBytes, Math.max(least, size)) };
  });
  for (const { at, addedBytes } of expansions) {
    const place = points.findIndex((point) => point.at > at);
    const [before, after] = [points[place - 1], points[place]];
    if (
      before === undefined ||
      after === undefined ||
      before.at === at ||
      before.sizeBytes >= after.sizeBytes
    )
      continue;
    const usedBytes =
      before.usedBytes + ((after.usedBytes - before.usedBytes) * (at - before.at)) / (after.at - before.at);
    points.splice(place, 0, {
      at,
      usedBytes,
      sizeBytes: Math.min(after.sizeBytes, before.sizeBytes + addedBytes),
    });
  }
  return points;
}
