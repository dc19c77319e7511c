// Summarizes an outlook in one or two sentences.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { listed } from '../cluster/wording.ts';
import type { Outlook } from './outlook.ts';
import type { SyntheticPool } from './synthetic-pool.ts';

/** The summary for `pool`: how much it grows, and the first problem of each volume and share. */
export function sumUp(
  { servers, volumes }: SyntheticPool,
  outlook: Pick<Outlook, 'days' | 'growths' | 'rebalances' | 'stops' | 'volumes' | 'shares'>,
): string {
  const { days, growths, stops, volumes: outlooks, shares } = outlook;
  const zones = new Set(servers.flatMap(({ zone }) => zone ?? []));
  const where = zones.size === 0 ? '' : ` in ${counted(zones.size, 'zone')}`;
  const what = `${counted(servers.length, 'server')}${where} with ${counted(volumes.length, 'volume')}`;
  const troubles = outlooks.flatMap(({ name, fullOnDay }) => {
    const stop = stops.find(({ volume }) => volume === name);
    const stopped = stop === undefined ? [] : [describeStop(stop)];
    const full = fullOnDay === null ? [] : [`is full on day ${fullOnDay}`];
    const words = [...stopped, ...full];
    return words.length === 0 ? [] : [`${name} ${listed(words)}`];
  });
  troubles.push(...describeFullShares(shares));
  const end = troubles.length === 0 ? 'no volume becomes full, and no plan is refused' : troubles.join('; ');
  return `${what}, ${counted(days, 'day')}: ${describeGrowths(growths)}${describeMoves(outlook.rebalances)}; ${end}.`;
}

function describeGrowths(growths: Outlook['growths']): string {
  if (growths.length === 0) return 'no volume is expanded';
  const added = growths.reduce((sum, { subvolumesAdded }) => sum + subvolumesAdded, 0);
  const bytes = growths.reduce((sum, { before, after }) => sum + after.sizeBytes - before.sizeBytes, 0);
  const add = growths.length === 1 ? 'adds' : 'add';
  return `${counted(growths.length, 'expansion')} ${add} ${counted(added, 'subvolume')} (${formatBytes(bytes)})`;
}

function describeMoves(rebalances: Outlook['rebalances']): string {
  if (rebalances.length === 0) return '';
  const bytes = rebalances.reduce((sum, { movedBytes }) => sum + movedBytes, 0);
  return `, and ${formatBytes(bytes)} move in ${counted(rebalances.length, 'rebalance')}`;
}

function describeFullShares(shares: Outlook['shares']): string[] {
  const full = shares.filter(({ fullOnDay }) => fullOnDay !== null);
  const [first] = full.sort((a, b) => (a.fullOnDay ?? 0) - (b.fullOnDay ?? 0));
  if (first === undefined) return [];
  const since = `full on day ${first.fullOnDay}`;
  return full.length === 1
    ? [`the share ${first.name} is ${since}`]
    : [`${full.length} shares become full, the first of which, ${first.name}, is ${since}`];
}

function describeStop({ kind, fromDay, untilDay }: Outlook['stops'][number]): string {
  const until = untilDay === null || untilDay === fromDay ? '' : ` until day ${untilDay}`;
  switch (kind) {
    case 'unplaced':
      return `cannot be placed on day ${fromDay}`;
    case 'no-room':
      return `has no free slots from day ${fromDay}${until === '' ? ' on' : until}`;
    case 'blocked':
      return `cannot be expanded from day ${fromDay}${until === '' ? ' on' : until}`;
    case 'failed':
      return `fails to expand on day ${fromDay}`;
  }
}
