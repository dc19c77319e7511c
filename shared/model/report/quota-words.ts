// The amounts of quotas in words. It loads no schema, so the command starts quickly.
import { formatBytes } from '../../lib/bytes.ts';
import { counted } from '../../lib/counted.ts';
import type { QuotaUnit } from './directory-quota.ts';

export function formatAmount(amount: number, unit: QuotaUnit): string {
  return unit === 'bytes' ? formatBytes(amount) : counted(amount, 'file');
}
