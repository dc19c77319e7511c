// Selects what counts as a change of a section. PURE. Values that change constantly are left out; the beat carries them, and a report on
// each change would mean one every second.
import { hash } from 'node:crypto';
import { isSilent } from '../../shared/model/report/filesystem.ts';
import type { SectionName, SectionValue } from '../../shared/model/report/report.ts';
import type { Section } from '../../shared/model/report/section.ts';
import { percentFree } from '../../shared/model/report/thin-pool.ts';

const steadyParts: { [K in SectionName]: (value: SectionValue<K>) => unknown } = {
  // Leaves out how long a filesystem has not responded.
  filesystems: (value) =>
    value.map((filesystem) => {
      if (isSilent(filesystem)) return { ...filesystem, error: 'silent' };
      const { freeBytes, rootFreeBytes, inodesFree, inodes, usage, ...steady } = filesystem;
      return steady;
    }),
  slots: (value) => value,
  gluster: (value) =>
    value.scrubs ? { ...value, scrubs: value.scrubs.map(({ progress, ...steady }) => steady) } : value,
  // The number of pending heals changes with every write; only whether there are any is worth a report.
  bricks: (value) =>
    value.map(
      ({
        pendingHeals,
        lingeringHeals,
        busyHash,
        heals,
        held,
        directories,
        walk,
        isRootDirty,
        isRootMarked,
        quota,
        shares,
        directoryQuotas,
        replicas,
        deletedFiles,
        ...steady
      }) => ({
        ...steady,
        quotaLimitBytes: quota?.limitBytes ?? null,
        shareLimits: shares?.map(({ usedBytes: _, ...share }) => share),
        directoryLimits: directoryQuotas?.map(({ path, unit, limit }) => [path, unit, limit]),
        replicas: replicas?.map(({ target, state, check }) => ({
          target,
          state,
          differing: check?.differing,
        })),
        tampered: walk?.tampered ?? [],
        halfMoved: walk?.halfMoved,
        hasDeletedFiles: deletedFiles && true,
        hasPendingHeals: pendingHeals === null ? null : pendingHeals > 0,
      }),
    ),
  // Connected clients and probes change constantly.
  ports: (value) => value.map(({ connected, ...steady }) => steady),
  names: (value) => value,
  addresses: (value) => value,
  configuration: (value) => value,
  firewall: (value) => value,
  mounts: (value) => value,
  inventory: (value) => value,
  accounts: (value) => value,
  unmounted: (value) => value,
  nfsMounts: (value) => value,
  savedCopies: ({ disk: _, ...steady }) => steady,
  // Beats do not have the fill of a pool, so each whole percent is worth a report.
  thinPools: (value) =>
    value.map(({ fill, ...steady }) => ({
      ...steady,
      fill: fill && [fill.data, fill.metadata].map((room) => [room.sizeBytes, Math.floor(percentFree(room))]),
    })),
};

/** Returns a text that is equal for two sections with the same steady content. The time of the look is ignored. */
export function steadyContent<K extends SectionName>(name: K, section: Section<SectionValue<K>>): string {
  const content =
    section.kind === 'seen'
      ? { kind: section.kind, value: steadyParts[name](section.value) }
      : { kind: section.kind, code: section.code, message: section.message };
  return hash('sha1', JSON.stringify(content));
}
