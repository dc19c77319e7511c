// The mount command, clients and options of a volume, and the plans that start, stop and delete it.
import type { VolumeView } from '../../../api/views/volume-view.ts';
import { useMay } from '../../client/caller.ts';
import { planFor } from '../../client/repairs.ts';
import { useForm } from '../../client/use-form.ts';
import { Section } from '../elements/headings.tsx';
import { Table } from '../elements/table.tsx';
import { FormFields } from '../forms/form.tsx';
import { PlanPreview } from '../plans/plan-preview.tsx';
import { ClientSetup } from './client-setup.tsx';

interface Props {
  readonly volume: VolumeView;
}

export function VolumeMount({ volume: { mountCommand, hostsLines, hasFirewall, access } }: Props) {
  return (
    <Section title="Mount" aside={<small>as root on a client</small>}>
      <ol class="instructions">
        <ClientSetup hostsLines={hostsLines} />
        {hasFirewall === true && (
          <li>
            Declare its address in <code>cluster.toml</code>, or add it to <code>allow</code> under{' '}
            <code>[firewall]</code>.
          </li>
        )}
        {!access.hosts.includes('*') && <li>Allow its address under Access.</li>}
        <li>
          Mount the volume:
          <pre>{mountCommand}</pre>
        </li>
      </ol>
    </Section>
  );
}

export function VolumeClients({ volume: { clients = [], areClientsKnown } }: Props) {
  return (
    <Section title="Clients">
      <Table
        caption="Clients of the volume"
        items={clients}
        columns={[
          { title: 'Client', cell: ({ name }) => name },
          {
            title: 'Mounts',
            cell: ({ mounts }) => <span class="long">{mounts.join(', ') || 'unknown'}</span>,
          },
        ]}
      />
      {areClientsKnown ? (
        clients.length === 0 && <p>No clients.</p>
      ) : (
        <p>No brick reports all its clients.</p>
      )}
    </Section>
  );
}

const optionFields = {
  option: { label: 'Option', keys: ['options'], placeholder: 'performance.cache-size', isRequired: true },
  value: { label: 'Value', placeholder: '512MB' },
};

export function VolumeOptions({ volume: { name, options } }: Props) {
  const form = useForm(`options ${name}`, optionFields);
  const { option, value } = form.values;
  const isOperator = useMay('operator');
  const change = planFor(name, 'Preview change', {
    goal: 'change-options',
    options: { [option.trim()]: value.trim() },
  });
  const reset = planFor(name, 'Preview reset', { goal: 'reset-options', resetOptions: [option.trim()] });
  return (
    <Section title="Options">
      <Table
        caption="Options that are set"
        items={Object.keys(options).sort()}
        columns={[
          { title: 'Option', cell: (key) => <span class="long">{key}</span> },
          { title: 'Value', cell: (key) => <span class="long">{options[key]}</span> },
        ]}
      />
      {isOperator && <FormFields form={form} />}
      <div class="actions">
        <PlanPreview form={form} choices={[change, reset]} />
      </div>
    </Section>
  );
}

export function VolumeStatus({ volume: { name, status } }: Props) {
  const isAdmin = useMay('admin');
  if (!useMay('operator')) return null;
  const verb = status === 'started' ? 'stop' : 'start';
  return (
    <Section title={verb === 'stop' ? 'Stop or delete' : 'Start or delete'}>
      <div class="actions">
        <PlanPreview
          choices={[
            planFor(name, `Preview ${verb}`, { goal: `${verb}-volume` }),
            ...(isAdmin ? [planFor(name, 'Preview deletion', { goal: 'delete-volume' })] : []),
          ]}
        />
      </div>
      <p class="fine">Only an admin can delete a volume. Its files stay until they are purged.</p>
    </Section>
  );
}
