// Who may mount a volume, the hosts that it has refused, and the plans that change its clients.
import { readListOf } from '../../../../shared/lib/read-value.ts';
import type { VolumeView } from '../../../api/views/volume-view.ts';
import { useMay } from '../../client/caller.ts';
import { planFor } from '../../client/repairs.ts';
import { useForm } from '../../client/use-form.ts';
import { Section } from '../elements/headings.tsx';
import { Ago } from '../elements/quantities.tsx';
import { Table } from '../elements/table.tsx';
import { Sentence } from '../elements/text.tsx';
import { FormFields } from '../forms/form.tsx';
import { PlanPreview } from '../plans/plan-preview.tsx';

const goal = 'change-access';
const hosts = {
  label: 'Hosts',
  keys: ['allow', 'addedClients', 'removedClients'],
  hint: 'Addresses, networks and declared names, separated by commas',
  placeholder: '10.0.5.0/24',
};

export function VolumeAccess({ volume: { name, access, refusedHosts } }: { readonly volume: VolumeView }) {
  const form = useForm(`access ${name}`, { hosts });
  const isOperator = useMay('operator');
  const clients = readListOf('network', form.values.hosts);
  const ofClosed = [
    planFor(name, 'Allow these …', { goal, addedClients: clients }),
    planFor(name, 'Remove these …', { goal, removedClients: clients }),
  ];
  const choices = [
    ...(access.hosts.includes('*') || clients.length === 0 ? [] : ofClosed),
    planFor(name, clients.length === 0 ? 'Allow only the servers …' : 'Allow only these …', {
      goal,
      allow: clients,
    }),
    planFor(name, 'Open to all hosts …', { goal, allow: ['*'] }),
  ];
  return (
    <Section title="Access">
      <Sentence text={access.sentence} />
      <Table
        caption="Recently refused hosts"
        items={refusedHosts}
        columns={[
          { title: 'Refused host', cell: (host) => host.name ?? host.address },
          { title: 'Last attempt', cell: ({ at }) => <Ago at={at} /> },
          { title: 'To admit it', cell: ({ command }) => <code class="long">{command}</code> },
        ]}
      />
      {isOperator && <FormFields form={form} />}
      <div class="actions">
        <PlanPreview form={form} choices={choices} />
      </div>
    </Section>
  );
}
