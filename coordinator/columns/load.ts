// The columns of the load of disks and processes, PURE.

import type { Figure } from '../../shared/model/report/load-words.ts';
import {
  describeDevice,
  describeProcess,
  describeVolumes,
  diskFigures,
  processFigures,
} from '../../shared/model/report/load-words.ts';
import type { DiskLoadView, ProcessLoadView } from '../api/views/iostat-view.ts';
import type { Field } from './field.ts';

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
