// `volume quota` of the simulated Gluster.
import { type Answer, reply } from './answer.ts';
import { setOption } from './change-volume.ts';
import type { Daemon } from './daemon.ts';
import { directoryAt } from './machine.ts';
import { limitAttribute, noBytes, sizeAttribute } from './share-attributes.ts';
import { runTransaction } from './transaction.ts';
import type { World } from './world.ts';

const fileLimitAttribute = 'trusted.glusterfs.quota.limit-objects.1';
const hexOf = (number: string): string => BigInt(number).toString(16).padStart(16, '0');

export async function quotaVolume(world: World, origin: Daemon, words: readonly string[]): Promise<Answer> {
  const [name = '', verb, path = '', bytes = '0'] = words;
  if (verb === 'enable') {
    for (const daemon of world.daemons.values()) {
      for (const at of directoriesOf(daemon, name, ''))
        directoryAt(daemon.machine, at)?.node.xattrs.set(sizeAttribute, noBytes);
    }
    return setOption(world, origin, [name, 'features.quota', 'on']);
  }
  const missing = `Failed to get trusted.gfid attribute on path ${path}. Reason : No such file or directory`;
  const failure = await runTransaction(world, origin, {
    volume: name,
    style: 'Staging failed on',
    validate: (daemon) =>
      directoriesOf(daemon, name, path).every((at) => directoryAt(daemon.machine, at)) ? null : missing,
    commit(daemon) {
      for (const at of directoriesOf(daemon, name, path)) {
        const attributes = directoryAt(daemon.machine, at)?.node.xattrs;
        if (verb === 'remove') attributes?.delete(limitAttribute);
        else if (verb === 'limit-objects') attributes?.set(fileLimitAttribute, hexOf(bytes));
        else {
          attributes?.set(limitAttribute, hexOf(bytes));
          attributes?.set(sizeAttribute, noBytes);
        }
      }
      return null;
    },
  });
  return reply(failure);
}

export function directoriesOf({ volumes, uuid }: Daemon, volume: string, path: string): string[] {
  const bricks = volumes.get(volume)?.bricks ?? [];
  return bricks.filter((brick) => brick.uuid === uuid).map((brick) => `${brick.path}${path}`);
}
