// Describes the usage of a volume's subvolumes.
import { counted } from '../../../../shared/lib/counted.ts';

/** Returns `3 subvolumes, 20% to 70% used`. */
export function describeUse(usedPercents: readonly (number | null)[]): string {
  const known = usedPercents.filter((used) => used !== null);
  if (known.length === 0) return 'usage unknown';
  const [least, most] = [Math.min(...known), Math.max(...known)];
  const range = least === most ? `${most}%` : `${least}% to ${most}%`;
  return `${counted(usedPercents.length, 'subvolume')}, ${range} used`;
}
