// A bar that shows used and free space.
import { usedPercent } from '../../../shared/lib/percent.ts';
import type { ShareView } from '../../api/views/share-view.ts';
import type { Tone } from './badge.tsx';
import { Percent } from './quantities.tsx';

interface Props {
  readonly sizeBytes: number | null | undefined;
  readonly freeBytes: number | null | undefined;
}

export function SpaceBar({ sizeBytes, freeBytes }: Props) {
  const freePercent = !sizeBytes || freeBytes == null ? null : (100 * freeBytes) / sizeBytes;
  return (
    <span class={`space-bar ${spaceTone(freePercent)}`} aria-hidden="true">
      <span style={{ width: `${100 - (freePercent ?? 100)}%` }} />
    </span>
  );
}

/** Shows the free percentage in a colour for its severity. */
export function FreePercent({ value }: { value: number | null | undefined }) {
  return (
    <span class={`free ${spaceTone(value ?? null)}`}>
      <Percent value={value ?? null} />
    </span>
  );
}

/** Shows the used percentage in the same colour. */
export function UsedPercent({ freePercent }: { freePercent: number | null }) {
  return (
    <span class={`free ${spaceTone(freePercent)}`}>
      {freePercent === null ? (
        <Percent value={null} />
      ) : (
        <span class="quantity">{usedPercent(freePercent)}%</span>
      )}
    </span>
  );
}

/** Below 10%, Gluster places new files on other subvolumes. Below 20%, the default policy plans an expansion. */
export function spaceTone(freePercent: number | null): Tone {
  if (freePercent === null) return 'quiet';
  if (freePercent < 10) return 'critical';
  return freePercent < 20 ? 'warning' : 'good';
}

export function ShareUse({ share: { sizeBytes, usedBytes } }: { share: ShareView }) {
  const freePercent = usedBytes === null ? null : Math.max(0, 100 - (100 * usedBytes) / sizeBytes);
  return <UsedPercent freePercent={freePercent} />;
}
