// Used and free space: as a bar and as a percentage.
import { usedPercent } from '../../../../shared/lib/percent.ts';
import type { Tone } from '../elements/badge.tsx';
import { Percent } from '../elements/quantities.tsx';

/** Shows the used percentage with a bar, which phones do not show. */
export function Used({ freePercent, isFilled = false }: { freePercent: number | null; isFilled?: boolean }) {
  return (
    <span class="used">
      <span class={`space-bar extra ${spaceTone(freePercent, isFilled)}`} aria-hidden="true">
        <span style={{ width: `${100 - (freePercent ?? 100)}%` }} />
      </span>
      <UsedPercent freePercent={freePercent} isFilled={isFilled} />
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

/**
 * Below 10%, Gluster places new files on other subvolumes. Below 20%, the default policy plans an expansion. A subvolume that `isFilled`
 * needs neither.
 */
export function spaceTone(freePercent: number | null, isFilled = false): Tone {
  if (freePercent === null || isFilled) return 'quiet';
  if (freePercent < 10) return 'critical';
  return freePercent < 20 ? 'warning' : 'good';
}
