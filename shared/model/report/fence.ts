// The fence that keeps a brick from starting: an empty, read-only mount over its indices, without which its process ends at once. The files
// stay visible on its server, and a reboot leaves nothing of it.
import type { Static } from 'typebox';
import type { MountTable } from '../../lib/mount-table.ts';
import { OneOf, otherwise } from '../schema.ts';

const fences = ['unproved', 'misplaced'] as const;

/** unproved: it may lack changes, and waits for its repair. misplaced: its directory is another brick of the volume. */
export const Fence = OneOf(fences, otherwise('unproved'));
export type Fence = Static<typeof Fence>;

export interface Fenced {
  /** Without symbolic links. */
  readonly brick: string;
  readonly fence: Fence;
  readonly mountId: number;
}

export function sourceOf(fence: Fence): string {
  return `mortar-fence-${fence}`;
}

export function fencePointOf(brick: string): string {
  return `${brick}/.glusterfs/indices`;
}

export function listFences({ visible }: MountTable): Fenced[] {
  return visible.flatMap(({ id, source, mountPoint }) => {
    const fence = fences.find((each) => sourceOf(each) === source);
    return fence === undefined
      ? []
      : { brick: mountPoint.slice(0, -fencePointOf('').length), fence, mountId: id };
  });
}
