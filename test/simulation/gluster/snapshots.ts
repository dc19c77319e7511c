// `snapshot create` and `delete` of the simulated Gluster: a snapshot is two files in the store. It has no bricks, and takes no space.
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { type Answer, reply } from './answer.ts';
import type { Daemon } from './daemon.ts';
import { makeDirectories, removeWhole, writeWhole } from './machine.ts';
import { storeDirectory } from './store-files.ts';
import { runTransaction } from './transaction.ts';
import type { World } from './world.ts';

const directory = `${storeDirectory}/snaps`;

export function snapshotIdOf(name: string): string {
  return `${sha256Hex(name).slice(0, 8)}-0000-4000-8000-000000000000`;
}

export async function createSnapshot(
  world: World,
  origin: Daemon,
  [name = '', volume = '', , , description]: readonly string[],
): Promise<Answer> {
  const info = [
    `snap-id=${snapshotIdOf(name)}`,
    'status=2',
    `time-stamp=${Math.floor(world.clock.now() / 1000)}`,
  ];
  if (description !== undefined) info.push(`desc=${description}`);
  const failure = await runTransaction(world, origin, {
    volume,
    style: 'Pre Validation failed on',
    validate: (daemon) => (exists(daemon, name) ? `Snapshot ${name} already exists` : null),
    commit({ machine }) {
      writeWhole(machine, `${directory}/${name}/info`, `${info.join('\n')}\n`);
      writeWhole(
        machine,
        `${directory}/${name}/${'0'.repeat(32)}/info`,
        `status=2\nparent_volname=${volume}\n`,
      );
      return null;
    },
  });
  return reply(failure);
}

export async function deleteSnapshot(
  world: World,
  origin: Daemon,
  [name = '']: readonly string[],
): Promise<Answer> {
  const failure = await runTransaction(world, origin, {
    volume: name,
    style: 'Pre Validation failed on',
    validate: (daemon) => (exists(daemon, name) ? null : `Snapshot (${name}) does not exist`),
    commit({ machine }) {
      removeWhole(machine, `${directory}/${name}`);
      return null;
    },
  });
  return reply(failure);
}

function exists({ machine }: Daemon, name: string): boolean {
  return makeDirectories(machine, directory).entries.has(name);
}
