// Usage history and forecasts of a volume. The number of points is limited, because a year of minutes for a thousand subvolumes would be
// useless.
import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { dayMs, hourMs, minuteMs } from '../../../shared/lib/time.ts';
import { VolumeName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import type { ClusterVolume } from '../../core/cluster/cluster.ts';
import { quotaKey, type SubvolumeKey, subvolumeKey } from '../../core/cluster/subvolume-key.ts';
import type { HourOfUse } from '../../core/forecast/fold-history.ts';
import type { Sample } from '../../core/forecast/sample.ts';
import { wholeSince } from '../../core/growth/volume-history.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { nextTurn } from '../take-turns.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import {
  CapacityView,
  capacityPoints,
  daysInMemory,
  subvolumesIn,
  viewCapacity,
} from '../views/capacity-view.ts';
import { ForecastView, HistoryView, pointsPerStep, viewForecast } from '../views/forecast-view.ts';
import { newestPerStep, presentPoint, sumPerStep } from '../views/whole-history.ts';
import { findVolume } from './volumes.ts';

/** Per subvolume. More than a screen has columns. */
const mostPoints = 1000;
/** Per response, about 2 MB of JSON. */
const mostPointsInAll = 20_000;
/** Hours that a capacity chart reads from the store for all subvolumes together: about a second of work. */
const mostReadInAll = 100_000;
const usualPoints = 300;
/** Of a volume with more subvolumes, the sum reads only one hour of each long step. */
const mostReadFully = 10;

const params = Strict({ name: VolumeName });
const Time = (description: string) =>
  Type.Optional(Type.Integer({ minimum: 0, maximum: 8.64e15, description }));

export function addForecastRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'volumes');

  return [
    routes.get('/v1/capacity', {
      operationId: 'getCapacity',
      role: 'viewer',
      summary: 'Get the size and usage of all volumes together: now, in the past, and their trend',
      querystring: Strict({
        days: Type.Optional(
          Type.Integer({
            minimum: 1,
            maximum: 366,
            description: `Days of history; default: ${daysInMemory}. The more subvolumes, the fewer points before that.`,
          }),
        ),
      }),
      response: { 200: CapacityView },
      isShared: true,
      async handler({ query: { days = daysInMemory } }) {
        const current = coordination.current();
        if (days <= daysInMemory) return viewCapacity(current, days);
        const subvolumes = subvolumesIn(current);
        const [from, to] = [current.now - days * dayMs, current.now - daysInMemory * dayMs];
        const mostRead = Math.min(capacityPoints, Math.ceil(mostReadInAll / Math.max(1, subvolumes.length)));
        const past = new Map<SubvolumeKey, readonly Sample[]>();
        for (const { key } of subvolumes) {
          const hours = coordination.sparseUsage(key, from, to, (to - from) / mostRead);
          past.set(key, [...hours, ...(current.state.histories.get(key)?.hours ?? [])]);
          await nextTurn();
        }
        return viewCapacity(current, days, (key) => past.get(key) ?? []);
      },
    }),

    routes.get('/v1/volumes/:name/forecast', {
      operationId: 'getForecast',
      role: 'viewer',
      summary: 'Get when each subvolume and each share will be full, with a range, earliest first',
      params,
      response: { 200: ForecastView },
      handler(request) {
        const current = coordination.current();
        return viewForecast(current, findVolume(current, request.params.name));
      },
    }),

    routes.get('/v1/volumes/:name/history', {
      operationId: 'getHistory',
      role: 'viewer',
      summary: `Get the usage history of each subvolume: one day by minute, one year by hour; at most ${mostPoints} points each and ${mostPointsInAll} in total`,
      params,
      querystring: Strict({
        from: Time('ms since 1970; default: one day before `to`'),
        to: Time('ms since 1970; default: now'),
        step: Type.Optional(
          Type.Integer({
            minimum: minuteMs,
            maximum: 366 * dayMs,
            description: `ms between two points; default: a step that gives ${usualPoints} points`,
          }),
        ),
        subvolume: Type.Optional(
          Type.Integer({ minimum: 0, description: 'Only this subvolume, counted from 0' }),
        ),
        whole: Type.Optional(Type.Boolean({ description: 'Only the sum of all subvolumes' })),
      }),
      response: { 200: HistoryView },
      async handler({ params: { name }, query }) {
        const current = coordination.current();
        const found = findVolume(current, name);
        const { volume, subvolumes, quota } = found;
        const { from, to, stepMs } = rangeOf(query, current.now);
        if (query.whole === true) {
          if (query.subvolume !== undefined)
            throw new MortarError('bad-input', 'request either one subvolume or the whole volume');
          const since = Math.max(from, wholeSince(current.state, found));
          const past = await sumUsage(coordination, found, { from: since, to, stepMs });
          const isShown = to >= current.now && (past.at(-1)?.at ?? from - 1) < current.now;
          const whole = [...past, ...(isShown ? presentPoint(found, current.now) : [])];
          return { volume: name, from, to, stepMs, subvolumes: [], whole, quota: null };
        }
        const wanted = subvolumes.filter(({ index }) => index === (query.subvolume ?? index));
        if (wanted.length * ((to - from) / stepMs) > mostPointsInAll) {
          throw new MortarError(
            'bad-input',
            `${wanted.length} subvolumes with ${Math.ceil((to - from) / stepMs)} points each exceed the limit of ${mostPointsInAll} points: request one subvolume, a shorter time or a longer step`,
          );
        }
        const pointsOf = (key: SubvolumeKey) => pointsPerStep(coordination.usage(key, from, to), stepMs);
        const histories: HistoryView['subvolumes'] = [];
        for (const subvolume of wanted) {
          histories.push({ index: subvolume.index, points: pointsOf(subvolumeKey(volume.id, subvolume)) });
          // A year of a hundred subvolumes takes a second, so other work runs between them.
          await nextTurn();
        }
        return {
          volume: name,
          from,
          to,
          stepMs,
          subvolumes: histories,
          quota: quota.kind === 'set' && query.subvolume === undefined ? pointsOf(quotaKey(volume.id)) : null,
        };
      },
    }),
  ];
}

async function sumUsage(
  coordination: Coordination,
  { volume, subvolumes }: ClusterVolume,
  { from, to, stepMs }: ReturnType<typeof rangeOf>,
): Promise<HourOfUse[]> {
  const isSparse = subvolumes.length > mostReadFully && stepMs > hourMs;
  const histories: HourOfUse[][] = [];
  for (const subvolume of subvolumes) {
    const key = subvolumeKey(volume.id, subvolume);
    const use = isSparse
      ? coordination.sparseUsage(key, from, to, stepMs)
      : coordination.usage(key, from, to);
    histories.push(newestPerStep(use, stepMs));
    await nextTurn();
  }
  return sumPerStep(histories, stepMs);
}

/** Returns the requested range. Throws MortarError('bad-input') if it is invalid or has too many points. */
function rangeOf(query: { from?: number; to?: number; step?: number }, now: number) {
  const to = query.to ?? now;
  const from = query.from ?? Math.max(0, to - dayMs);
  if (from >= to) throw new MortarError('bad-input', `from (${from}) must be before to (${to})`);
  const usualMs = Math.ceil((to - from) / usualPoints / minuteMs) * minuteMs;
  const stepMs = query.step ?? usualMs;
  if ((to - from) / stepMs > mostPoints) {
    throw new MortarError(
      'bad-input',
      `from ${from} to ${to} in steps of ${stepMs}ms exceeds the limit of ${mostPoints} points: request a shorter time or a longer step`,
    );
  }
  return { from, to, stepMs };
}
