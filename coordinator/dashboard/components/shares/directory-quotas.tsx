// The quotas that were set by hand in a volume; nothing if it has none.
import type { DirectoryQuotaView } from '../../../api/views/directory-quota-view.ts';
import { quotaFields } from '../../../columns/volumes.ts';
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
        fields={quotaFields}
        onPhone={['used', 'quota']}
      />
    </Section>
  );
}
