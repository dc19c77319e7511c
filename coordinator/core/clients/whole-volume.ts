// Who may mount a whole volume, and not only a share. The S3 service runs code that is stored with objects, because Swift stores them as Python
// objects. So only servers may reach them, which run such code anyway.
import { type Machine, namesOf } from '../../../shared/model/declared/declared-cluster.ts';
import { declaredAddressesOf } from '../../../shared/model/declared/storage-network.ts';
import { listed } from '../cluster/wording.ts';
import { readAllowList } from './allow-list.ts';

/**
 * Why objects in `volume` would not be safe, as a sentence; null if only `servers` can mount the directory of all shares, or one above it.
 * `allow` is the value of auth.allow. Without it, all hosts can.
 */
export function whyUnsafeForObjects(
  volume: string,
  allow: string | undefined,
  servers: readonly Machine[],
): string | null {
  const known = new Set([
    '127.0.0.1',
    'localhost',
    ...servers.flatMap((each) => [...declaredAddressesOf(each), ...namesOf(each)]),
  ]);
  const others = [...readAllowList(allow ?? '*')]
    .filter(([directory]) => '/shares/'.startsWith(directory.replace(/\/*$/, '/')))
    .flatMap(([, hosts]) => [...hosts].filter((host) => !known.has(host)));
  if (others.length === 0) return null;
  const who = others.includes('*') ? 'all hosts' : listed(others);
  return `${who} can mount the whole volume ${volume}, so they could read the keys of S3 clients and run programs on the gateway. To let only the servers mount the whole volume, remove its declared mounts on clients, and run: mortar volume allow ${volume} --only. Clients can still mount their shares`;
}
