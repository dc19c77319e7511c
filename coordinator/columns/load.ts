// The columns of the load of disks and processes, and of what takes the space of a volume, PURE.

import type { Figure } from '../../shared/model/report/load-words.ts';
import {
  describeDevice,
  describeProcess,
  describeVolumes,
  diskFigures,
  processFigures,
} from '../../shared/model/report/load-words.ts';
import { describeOrigin, diskPartTitles } from '../../shared/model/volume/usage-words.ts';
import type { DiskUsageView } from '../api/views/disk-usage-view.ts';
import type { DiskLoadView, ProcessLoadView } from '../api/views/iostat-view.ts';
import type { PathUsage } from '../api/views/usage-view.ts';
import type { Field } from './field.ts';
import { size } from './wording.ts';

const volumes = { title: 'VOLUMES', canDrop: true, value: describeVolumes };

export const diskLoadFields: readonly Field<DiskLoadView>[] = [
  { title: 'SERVER', names: 'server', canShrink: true, value: ({ server }) => server },
  { title: 'DISK', canShrink: true, value: describeDevice },
  ...figureFields(diskFigures),
  volumes,
];

export const processLoadFields: readonly Field<ProcessLoadView>[] = [
  { title: 'HOST', names: 'server', canShrink: true, value: ({ server }) => server },
  { title: 'PROCESS', canShrink: true, value: describeProcess },
  { title: 'PID', kind: 'count', value: ({ pid }) => pid },
  ...figureFields(processFigures),
  volumes,
];

function figureFields<K extends string>(
  figures: readonly Figure<K>[],
): Field<Record<NoInfer<K>, number | null>>[] {
  return figures.map(([key, title, format]) => ({
    title: title.toUpperCase(),
    kind: 'count',
    value: (item) => item[key],
    text: (item) => (item[key] === null ? '-' : format(item[key])),
  }));
}

const pathSize: Field<PathUsage> = {
  title: 'SIZE',
  kind: 'count',
  value: ({ bytes }) => bytes,
  text: ({ bytes, isPartial }) => `${isPartial ? 'at least ' : ''}${size(bytes)}`,
};

export const directoryFields: readonly Field<PathUsage>[] = [
  { title: 'DIRECTORY', canShrink: true, value: ({ path }) => path },
  pathSize,
  { title: 'FILES', kind: 'count', value: ({ files }) => files },
];

export const fileFields: readonly Field<PathUsage>[] = [
  { title: 'LARGEST FILES', canShrink: true, value: ({ path }) => path },
  pathSize,
];

export const diskUsageFields: readonly Field<DiskUsageView>[] = [
  { title: 'DISK', canShrink: true, value: ({ server, mountPoint }) => `${server}:${mountPoint}` },
  ...diskPartTitles.map(
    ([key, title]): Field<DiskUsageView> => ({
      title: title.toUpperCase(),
      kind: 'bytes',
      canDrop: key === 'usedBytes',
      value: (disk) => disk[key],
      // A narrow table drops the columns that have only dashes.
      text: (disk) => (disk[key] === 0 ? '-' : disk[key] === null ? 'unknown' : size(disk[key])),
    }),
  ),
];

type Leftover = DiskUsageView['leftovers'][number];

export const leftoverFields: readonly Field<Leftover>[] = [
  { title: 'LEFTOVER', value: ({ path }) => path },
  { title: 'SIZE', kind: 'bytes', value: ({ bytes }) => bytes },
  { title: 'FROM', isText: true, value: ({ volume }) => describeOrigin(volume) },
];

/** Returns the leftovers of all `disks`, each with its server before its path. */
export function leftoversOn(disks: readonly DiskUsageView[]): Leftover[] {
  return disks.flatMap(({ server, leftovers }) =>
    leftovers.map((left) => ({ ...left, path: `${server}:${left.path}` as Leftover['path'] })),
  );
}
