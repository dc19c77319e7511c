// Finds and ends self-heal daemons without the help of glusterd, which can lose one. When it starts, it launches the daemon once for each
// peer that connects, and again after copying a volume. Only one process gets the socket, but the pid file may name another one. That
// process is lost: glusterd shows it as down and never stops it, and each new one ends because the socket is taken.
import { join } from 'node:path';
import { wait } from '../../../../shared/runtime/clock.ts';
import { unlessMissing } from '../../../../shared/runtime/files.ts';
import {
  findHealDaemon,
  isHealDaemonUp,
  readCommandLine,
  readOrEmpty,
  wordAfter,
} from '../../gluster/gluster-processes.ts';
import { readStore, type StoredVolume } from '../../gluster/read-store.ts';
import type { StepEdges } from '../verb.ts';

interface HealDaemon {
  readonly pid: number;
  /** That of its first volume, whose socket it has. */
  readonly volfile: string | undefined;
}

const endLimitMs = 5_000;
const pollMs = 100;

/** The processes of the glusterd with this UUID. /proc also has those of containers. */
export async function listHealDaemons(uuid: string, edges: StepEdges): Promise<HealDaemon[]> {
  const { filesystem, procDirectory } = edges;
  const names = (await unlessMissing(filesystem.readdir(procDirectory))) ?? [];
  const daemons: HealDaemon[] = [];
  for (const pid of names.map(Number).filter(Number.isInteger)) {
    // Unlike its command line, the name of a process can be read while it hangs.
    if ((await readOrEmpty(filesystem, join(procDirectory, `${pid}`, 'comm'))) !== 'glusterfs\n') continue;
    const words = await readCommandLine(pid, edges);
    if (
      wordAfter(words, '--process-name') === 'glustershd' &&
      words.includes(`*replicate*.node-uuid=${uuid}`)
    )
      daemons.push({ pid, volfile: wordAfter(words, '--volfile-id') });
  }
  return daemons;
}

/** Waits until they have released their sockets. The next daemon repeats an interrupted heal. */
export async function endHealDaemons(daemons: readonly HealDaemon[], edges: StepEdges): Promise<void> {
  if (daemons.length === 0) return;
  const { clock, filesystem, procDirectory } = edges;
  const pids = daemons.map(({ pid }) => `${pid}`);
  const args = ['-c', 'kill -KILL "$@"', 'sh', ...pids];
  await edges.runCommand({ file: '/bin/sh', args, timeoutMs: endLimitMs, maxOutputBytes: 64 * 1024 });
  const endsAt = clock.elapsed() + endLimitMs;
  for (const pid of pids)
    while (clock.elapsed() < endsAt && (await readOrEmpty(filesystem, join(procDirectory, pid, 'comm'))))
      await wait(clock, pollMs);
}

/** Ends the lost process that keeps the daemon of `volume` from starting, if there is one. Returns the other volumes that it has served. */
export async function endLostHealDaemon(volume: string, edges: StepEdges): Promise<StoredVolume[]> {
  if ((await isHealDaemonUp(volume, edges)) !== false) return [];
  // Usually there is none, so a store that cannot be read must not prevent the start.
  const store = await readStore(edges, edges.storeDirectory).catch(() => null);
  if (store === null) return [];
  const { uuid, volumes } = store;
  const lost = (await listHealDaemons(uuid, edges)).filter(({ volfile }) => volfile === `shd/${volume}`);
  const served: StoredVolume[] = [];
  for (const each of volumes) {
    const own = await findHealDaemon(each.name, edges);
    if (lost.some(({ pid }) => pid === own)) served.push(each);
  }
  await endHealDaemons(lost, edges);
  return served;
}
