// The lines of the capacity chart, PURE.
import { dayMs } from '../../../../shared/lib/time.ts';
import type { CapacityView } from '../../../api/views/capacity-view.ts';
import type { Line, Mark } from './chart.tsx';

/** The forecast covers half as much time as the history. */
const futureShare = 0.5;

/** Returns the history, the forecast, and marks for now and for expansions. */
export function linesOfCapacity({ asOf, points, bytesPerDay, expansions }: CapacityView): {
  times: number[];
  lines: Line[];
  marks: Mark[];
} {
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
      { label: 'Size', colour: '--line-strong', values: withFuture(sizes, sizeBytes) },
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
      ...expansions.map(({ at, volume }) => ({ at, label: `+ ${volume}` })),
      ...(future === null ? [] : [{ at: asOf, label: 'now' }]),
    ],
  };
}
