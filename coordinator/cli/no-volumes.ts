// An empty list of volumes or bricks is only a fact if the servers could be read.
import type { HealthView } from '../api/views/health-view.ts';
import type { List } from './list/list.ts';
import { printable } from './table.ts';

/** Returns the text for `list` without items. */
export function describeNoVolumes(
  { empty }: Pick<List<never>, 'empty'>,
  { volumesUnknown }: HealthView,
): string {
  return volumesUnknown === undefined ? empty : `The volumes are unknown: ${printable(volumesUnknown)}\n`;
}
