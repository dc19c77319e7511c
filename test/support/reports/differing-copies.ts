// Copies and differences as a scrub reports them. `file()` is the usual copy, and the others differ from it.
import type { Difference, ScrubCopy } from '../../../shared/model/report/scrub.ts';
import { morning } from '../clusters/cluster-builder.ts';

export const gfid = (n: number): string => `${`${n}`.padStart(8, '0')}-0000-4000-8000-000000000000`;

export function file(change: Partial<ScrubCopy> = {}): ScrubCopy {
  const owner = { mode: 0o644, uid: 0, gid: 0, attributes: '' };
  return {
    type: 'file',
    gfid: gfid(1),
    size: 100,
    ...owner,
    digest: 'a',
    mtime: morning,
    ctime: morning,
    ...change,
  };
}
export const other = (change: Partial<ScrubCopy> = {}) => file({ digest: 'b', ...change });
export const newer = (change: Partial<ScrubCopy> = {}) => other({ mtime: morning + 5, ...change });
export const bare = (change: Partial<ScrubCopy> = {}) => file({ size: 0, digest: null, ...change });
export const directory = (change: Partial<ScrubCopy> = {}) =>
  bare({ type: 'directory', gfid: gfid(9), ...change });
export const fragment = (fileSize: number, version: string, size = Math.ceil(fileSize / 1024) * 512) =>
  bare({ size, fileSize, version });

export function at(path: string, ...copies: (ScrubCopy | null)[]): Difference {
  return { path, copies, aspects: [copies.includes(null) ? 'name' : 'size'], outliers: [] };
}
export const ofContent = (difference: Difference, ...outliers: number[]): Difference => ({
  ...difference,
  aspects: ['content'],
  outliers,
});
