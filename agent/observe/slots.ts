// Compares the offered slots with the mounted filesystems. The mount table is checked first: the directory of an unmounted disk still
// exists, and a brick created in it would fill the root filesystem. Only a root slot may be there.

import { describeError, MortarError, systemCodeOf } from '../../shared/lib/errors.ts';
import { isReadOnly, isWithin, type MountTable } from '../../shared/lib/mount-table.ts';
import { whyNoBrickPath } from '../../shared/model/declared/mount-rules.ts';
import { vacancyPath } from '../../shared/model/report/lost-disk.ts';
import { isRootSlot, missingDiskOf, type Slot, type SlotProblem } from '../../shared/model/report/slot.ts';
import type { AgentConfig } from '../../shared/protocol/agent-config.ts';
import type { LookValue } from '../../shared/protocol/privileged.ts';
import { unlessMissing } from '../../shared/runtime/files.ts';
import type { OneAtATime } from '../../shared/runtime/one-at-a-time.ts';
import { parseFstab } from '../../shared/runtime/parse-fstab.ts';
import { askForDisks, judgeUnmounted } from './disks.ts';
import type { FileStatus, Files } from './files.ts';
import { brickFilesystemTypes } from './filesystems.ts';
import type { Mounts, Observer } from './observer.ts';

type SlotConfig = AgentConfig['slots'][number];
type Problem = NonNullable<Slot['problem']>;

/** Enough to find a free name; a directory with more entries is not readable for people anyway. */
const maxEntries = 1000;
/** Listing a directory takes milliseconds on a healthy disk, and some seconds if the disk must spin up. */
const slotLimitMs = 5_000;

/** Creates the observer of `slots`. An unusable slot is reported with its problem; one that hangs does not affect the others. */
export function observeSlots(
  offered: () => readonly SlotConfig[],
  files: Files,
  mounts: Mounts,
  oneAtATime: OneAtATime,
  lookAtDisks: () => Promise<LookValue<'disks'>>,
): Observer<'slots'> {
  return {
    limitMs: 15_000,
    async look() {
      const slots = offered();
      const diskOf = await askForDisks(slots, lookAtDisks, oneAtATime);
      const table = mounts.read();
      let root: ReturnType<Files['stat']> | undefined;
      const statOfRoot = () => {
        root ??= files.stat('/');
        return root;
      };
      return Promise.all(
        slots.map(async (slot): Promise<Slot> => {
          const { path, mountPoint, tags, keepFreePercent } = slot;
          const found = slot.disk === undefined ? null : diskOf(slot);
          const description = {
            path,
            mountPoint,
            tags,
            ...(found && { disk: found.disk }),
            ...(keepFreePercent !== undefined && { keepFreePercent }),
          };
          const noBricks = whyNoBrickPath(path);
          if (noBricks !== null) {
            const sentence = `${path} cannot hold bricks: ${noBricks}`;
            return { ...description, problem: problem('disk-refused', sentence), entries: null };
          }
          const mountProblem = judgeMount(slot, table);
          if (table.mountAt(mountPoint) === null && (await isVacant(slot, found?.disk, files))) {
            const sentence = `its dead disk was released, and no new one is ready${found?.disk ? `: ${found.disk.sentence}` : ''}`;
            return { ...description, problem: problem('unmounted', sentence), entries: null, isVacant: true };
          }
          if (mountProblem?.code === 'unmounted' && found !== null) {
            return { ...description, ...judgeUnmounted(found, mountProblem) };
          }
          if (mountProblem) return { ...description, problem: mountProblem, entries: null };
          try {
            const content = await oneAtATime.run(`the slot ${slot.path}`, slotLimitMs, () =>
              readSlot(slot, files, statOfRoot),
            );
            return { ...description, ...content };
          } catch (error) {
            return { ...description, problem: unreadable(slot, error), entries: null };
          }
        }),
      );
    },
  };
}

async function isVacant({ mountPoint }: SlotConfig, disk: Slot['disk'], files: Files): Promise<boolean> {
  if (disk != null && disk.state !== 'refused') return false;
  return (await files.stat(vacancyPath(mountPoint)).catch(() => null)) !== null;
}

