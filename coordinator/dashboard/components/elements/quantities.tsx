// Numbers with units, times and durations. Unknown values are a dash, never 0.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { formatDuration } from '../../../../shared/lib/duration.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { FullAt } from '../../../api/views/forecast-view.ts';
import { coordinatorNow, useNow } from '../../client/now.ts';
import { formatMoment, formatTime, useTimeZone } from '../../client/time-zone.ts';

const unknown = (
  <span class="unknown" title="unknown">
    –
  </span>
);

/** Shows `1.5 TiB`. */
export function Size({ bytes }: { bytes: number | null }) {
  if (bytes === null) return unknown;
  const [value, unit] = formatBytes(bytes).split(' ');
  return (
    <span class="quantity" title={`${bytes} bytes`}>
      {value} <small>{unit}</small>
    </span>
  );
}

/** Shows `12.3%`. Rounded down, so 19.99% does not appear as 20%. */
export function Percent({ value }: { value: number | null }) {
  if (value === null) return unknown;
  return (
    <span class="quantity">
      {(Math.floor(value * 10) / 10).toFixed(1)}
      <small>%</small>
    </span>
  );
}

/** Shows `3m 20s`. */
export function Duration({ ms }: { ms: number | null }) {
  return ms === null ? unknown : <span class="quantity">{formatDuration(ms)}</span>;
}

/** Shows how long ago `at` was, or how far it is in the future. `at` is in ms since 1970. The text updates automatically. */
export function Ago({ at }: { at: number | null }) {
  useNow();
  if (at === null) return unknown;
  return <Time at={at} text={describeMoment(at - coordinatorNow())} />;
}

/** Shows how long something has lasted: `for 3m 20s`. The text updates automatically. */
export function Since({ at }: { at: number }) {
  useNow();
  const ms = coordinatorNow() - at;
  const text = ms < 5_000 ? 'just now' : `for ${formatDuration(Math.round(ms / 1_000) * 1_000)}`;
  return <Time at={at} prefix="since " text={text} />;
}

/** Shows `21 Nov, 10:00:00`, to compare an entry with other logs. */
export function Moment({ at }: { at: number }) {
  return <Time at={at} text={formatMoment(at, useTimeZone())} />;
}

/** The tooltip has the whole time, after `prefix`. */
function Time({ at, text, prefix = '' }: { at: number; text: string; prefix?: string }) {
  const title = prefix + formatTime(at, useTimeZone());
  return (
    <time class="quantity" dateTime={new Date(at).toISOString()} title={title}>
      {text}
    </time>
  );
}

/** Returns `just now`, `3m 20s ago` or `in 4d 2h` for a time that is `inMs` away. */
function describeMoment(inMs: number): string {
  if (Math.abs(inMs) < 5_000) return 'just now';
  const seconds = Math.round(Math.abs(inMs) / 1_000) * 1_000;
  return inMs < 0 ? `${formatDuration(seconds)} ago` : `in ${formatDuration(seconds)}`;
}

/** Shows `3`, or `2 of 3` if some are missing. */
export function OutOf({ part, total }: { part: number | undefined; total: number | undefined }) {
  if (part === undefined || total === undefined) return <span class="unknown">–</span>;
  if (part === total) return <span class="quantity">{total}</span>;
  return (
    <strong class="quantity lacking">
      {part} of {total}
    </strong>
  );
}

/** Shows when something will probably be full: `13 days`. */
export function FullWhen({ fullAt, isFull = false }: { fullAt: FullAt | null; isFull?: boolean }) {
  if (isFull) return <strong class="quantity lacking">full now</strong>;
  if (fullAt === null)
    return (
      <span class="unknown" title="No forecast: usage is not growing, or the history is too short">
        –
      </span>
    );
  const days = daysTo(fullAt.likely);
  return (
    <span class="quantity" title={`${rangeOf(fullAt)} by forecast`}>
      {days} <small>{days === 1 ? 'day' : 'days'}</small>
    </span>
  );
}

/** Shows `12 to 15 days`, from the faster and the slower growth rate. */
export function FullRange({ fullAt }: { fullAt: FullAt | null }) {
  if (fullAt === null) return null;
  return <span class="quantity">{rangeOf(fullAt)}</span>;
}

function rangeOf({ early, late }: FullAt): string {
  return `${daysTo(early)} to ${late === null ? 'over 730' : daysTo(late)} days`;
}

function daysTo(at: number): number {
  return Math.max(0, Math.round((at - coordinatorNow()) / dayMs));
}
