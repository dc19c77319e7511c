// An amount of bytes or of files in words.
import { formatBytes } from './bytes.ts';
import { counted } from './counted.ts';

export function formatAmount(amount: number, unit: 'bytes' | 'files'): string {
  return unit === 'bytes' ? formatBytes(amount) : counted(amount, 'file');
}
