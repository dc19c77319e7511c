// Formats an outlook as text, PURE: placement of bricks, growth with its reasons, distribution, and problems.

import { counted } from '../../../shared/lib/counted.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import { describeSharing, ordinal, size } from '../../columns/wording.ts';
import type { Balance, Spread } from '../../core/what-if/balance.ts';
import type { Outlook, Stop } from '../../core/what-if/outlook.ts';
import { describeSlots } from '../candidates.ts';
import { printable, renderTable } from '../table.ts';

export interface Paper {
  /** Width in columns. Null for no limit. */
  readonly width: number | null;
  /** Whether the file sets a date for day 0. */
  readonly hasDates: boolean;
}

/** Returns the whole outlook in tables. */
export function renderOutlook(outlook: Outlook, paper: Paper): string {
  const { width } = paper;
  const parts = [
    printable(outlook.summary),
    ...outlook.stops.map((stop) => renderStop(stop, outlook.startAt, paper)),
    `Expansions\n${renderGrowths(outlook, paper)}`,
    ...(outlook.rebalances.length === 0 ? [] : [`Rebalances\n${renderRebalances(outlook, paper)}`]),
    `Volumes\n${renderVolumes(outlook, paper)}`,
    ...(outlook.shares.length === 0 ? [] : [`Shares\n${renderShares(outlook, paper)}`]),
    `Balance\n${renderBalance(outlook, width)}`,
    `Fill\n${renderFills(outlook, width)}`,
    `Placement\n${renderPlacement(outlook, width)}`,
  ];
  return `${parts.map((part) => part.trimEnd()).join('\n\n')}\n`;
}

function renderStop(stop: Stop, startAt: number, paper: Paper): string {
  const { volume, kind, fromDay, untilDay, sentence, reasons } = stop;
  const from = dayOf(startAt, fromDay, paper);
  const until = untilDay === null ? 'on' : `until day ${dayOf(startAt, untilDay, paper)}`;
  const when = untilDay === fromDay ? `on day ${from}` : `from day ${from} ${until}`;
  const more = reasons.filter((reason) => !sentence.includes(reason));
  const slots = kind === 'unplaced' ? describeSlots(stop.candidates) : [];
  const lines = [...more, ...slots].map((line) => `\n  - ${line}`);
  return `${volume}, ${kind} ${when}: ${sentence}${lines.join('')}`.split('\n').map(printable).join('\n');
}

function renderGrowths({ growths, startAt }: Outlook, paper: Paper): string {
  if (growths.length === 0) return 'None.\n';
  return renderTable(
    [
      { title: 'DAY' },
      { title: 'VOLUME' },
      { title: 'ADDS' },
      { title: 'SPACE' },
      { title: 'WHY', isText: true },
    ],
    growths.map(({ day, volume, subvolumesAdded, before, after, reasons }) => [
      dayOf(startAt, day, paper),
      volume,
      `${counted(subvolumesAdded, 'subvolume')}, ${counted(after.bricks - before.bricks, 'brick')}`,
      `${size(before.sizeBytes)} → ${size(after.sizeBytes)}`,
      reasons[0] ?? '',
    ]),
    paper.width,
  );
}

function renderRebalances({ rebalances, startAt }: Outlook, paper: Paper): string {
  return renderTable(
    [{ title: 'DAY' }, { title: 'VOLUME' }, { title: 'MOVED' }, { title: 'WHY', isText: true }],
    rebalances.map(({ day, volume, movedBytes, reasons }) => [
      dayOf(startAt, day, paper),
      volume,
      size(movedBytes),
      reasons[0] ?? '',
    ]),
    paper.width,
  );
}

function renderVolumes({ volumes, startAt }: Outlook, paper: Paper): string {
  return renderTable(
    [
      { title: 'VOLUME' },
      { title: 'SUBVOLUMES' },
      { title: 'SPACE' },
      { title: 'FREE' },
      { title: 'FULLEST SUBVOLUME', canDrop: true },
      { title: 'FULL' },
    ],
    volumes.map(({ name, atStart, atEnd, freePercent, fullOnDay }) => [
      name,
      `${atStart?.subvolumes ?? '-'} → ${atEnd?.subvolumes ?? '-'}`,
      `${size(atStart?.sizeBytes ?? null)} → ${size(atEnd?.sizeBytes ?? null)}`,
      `${size(atStart?.freeBytes ?? null)} → ${size(atEnd?.freeBytes ?? null)}`,
      freePercent === null ? '?' : `${freePercent.toFixed(1)}% free`,
      fullOnDay === null ? (atStart === null ? '-' : 'never') : `on day ${dayOf(startAt, fullOnDay, paper)}`,
    ]),
    paper.width,
  );
}

