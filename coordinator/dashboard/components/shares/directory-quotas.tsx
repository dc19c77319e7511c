// The quotas that were set by hand in a volume; nothing if it has none.

import { formatAmount } from '../../../../shared/lib/format-amount.ts';
import { atTime } from '../../../../shared/lib/time.ts';
import type { DirectoryQuotaView } from '../../../api/views/directory-quota-view.ts';
import { Section } from '../elements/headings.tsx';
import { Table } from '../elements/table.tsx';

export function DirectoryQuotas({ quotas = [] }: { quotas: readonly DirectoryQuotaView[] | undefined }) {
  if (quotas.length === 0) return null;
  return (
    <Section title="Quotas of directories">
      <Table<DirectoryQuotaView>
        caption="Directories with their usage and quota"
        items={quotas}
        keyOf={({ path, unit }) => `${unit} ${path}`}
        columns={[
          { title: 'Directory', cell: ({ path }) => <code class="long">{path}</code> },
          {
            title: 'Used',
            isNumber: true,
            cell: ({ used, unit }) => (used === null ? '–' : formatAmount(used, unit)),
          },
          { title: 'Quota', isNumber: true, cell: ({ limit, unit }) => formatAmount(limit, unit) },
          {
            title: 'Full',
            isExtra: true,
            cell: ({ fullAt }) => (fullAt === null ? '–' : atTime(fullAt.likely)),
          },
        ]}
      />
    </Section>
  );
}
