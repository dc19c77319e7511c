// The form for a new volume.
import { useState } from 'preact/hooks';
import { readList, readListOf } from '../../../../shared/lib/read-value.ts';
import { TextField } from '../forms/field.tsx';
import { PlanPreview } from '../plans/plan-preview.tsx';

export function VolumeForm({ onClose }: { onClose: () => void }) {
  const [name, setName] = useState('');
  const [type, setType] = useState('replica 3');
  const [size, setSize] = useState('');
  const [tags, setTags] = useState('');
  const [clients, setClients] = useState('');
  const allow = readListOf('network', clients);
  const wanted = { name: name.trim(), type, size: size.trim() || undefined, tags: readList(tags), allow };
  return (
    <>
      <form class="entries" onSubmit={(event) => event.preventDefault()}>
        <h2>Create volume</h2>
        <TextField label="Name" hint="Letters, digits, “_” and “-”" value={name} onInput={setName} />
        <TextField
          label="Type"
          hint="Such as “replica 3 arbiter 1” or “disperse 6 redundancy 2”"
          value={type}
          onInput={setType}
        />
        <TextField
          label="Size"
          hint="The minimum space. If empty, the largest disks are used"
          placeholder="10 TiB"
          value={size}
          onInput={setSize}
        />
        <TextField
          label="Tags"
          hint="Only slots with one of these tags. If empty, any slot"
          value={tags}
          onInput={setTags}
        />
        <TextField
          label="Clients"
          hint="Addresses and networks that may mount it. If empty, only the servers may"
          placeholder="10.0.5.0/24"
          value={clients}
          onInput={setClients}
        />
      </form>
      <div class="actions">
        <PlanPreview
          key={JSON.stringify(wanted)}
          choices={[{ label: 'Preview volume', path: '/v1/volumes', wanted }]}
        />
        <button type="button" onClick={onClose}>
          Cancel
        </button>
      </div>
    </>
  );
}
