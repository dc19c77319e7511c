// Turns the disk called `root` of a described cluster into the root filesystem of its server, with /bricks/root as its root slot.

import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';
import { seenAt } from '../reports/seen-at.ts';
import { seenValue } from './cluster-builder.ts';

export interface RootSpec {
  /** Null if the root is not offered. */
  keepFreePercent?: number | null;
  filesystem?: Partial<Filesystem>;
  slot?: Partial<Slot>;
  brick?: Partial<Brick>;
}

/** Returns a `change` for buildState. */
export function onRoots({
  keepFreePercent = 10,
  filesystem,
  slot: offered,
  brick,
}: RootSpec = {}): (report: Report) => Report {
  const isRoot = ({ mountPoint }: { mountPoint: string | null }) => mountPoint === '/bricks/root';
  const moved = <T extends { mountPoint: string | null }>(items: T[], change: object = {}): T[] =>
    items.map((item) => (isRoot(item) ? { ...item, mountPoint: '/' as AbsolutePath, ...change } : item));
  return (report) => {
    const { sections } = report;
    const slots = seenValue(sections.slots);
    if (!slots.some(isRoot)) return report;
    const seen = seenAt(report.sentAt);
    const disks = seenValue(sections.filesystems).filter(({ mountPoint }) => mountPoint !== '/');
    const changed = {
      filesystems: seen(moved(disks, { isRoot: true, ...filesystem })),
      slots: seen(
        keepFreePercent === null
          ? slots.filter((slot) => !isRoot(slot))
          : moved(slots, { keepFreePercent, ...offered }),
      ),
      bricks: seen(moved(seenValue(sections.bricks), brick)),
    };
    return { ...report, sections: { ...sections, ...changed } };
  };
}
