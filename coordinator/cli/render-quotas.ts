// The table of the quotas that were set by hand in a volume.

import { formatAmount } from '../../shared/lib/format-amount.ts';
import { atTime } from '../../shared/lib/time.ts';
import type { DirectoryQuotaView } from '../api/views/directory-quota-view.ts';
import { renderTable } from './table.ts';

/** Empty if there are none. */
export function renderQuotas(quotas: readonly DirectoryQuotaView[], width: number | null): string {
  const rows = quotas.map(({ path, unit, limit, used, fullAt }) => {
    const amount = (value: number): string => formatAmount(value, unit);
    return [
      path,
      used === null ? '-' : amount(used),
      amount(limit),
      fullAt === null ? '-' : atTime(fullAt.likely),
    ];
  });
  const columns = [
    { title: 'DIRECTORY' },
    { title: 'USED', align: 'right' },
    { title: 'QUOTA', align: 'right' },
    { title: 'FULL' },
  ] as const;
  return rows.length === 0 ? '' : renderTable(columns, rows, width);
}