function renderShares({ shares, startAt }: Outlook, paper: Paper): string {
  return renderTable(
    [{ title: 'SHARE' }, { title: 'VOLUME' }, { title: 'SIZE' }, { title: 'USED' }, { title: 'FULL' }],
    shares.map(({ name, volume, sizeBytes, usedAtStart, usedAtEnd, fullOnDay }) => [
      name,
      volume,
      size(sizeBytes),
      `${size(usedAtStart)} → ${size(usedAtEnd === null ? null : Math.round(usedAtEnd))}`,
      fullOnDay === null ? 'never' : `on day ${dayOf(startAt, fullOnDay, paper)}`,
    ]),
    paper.width,
  );
}

function renderBalance({ atStart, atEnd }: Outlook, width: number | null): string {
  const spreads = (balance: Balance): [string, Spread][] => [
    ['zones', balance.overZones],
    ['servers', balance.overServers],
    ['filesystems', balance.overFilesystems],
  ];
  const rows = (when: string, balance: Balance): string[][] =>
    spreads(balance).map(([what, { least, mean, most, deviation }]) => [
      when,
      what,
      ...[least, mean, most].map(percent),
      deviation.toFixed(1),
    ]);
  const table = renderTable(
    [
      { title: 'WHEN' },
      { title: 'USED SPACE OF' },
      { title: 'LEAST', align: 'right' },
      { title: 'MEAN', align: 'right' },
      { title: 'MOST', align: 'right' },
      { title: 'DEVIATION', align: 'right' },
    ],
    [...rows('first day', atStart), ...rows('last day', atEnd)],
    width,
  );
  const copysets = { before: atStart.copysets, after: atEnd.copysets };
  const scatterWidth = { before: atStart.scatterWidth, after: atEnd.scatterWidth };
  return `${table}${describeSharing({ copysets, scatterWidth })}`;
}

function renderFills({ atStart, atEnd }: Outlook, width: number | null): string {
  const rows = (key: 'zones' | 'servers'): string[][] => {
    const before = new Map(atStart[key].map((fill) => [fill.name, fill]));
    return atEnd[key].map(({ name, sizeBytes, percent: after }) => [
      key === 'zones' ? 'zone' : 'server',
      name === '' ? '-' : name,
      size(sizeBytes),
      before.has(name) ? percent(before.get(name)?.percent ?? 0) : '-',
      percent(after),
    ]);
  };
  return renderTable(
    [
      { title: '' },
      { title: 'NAME', canShrink: true },
      { title: 'SIZE', align: 'right' },
      { title: 'USED AT FIRST', align: 'right' },
      { title: 'AT LAST', align: 'right' },
    ],
    [...rows('zones'), ...rows('servers')],
    width,
  );
}

function renderPlacement({ subvolumes }: Outlook, width: number | null): string {
  return renderTable(
    [
      { title: 'VOLUME' },
      { title: 'SUBVOLUME', align: 'right' },
      { title: 'SINCE DAY', align: 'right' },
      { title: 'ZONE', canShrink: true },
      { title: 'BRICK', canShrink: true },
    ],
    subvolumes.flatMap(({ volume, index, sinceDay, bricks }) =>
      bricks.map(({ zone, server, path, isArbiter }) => [
        volume,
        ordinal(index),
        String(sinceDay),
        zone ?? '-',
        `${server}:${path}${isArbiter ? ' (arbiter)' : ''}`,
      ]),
    ),
    width,
  );
}

/** Returns `83`, or `83 (2027-02-22)`. */
function dayOf(startAt: number, day: number, { hasDates }: Paper): string {
  if (!hasDates) return String(day);
  return `${day} (${new Date(startAt + day * dayMs).toISOString().slice(0, 10)})`;
}

function percent(value: number): string {
  return `${value.toFixed(1)}%`;
}
