// The answers to the tasks that move files. A simulated file is never in use, and may move to any subvolume that stays.
import {
  describeShortfall,
  fits,
  needOf,
  type Room,
} from '../../../agent/privileged/work/moves/program/judge-room.ts';
import { addStays, type Stays, staysOf } from '../../../agent/privileged/work/moves/stays.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { copyBytes, filesOn, freeShareOf, isLeaving, isUp, moveFile, placeOf } from './clients.ts';
import type { TaskAnswers, TaskHost } from './task-answer.ts';
import { movedBytesPerSecond } from './tasks.ts';
import { type BrickConfig, brickName, subvolumesOf, type VolumeConfig } from './volume-config.ts';

/** Much shorter than a real batch, which a stop can interrupt. */
export const batchMs = 2_000;

function locate({ brick, volumeId }: { brick: string; volumeId: string }, { world, daemon }: TaskHost) {
  const config = daemon.volumes.values().find(({ id }) => id === volumeId);
  const sets = config === undefined ? [] : subvolumesOf(config);
  const own = sets.find((set) => set.some(({ uuid, path }) => uuid === daemon.uuid && path === brick));
  if (config === undefined || own === undefined || !config.bricks.every((each) => isUp(world, each)))
    throw new MortarError('command-failed', 'a brick does not respond');
  return { config, sets, own };
}

function roomOf(set: BrickConfig[], config: VolumeConfig, { world }: TaskHost): Room {
  const sizes = set.flatMap((brick) => {
    const share = copyBytes(config, brick, 2 ** 20) / 2 ** 20;
    return share === 0 ? [] : (placeOf(world, brick)?.mount.disk.sizeBytes ?? 1) / share;
  });
  const sizeBytes = Math.min(...sizes);
  return { sizeBytes, freeBytes: sizeBytes * freeShareOf(world, config, set, 0), inodes: 0, freeInodes: 0 };
}

export const moveTasks: Required<Pick<TaskAnswers, 'find-movable' | 'move-files' | 'hand-over'>> = {
  'hand-over'(task, host) {
    const { config } = locate(task, host);
    host.world.layouts.set(config.id, new Set(config.bricks.map(brickName)));
    return null;
  },

  'find-movable'(listing, host) {
    const { config, own } = locate(listing, host);
    const files = filesOn(host.world, config, own).sort(([, a], [, b]) => b - a);
    return { files: files.map(([name]) => [name]), next: null };
  },

  'move-files'(batch, host) {
    const { config, sets, own } = locate(batch, host);
    const room = (set: BrickConfig[]): Room => roomOf(set, config, host);
    const sizes = new Map(filesOn(host.world, config, own));
    const sums = { handled: 0, files: 0, bytes: 0, stays: {} as Stays };
    const needNow = () => (batch.need === 'all' ? 'all' : needOf(room(own), sets.map(room)));
    const others = sets.filter((set) => set !== own && !isLeaving(config, set));
    for (const [name = ''] of batch.files) {
      if (needNow() !== batch.need || sums.bytes > (movedBytesPerSecond * batchMs) / 1_000) break;
      sums.handled += 1;
      const bytes = sizes.get(name);
      if (bytes === undefined) continue;
      const destination = others.find((set) => fits(bytes, room(own), room(set), batch));
      if (destination === undefined) sums.stays = addStays(sums.stays, staysOf('large', name, bytes));
      else {
        moveFile(host.world, config, name, bytes, own, destination);
        [sums.files, sums.bytes] = [sums.files + 1, sums.bytes + bytes];
      }
    }
    return {
      ...sums,
      need: needNow(),
      shortfall: describeShortfall(room(own), sets.map(room)),
    };
  },
};
