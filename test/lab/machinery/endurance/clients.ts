// Two clients keep changing the files of each volume through their own mounts. Others read them through new mounts.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '../../../simulation/random.ts';
import { mountCommand } from '../cluster/volume.ts';
import type { Bind } from '../host/lab-record.ts';
import { toolPath } from '../host/run-command.ts';
import type { Server } from '../servers/server.ts';
import type { Cluster } from './cluster.ts';
import type { Answer, Change, Listing } from './files/change.ts';
import { largeBlocks } from './files/draw-change.ts';
import { createVolumeRecord, type VolumeRecord } from './files/volume-record.ts';
import type { SiteVolume } from './site.ts';

export const clientBind: Bind = {
  host: join(import.meta.dirname, 'files'),
  server: '/opt/client',
  readOnly: true,
};
const program = ['/usr/lib/mortar/bin/node', '--disable-warning=ExperimentalWarning', '/opt/client/main.ts'];

const betweenChangesMs = 300;
/** Each client starts with so many, which brings a volume near its threshold. */
const firstFiles = 7;
/** Longer than a client waits for a lost server. */
const hangMs = 90_000;
/** A deletion or rename that takes longer is the hazard `deletions-hang`. */
const remountMs = 150_000;
const readMs = 300_000;

export type Clients = Awaited<ReturnType<typeof startClients>>;

export interface ClientEvents {
  /** A create has failed for lack of space. */
  onFull(volume: string): void;
  /** The removal of a name has hung, and its mount is replaced. */
  onRemount(volume: string, change: Change): void;
}

export async function startClients(
  { site, clients, servers }: Cluster,
  random: Random,
  { onFull, onRemount }: ClientEvents,
) {
  const records = new Map<string, VolumeRecord>();
  const counts = { acknowledged: 0, failed: 0 };
  let isStopped = false;

  async function startWriter(client: Server, siteVolume: SiteVolume): Promise<{ ended: Promise<void> }> {
    const volume = siteVolume.name;
    const record = records.getOrInsertComputed(volume, () => createVolumeRecord(Date.now));
    const own = random.stream(`${client.name} ${volume}`);
    const mount = mountFully(own.pick(servers), siteVolume, `/mnt/${volume}`);
    await client.sh(`mkdir -p /mnt/${volume}; ${mount}`);
    const [command = '', ...words] = client.enter([...program, 'change', `/mnt/${volume}`]);
    const child = spawn(command, words, { env: { PATH: toolPath }, stdio: ['pipe', 'pipe', 'inherit'] });
    // It ends with the lab.
    child.stdin.on('error', () => undefined);
    const answers = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    const make = async (change: Change): Promise<Answer> => {
      child.stdin.write(`${JSON.stringify(change)}\n`);
      const answered = answers.next();
      if (['delete', 'orphan', 'rename'].includes(change.kind) && !(await endsWithin(remountMs, answered))) {
        onRemount(volume, change);
        record.loseConnections();
        await client.sh(
          `pkill -KILL -f '^[^ ]*/glusterfs .* /mnt/${volume}$'; umount --lazy /mnt/${volume}; ${mount}`,
        );
      }
      const answer: Answer = JSON.parse((await answered).value ?? '"no answer"');
      if (change.kind === 'reread' || change.kind === 'close') return answer;
      counts[answer === 'ok' ? 'acknowledged' : 'failed'] += 1;
      if (answer === 'ENOSPC' && change.kind === 'create') onFull(volume);
      // Each failure takes a file out of use.
      if (answer !== 'ok') await sleep(5 * betweenChangesMs);
      return answer;
    };
    for (let n = 0; n < firstFiles; n += 1) await record.create(client.name, own, largeBlocks, make);
    const keepChanging = async (): Promise<void> => {
      for (; !isStopped; await sleep(betweenChangesMs)) await record.change(client.name, own, make);
      child.stdin.end();
    };
    return { ended: keepChanging() };
  }

  const writers = await Promise.all(
    clients.flatMap((client) => site.volumes.map((volume) => startWriter(client, volume))),
  );
  return {
    records: records as ReadonlyMap<string, VolumeRecord>,
    counts,
    /** Resolves with false if a change still hangs. */
    stop(): Promise<boolean> {
      isStopped = true;
      return endsWithin(hangMs, Promise.all(writers.map((writer) => writer.ended)));
    },
  };
}

function endsWithin(limitMs: number, work: Promise<unknown>): Promise<boolean> {
  return Promise.race([work.then(() => true), sleep(limitMs, false, { ref: false })]);
}

/** Only with `selinux` does a mount show capabilities. Mortar prints `use-readdirp=no` in the mount command of a dispersed volume. */
function mountFully(source: Server, { name, shape }: SiteVolume, mountPoint: string): string {
  const options = ['acl', 'selinux', ...(shape.startsWith('disperse') ? ['use-readdirp=no'] : [])];
  return `${mountCommand(source, name, mountPoint)} -o ${options.join()}`;
}

/** Reads all files through a new mount. If that fails, the listing has the error of its root. */
export async function readVolume(client: Server, source: Server, volume: SiteVolume): Promise<Listing> {
  const script = `fresh=$(mktemp -d); ${mountFully(source, volume, '$fresh')} >&2; mountpoint --quiet $fresh
    trap 'umount --lazy $fresh' EXIT; ${program.join(' ')} read $fresh`;
  return await client.sh(script, { timeoutMs: readMs }).then(JSON.parse, (error) => ({ '': `${error}` }));
}
