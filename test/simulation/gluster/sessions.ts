// `volume geo-replication` of the simulated Gluster: a session is a line in the store of its volume. Nothing is copied.
import { type Answer, reply } from './answer.ts';
import { runDirectory } from './bricks.ts';
import type { Daemon } from './daemon.ts';
import { startProcess, writeWhole } from './machine.ts';
import { storeDirectory, storeVolume } from './store-files.ts';
import { runTransaction } from './transaction.ts';
import { nextGeneration } from './volume-config.ts';
import type { World } from './world.ts';

const line = 'secondary1';
const statusAfter: Readonly<Record<string, string>> = {
  start: 'Started',
  resume: 'Started',
  pause: 'Paused',
  stop: 'Stopped',
};

export async function replicateVolume(
  world: World,
  origin: Daemon,
  [name = '', target = '', verb, ...words]: readonly string[],
): Promise<Answer> {
  const refuse = (text: string): Answer => reply({ text, errno: 30_800 });
  const isThere = origin.volumes.get(name)?.options.has(line) === true;
  const status = statusAfter[verb ?? ''];
  if (status !== undefined && isThere) return changeSession(world, origin, { volume: name, target, status });
  if (verb !== 'create')
    return isThere ? reply(null) : refuse(`No session between ${name} and ${target} exists.`);
  if (isThere)
    return words.includes('force')
      ? reply(null)
      : refuse(`Session between ${name} and ${target} is already created.`);
  const failure = await runTransaction(world, origin, {
    volume: name,
    style: 'Staging failed on',
    validate: ({ volumes }) => (volumes.has(name) ? null : `Volume name ${name} does not exist`),
    commit(daemon) {
      const config = daemon.volumes.get(name);
      if (config === undefined) return `Volume name ${name} does not exist`;
      const options = new Map([...config.options, [line, `${origin.uuid}:ssh://${target}`] as const]);
      storeVolume(daemon, nextGeneration(config, { options }));
      writeStatus(daemon, name, target, 'Created');
      return null;
    },
  });
  return reply(failure);
}

/** Gives each server a monitor with that status. Its workers are active at once. */
async function changeSession(
  world: World,
  origin: Daemon,
  { volume, target, status }: Record<'volume' | 'target' | 'status', string>,
): Promise<Answer> {
  const failure = await runTransaction(world, origin, {
    volume,
    style: 'Staging failed on',
    validate: () => null,
    commit(daemon) {
      const { pid } = startProcess(daemon.machine, ['python3', 'gsyncd.py', '--monitor']);
      writeWhole(
        daemon.machine,
        `${runDirectory}/gsyncd-${namesOf(volume, target).join('-')}.pid`,
        `${pid}\n`,
      );
      writeStatus(daemon, volume, target, status);
      return null;
    },
  });
  return reply(failure);
}

function writeStatus({ machine, volumes }: Daemon, volume: string, target: string, status: string): void {
  const session = namesOf(volume, target).join('_');
  const directory = `${storeDirectory}/geo-replication/${session}`;
  writeWhole(machine, `${directory}/monitor.status`, status);
  for (const { path } of volumes.get(volume)?.bricks ?? [])
    writeWhole(
      machine,
      `${directory}/brick_${encodeURIComponent(path)}.status`,
      '{"worker_status": "Active"}',
    );
}

/** Returns the volume, the other host and the other volume, which name the files of a session. */
function namesOf(volume: string, target: string): string[] {
  return [volume, ...target.replace(/^.*@/, '').split('::')];
}
