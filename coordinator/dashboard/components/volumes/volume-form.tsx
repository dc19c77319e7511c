// The form for a new volume.
import { readList, readListOf } from '../../../../shared/lib/read-value.ts';
import { useForm } from '../../client/use-form.ts';
import { CloseButton, FormFields } from '../forms/form.tsx';
import { PlanPreview } from '../plans/plan-preview.tsx';

const fields = {
  name: { label: 'Name', hint: 'Letters, digits, “_” and “-”', isRequired: true },
  type: {
    label: 'Type',
    hint: 'Such as “replica 3 arbiter 1” or “disperse 6 redundancy 2”',
    initial: 'replica 3',
  },
  size: {
    label: 'Size',
    hint: 'The minimum space. If empty, the largest disks are used',
    placeholder: '10 TiB',
  },
  tags: { label: 'Tags', hint: 'Only slots with one of these tags. If empty, any slot' },
  allow: {
    label: 'Clients',
    hint: 'Addresses and networks that may mount it. If empty, only the servers may',
    placeholder: '10.0.5.0/24',
  },
};

export function VolumeForm({ onClose }: { onClose: () => void }) {
  const form = useForm('new volume', fields);
  const { name, type, size, tags, allow } = form.values;
  const wanted = {
    name: name.trim(),
    type,
    size: size.trim() || undefined,
    tags: readList(tags),
    allow: readListOf('network', allow),
  };
  return (
    <>
      <FormFields form={form} title="Create volume" />
      <div class="actions">
        <PlanPreview
          form={form}
          choices={[{ label: 'Preview volume', path: '/v1/volumes', wanted }]}
          onCreated={onClose}
        />
        <CloseButton form={form} label="Cancel" onClose={onClose} />
      </div>
    </>
  );
}