/** Returns the problem that the mount table alone shows for `slot`, or null. */
function judgeMount(slot: SlotConfig, table: MountTable): Problem | null {
  const { path, mountPoint } = slot;
  const mount = table.mountAt(mountPoint);
  const root = table.mountOf('/');
  if (!isWithin(path, mountPoint)) {
    return problem('unmounted', `${path} is not below ${mountPoint}, which is configured as its mount point`);
  }
  if (mount === null) {
    const lies = table.mountOf(mountPoint) === root ? ', so it is on the root filesystem' : '';
    return problem('unmounted', `nothing is mounted on ${mountPoint}${lies}`);
  }
  if (mount.deviceNumber === root.deviceNumber && !isRootSlot(slot)) {
    return problem('on-root-filesystem', `${path} is on the root filesystem, which bricks would fill`);
  }
  if (!brickFilesystemTypes.has(mount.type)) {
    const usable = [...brickFilesystemTypes].join(', ');
    return problem(
      'unsupported-filesystem',
      `${mountPoint} is ${mount.type.slice(0, 64)}, but bricks require one of ${usable}`,
    );
  }
  if (isReadOnly(mount)) {
    return problem('read-only', `the filesystem on ${mountPoint} is mounted read-only`);
  }
  const deepest = table.mountOf(path);
  if (deepest !== mount && isRootSlot(slot)) {
    const sentence = `${path} is on ${deepest.mountPoint}, not on the root filesystem: offer it in slots instead of root_slot`;
    return problem('disk-refused', sentence);
  }
  if (deepest !== mount) {
    return problem('unmounted', `${path} is on ${deepest.mountPoint}, not on ${mountPoint} as configured`);
  }
  return null;
}

async function readSlot(
  slot: SlotConfig,
  files: Files,
  statOfRoot: () => ReturnType<Files['stat']>,
): Promise<Pick<Slot, 'problem' | 'entries'>> {
  const misplaced = isRootSlot(slot) ? await judgeFstab(slot, files) : null;
  if (misplaced) return { problem: misplaced, entries: null };
  const ofPath = files.stat(slot.path);
  const [status, mountStatus, rootStatus] = await Promise.all([
    ofPath,
    slot.mountPoint === slot.path ? ofPath : files.stat(slot.mountPoint),
    statOfRoot(),
  ]);
  // The directory is created with its first brick.
  if (status === null && isRootSlot(slot)) return { problem: null, entries: [] };
  const wrong = judgeDirectory(slot, status, mountStatus, isRootSlot(slot) ? null : rootStatus);
  if (wrong) return { problem: wrong, entries: null };
  return { problem: null, entries: await files.list(slot.path, maxEntries) };
}

/** A root slot must not become usable because a disk failed to mount. */
async function judgeFstab({ path }: SlotConfig, files: Files): Promise<Problem | null> {
  const disk = missingDiskOf(path, [], parseFstab((await unlessMissing(files.readText('/etc/fstab'))) ?? ''));
  if (disk === null) return null;
  const sentence = `${path} belongs on ${disk}, which is in /etc/fstab, but not mounted: mount it and offer it in slots instead of root_slot`;
  return problem('disk-refused', sentence);
}

/** Also compares the devices, because a symbolic link may lead out of the mount that the table shows. */
function judgeDirectory(
  { path, mountPoint }: SlotConfig,
  status: FileStatus | null,
  mountStatus: FileStatus | null,
  rootStatus: FileStatus | null,
): Problem | null {
  if (status === null) return problem('missing', `the directory ${path} does not exist`);
  if (!status.isDirectory) return problem('not-a-directory', `${path} is not a directory`);
  if (status.device === rootStatus?.device) {
    return problem('on-root-filesystem', `${path} leads to the root filesystem, which bricks would fill`);
  }
  if (status.device !== mountStatus?.device) {
    return problem('unmounted', `${path} leads to another filesystem than the one on ${mountPoint}`);
  }
  return null;
}

function unreadable({ path }: SlotConfig, error: unknown): Problem {
  if (error instanceof MortarError) return problem('unreadable', error.message);
  switch (systemCodeOf(error)) {
    case 'EACCES':
      return problem('unreadable', `mortar-agent has no permission to list ${path}: run chmod o+rx on it`);
    case 'EIO':
      return problem('unreadable', `the disk of ${path} returns input/output errors`);
    default:
      return problem('unreadable', `${path} cannot be read: ${describeError(error)}`);
  }
}

function problem(code: SlotProblem, sentence: string): Problem {
  return { code, sentence: sentence.slice(0, 1024) };
}
