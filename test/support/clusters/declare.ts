// Short form of a declared cluster: `{ alpha: '10.0.0.1 gluster1' }` is a server with an alias; a value that starts with "client:" is a
// client.
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../shared/model/names.ts';

export function declare(
  machines: Readonly<Record<string, string>>,
  drift: DeclaredCluster['configuration']['drift'] = 'repair',
): DeclaredCluster {
  const all = Object.entries(machines).map(([key, words]) => {
    const [address = '', ...aliases] = words.split(' ') as ServerName[];
    const isClient = key.startsWith('client:');
    return { isClient, machine: { name: key.replace('client:', '') as ServerName, address, aliases } };
  });
  const of = (isClient: boolean) =>
    all.filter((each) => each.isClient === isClient).map(({ machine }) => machine);
  return { servers: of(false), clients: of(true), volumes: [], configuration: { drift } };
}
