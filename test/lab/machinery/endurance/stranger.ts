// A host of the lab that no one has named keeps trying to mount the volumes.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '../../../simulation/random.ts';
import { mountCommand } from '../cluster/volume.ts';
import type { Server } from '../servers/server.ts';
import type { Cluster } from './cluster.ts';

const betweenTriesMs = 5_000;
const limitMs = 240_000;

/** Lets Mortar close each volume to all but the clients. The stranger must get in before that, or its failures would prove nothing. */
export async function closeVolumes({ site, servers, clients, stranger, mortar }: Cluster): Promise<void> {
  const addresses = new Set(clients.flatMap(({ address, storageAddress }) => [address, storageAddress]));
  for (const { name } of site.volumes) {
    if (!(await canMount(stranger, servers[0] as Server, name)))
      throw new Error(`${stranger.name} cannot mount ${name} while it is open`);
    // A cluster that has just formed refuses changes.
    for (const endAt = Date.now() + limitMs; ; await sleep(3_000)) {
      const { code, stdout, stderr } = await mortar([
        'volume',
        'allow',
        name,
        '--only',
        '--yes',
        ...addresses,
      ]);
      if (code === 0) break;
      if (Date.now() > endAt) throw new Error(`cannot close ${name}: ${stderr}${stdout}`);
    }
  }
}

/** Resolves with a sentence when the stranger gets in. `onRefusal` is called for each other try. */
export async function keepTrying(
  { site, servers, stranger }: Cluster,
  random: Random,
  signal: AbortSignal,
  onRefusal: () => void,
): Promise<string | null> {
  for (; !signal.aborted; await sleep(betweenTriesMs)) {
    const [source, { name }] = [random.pick(servers), random.pick(site.volumes)];
    if (await canMount(stranger, source, name))
      return `${stranger.name}, which no one has named, has mounted ${name}`;
    onRefusal();
  }
  return null;
}

/** `mount` also succeeds on a host that the bricks refuse. */
async function canMount(host: Server, source: Server, volume: string): Promise<boolean> {
  const script = `try=$(mktemp -d); timeout 30 ${mountCommand(source, volume, '$try')}
    mountpoint --quiet $try && timeout 30 stat --file-system $try >/dev/null && echo mounted; umount --lazy $try; rmdir $try`;
  const { stdout } = await host
    .run(['sh', '-c', script], { timeoutMs: 90_000 })
    .catch(() => ({ stdout: '' }));
  return /^mounted$/m.test(stdout);
}
