// What takes the space of a volume, as the command and the page show it, PURE.
import { counted } from '../../shared/lib/counted.ts';
import { formatDuration } from '../../shared/lib/duration.ts';
import { describeAmount, describeWasteAmount } from '../../shared/model/volume/usage-words.ts';
import type { DiskUsageView } from '../api/views/disk-usage-view.ts';
import type { PathUsage, UsageView } from '../api/views/usage-view.ts';
import type { Field } from './field.ts';
import { size } from './wording.ts';

/** A smaller change is that of the filesystem's own data. */
const leastChangeBytes = 1024 ** 2;

/** Returns the totals with their titles. `now` is in ms since 1970. */
export function usageFacts(usage: UsageView, now: number): (readonly [title: string, text: string])[] {
  const { scannedAt, changedBytes, waste, trash } = usage;
  const ago = (at: number): string => `${formatDuration(Math.max(0, now - at))} ago`;
  const change = Math.abs(changedBytes ?? 0);
  return Object.entries({
    Scanned: scannedAt !== null && ago(scannedAt),
    Files: describeAmount(usage.files),
    'Since scan':
      change >= leastChangeBytes &&
      `${size(change)} ${change === changedBytes ? 'more' : 'less'} on its disks, which the lists do not show`,
    'Deleted but open': describeAmount(usage.deletedOpen),
    Orphans: describeAmount(usage.orphans),
    Waste: waste && `${describeWasteAmount(waste)}, counted ${ago(waste.countedAt)}`,
    Trash: trash && describeAmount(trash),
  }).flatMap(([title, text]) => (text ? [[title, text] as const] : []));
}

/** Returns what the lists lack, and how to get new ones. */
export function describeScan({ volume, unscanned }: UsageView): string {
  const lack =
    unscanned.length === 0
      ? 'The lists are as of the scan.'
      : `No complete scan yet of ${counted(unscanned.length, 'subvolume')}. It needs an agent that is online; brick_walk in agent.toml sets its speed.`;
  return `${lack} To scan now: mortar volume usage ${volume} --refresh`;
}

/** Returns each list that has rows, as `draw` makes it. */
export function usageTables<Drawn>(
  usage: UsageView,
  draw: <Item>(caption: string, fields: readonly Field<Item>[], items: readonly Item[]) => Drawn,
): Drawn[] {
  const table = <Item>(caption: string, fields: readonly Field<Item>[], items: readonly Item[]): Drawn[] =>
    items.length === 0 ? [] : [draw(caption, fields, items)];
  const { directories, largestFiles, disks } = usage;
  const top = directories.filter(({ path }) => path.lastIndexOf('/') === 0);
  const owners = usage.owners.map(({ uid, ...row }) => ({ ...row, path: String(uid) }));
  const leftovers = disks.flatMap(({ server, leftovers }) =>
    leftovers.map((left) => ({ ...left, path: `${server}:${left.path}` })),
  );
  return [
    ...table('Largest directories', [...sized('DIRECTORY'), files], [...directories, ...restOf(top, usage)]),
    ...table(
      'Largest owners',
      [...sized('OWNER UID'), files],
      owners.length === 0 ? [] : [...owners, ...restOf(owners, usage)],
    ),
    ...table('Largest files', sized('LARGEST FILES'), largestFiles),
    ...table('Used space of each disk', diskFields, disks),
    ...table('Leftovers', leftoverFields, leftovers),
  ];
}

/** The files that `rows` leave out, so each list adds up to the total. */
function restOf(rows: readonly PathUsage[], { files: all }: UsageView): PathUsage[] {
  const bytes = rows.reduce((rest, row) => rest - row.bytes, all?.bytes ?? 0);
  const files = rows.reduce((rest, row) => rest - row.files, all?.count ?? 0);
  return files > 0 && bytes >= 0 ? [{ path: '(all other files)', bytes, files, isPartial: false }] : [];
}

function sized(title: string): Field<PathUsage>[] {
  return [
    { title, canShrink: true, value: ({ path }) => path },
    {
      title: 'SIZE',
      kind: 'count',
      value: ({ bytes }) => bytes,
      text: ({ bytes, isPartial }) => `${isPartial ? 'at least ' : ''}${size(bytes)}`,
    },
  ];
}

const files: Field<PathUsage> = { title: 'FILES', kind: 'count', value: (row) => row.files };

const diskParts = [
  ['usedBytes', 'USED'],
  ['ownBytes', 'THIS VOLUME'],
  ['otherVolumesBytes', 'OTHER VOLUMES'],
  ['leftoverBytes', 'LEFTOVERS'],
  ['otherBytes', 'OTHER DATA'],
  ['changedBytes', 'SINCE SCAN'],
] as const;

const diskFields: readonly Field<DiskUsageView>[] = [
  { title: 'DISK', canShrink: true, value: ({ server, mountPoint }) => `${server}:${mountPoint}` },
  ...diskParts.map(
    ([key, title]): Field<DiskUsageView> => ({
      title,
      kind: 'bytes',
      canDrop: key === 'usedBytes',
      value: (disk) => disk[key],
      // A narrow table drops the columns that have only dashes.
      text: (disk) => (disk[key] === 0 ? '-' : disk[key] === null ? 'unknown' : size(disk[key])),
    }),
  ),
];

const leftoverFields: readonly Field<DiskUsageView['leftovers'][number]>[] = [
  { title: 'LEFTOVER', value: ({ path }) => path },
  { title: 'SIZE', kind: 'bytes', value: ({ bytes }) => bytes },
  {
    title: 'FROM',
    isText: true,
    value: ({ volume }) => (volume === null ? 'a deleted volume' : `a former brick of ${volume}`),
  },
];
