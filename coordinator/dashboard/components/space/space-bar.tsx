// Used and free space: as a bar, as a percentage, and as columns of a table.
import { usedPercent } from '../../../../shared/lib/percent.ts';
import type { ServerSummary } from '../../../api/views/server-view.ts';
import type { Tone } from '../elements/badge.tsx';
import { Percent, Size } from '../elements/quantities.tsx';
import type { Column } from '../elements/table.tsx';

interface Space {
  readonly sizeBytes?: number | null;
  readonly freeBytes?: number | null;
  readonly isFilled?: boolean;
}

function SpaceBar({ isFilled, ...space }: Space) {
  const freePercent = freePercentOf(space);
  return (
    <span class={`space-bar ${spaceTone(freePercent, isFilled)}`} aria-hidden="true">
      <span style={{ width: `${100 - (freePercent ?? 100)}%` }} />
    </span>
  );
}

/** Shows the free percentage in a colour for its severity. */
export function FreePercent({ value, isFilled }: { value: number | null | undefined; isFilled?: boolean }) {
  return (
    <span class={`free ${spaceTone(value ?? null, isFilled)}`}>
      <Percent value={value ?? null} />
    </span>
  );
}

/** Shows the used percentage in the same colour. */
export function UsedPercent({ freePercent, isFilled }: { freePercent: number | null; isFilled?: boolean }) {
  return (
    <span class={`free ${spaceTone(freePercent, isFilled)}`}>
      {freePercent === null ? (
        <Percent value={null} />
      ) : (
        <span class="quantity">{usedPercent(freePercent)}%</span>
      )}
    </span>
  );
}

/** Explains the colour of a subvolume that is nearly full but needs nothing. */
export function FilledNote() {
  return (
    <small class="filled" title="Its files have room to grow, and new files have room on other subvolumes">
      files have room
    </small>
  );
}

/** Returns the free percentage of `space`; null if it is unknown. */
export function freePercentOf(space: Space | null): number | null {
  return !space?.sizeBytes || space.freeBytes == null ? null : (100 * space.freeBytes) / space.sizeBytes;
}

/**
 * Below 10%, Gluster places new files on other subvolumes. Below 20%, the default policy plans an expansion. A subvolume that `isFilled`
 * needs neither.
 */
export function spaceTone(freePercent: number | null, isFilled = false): Tone {
  if (freePercent === null || isFilled) return 'quiet';
  if (freePercent < 10) return 'critical';
  return freePercent < 20 ? 'warning' : 'good';
}

/** Returns a column with a bar, which phones do not show. */
export function barColumn<T>(title: string, spaceOf: (item: T) => Space | null): Column<T> {
  return { title, isExtra: true, cell: (item) => <SpaceBar {...spaceOf(item)} /> };
}

export function sizeColumn<T>(
  title: string,
  bytesOf: (item: T) => number | null,
  { isExtra = false } = {},
): Column<T> {
  return { title, isNumber: true, isExtra, cell: (item) => <Size bytes={bytesOf(item)} /> };
}

/** The columns that the lists of servers and of zones share. */
export const spaceColumns: readonly Column<Pick<ServerSummary, 'space'>>[] = [
  barColumn('Used', ({ space }) => space),
  sizeColumn('Free', ({ space }) => space?.freeBytes ?? null),
  {
    title: 'Free (fullest disk)',
    isNumber: true,
    isExtra: true,
    cell: ({ space }) => <FreePercent value={space?.leastFreePercent} />,
  },
];
