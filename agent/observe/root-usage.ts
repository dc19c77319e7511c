// Adds to the root filesystem of a report what takes its space. Only the privileged process can measure that, and it is only asked if the
// filesystem holds bricks or is getting full.
import { MortarError } from '../../shared/lib/errors.ts';
import { answering, type Filesystem, isSilent } from '../../shared/model/report/filesystem.ts';
import type { Sections } from '../../shared/model/report/report.ts';
import { seen } from '../../shared/model/report/section.ts';
import type { OneAtATime } from '../../shared/runtime/one-at-a-time.ts';
import type { Look, Observer } from './observer.ts';

/** Above the share at which the coordinator warns, so the figures are ready by then. */
const lowShare = 0.25;
/** The answer comes from memory. */
const limitMs = 2_000;

export function withRootUsage(
  observer: Observer<'filesystems'>,
  look: Look,
  oneAtATime: OneAtATime,
  sections: () => Pick<Sections, 'bricks'>,
): Observer<'filesystems'> {
  const isOfInterest = ({ isRoot, mountPoint, freeBytes, sizeBytes }: Filesystem): boolean =>
    isRoot &&
    (freeBytes < lowShare * sizeBytes ||
      (seen(sections().bricks) ?? []).some((brick) => brick.mountPoint === mountPoint));
  return {
    ...observer,
    async look() {
      const filesystems = await observer.look();
      if (!answering(filesystems).some(isOfInterest)) return filesystems;
      try {
        const usage = await oneAtATime.run('the usage of /', limitMs, () => look('rootUsage'));
        return filesystems.map((each) => (!isSilent(each) && each.isRoot ? { ...each, usage } : each));
      } catch (error) {
        // The free space is worth reporting without it.
        if (error instanceof MortarError) return filesystems;
        throw error;
      }
    },
  };
}
