// The form for a new share, and for the size and the clients of an existing one.

import { useState } from 'preact/hooks';
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { readListOf } from '../../../../shared/lib/read-value.ts';
import type { ShareView } from '../../../api/views/share-view.ts';
import { questions } from '../../client/questions.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { ChoiceField, TextField } from '../forms/field.tsx';
import { ShareAction } from './share-action.tsx';

const yesNo = { no: 'No', yes: 'Yes' } as const;
const rootUsers = { squashed: 'Is the user 65534', root: 'Is root' } as const;

interface Props {
  /** The share to change. Null to create one. */
  readonly existing: ShareView | null;
  readonly onClose: () => void;
}

export function ShareForm({ existing, onClose }: Props) {
  const volumes = useAnswer(questions.names()).value?.volumes ?? [];
  const [name, setName] = useState('');
  const [chosen, choose] = useState<string | null>(null);
  const [before] = useState({
    size: existing === null ? '' : formatBytes(existing.sizeBytes),
    clients: existing?.allow.join(', ') ?? '',
    nfs: existing?.nfs === true ? ('yes' as const) : ('no' as const),
    root: existing?.rootSquash === false ? ('root' as const) : ('squashed' as const),
  });
  const [size, setSize] = useState(before.size);
  const [clients, setClients] = useState(before.clients);
  const [objects, setObjects] = useState<'no' | 'yes'>('no');
  const [nfs, setNfs] = useState<'no' | 'yes'>(before.nfs);
  const [root, setRoot] = useState<'squashed' | 'root'>(before.root);
  const [owner, setOwner] = useState('');
  const volume = chosen ?? volumes[0] ?? '';
  const settings = {
    sizeBytes: size.trim(),
    allow: readListOf('network', clients),
    nfs: nfs === 'yes',
    rootSquash: nfs === 'no' || root === 'squashed',
  };
  // Others may have changed the rest meanwhile.
  const changes = {
    ...(size !== before.size && { sizeBytes: settings.sizeBytes }),
    ...(clients !== before.clients && { allow: settings.allow }),
    ...(nfs !== before.nfs && { nfs: settings.nfs }),
    ...(root !== before.root && { rootSquash: settings.rootSquash }),
  };
  const wanted =
    existing === null
      ? {
          name: name.trim(),
          create: { ...settings, volume, s3: objects === 'yes', owner: owner.trim() || undefined },
        }
      : { name: existing.name, change: changes };
  return (
    <form class="entries" onSubmit={(event) => event.preventDefault()}>
      <h2>{existing === null ? 'Create share' : `Change ${existing.name}`}</h2>
      {existing === null && (
        <>
          <TextField label="Name" hint="Lower-case letters, digits and “-”" value={name} onInput={setName} />
          <ChoiceField label="Volume" value={volume} choices={volumes} onChange={choose} />
          <ChoiceField label="S3 and Swift" value={objects} choices={yesNo} onChange={setObjects} />
          <TextField
            label="Owner"
            hint="UID or UID:GID. If empty: root, or 65534 with NFS"
            placeholder="1000:1000"
            value={owner}
            onInput={setOwner}
          />
        </>
      )}
      <TextField label="Size" placeholder="200 GiB" value={size} onInput={setSize} />
      <TextField
        label="Clients"
        hint="Addresses and networks, separated by commas"
        placeholder="10.0.5.0/24"
        value={clients}
        onInput={setClients}
      />
      <ChoiceField label="NFS" value={nfs} choices={yesNo} onChange={setNfs} />
      {nfs === 'yes' && (
        <ChoiceField label="Root on a client" value={root} choices={rootUsers} onChange={setRoot} />
      )}
      <div class="actions">
        <ShareAction wanted={wanted} onDone={onClose}>
          {existing === null ? 'Create share' : 'Save share'}
        </ShareAction>
        <button type="button" onClick={onClose}>
          Close
        </button>
      </div>
    </form>
  );
}
