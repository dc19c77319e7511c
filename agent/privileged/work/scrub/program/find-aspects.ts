// Says how the copies of one name differ, and which of them are outvoted. PURE.
import { type Aspect, aspects, type ScrubCopy } from '../../../../../shared/model/report/scrub.ts';
import { fitTogether } from '../../../brick/parity.ts';

export interface Shape {
  readonly hasArbiter: boolean;
  /** 0 for replicas. */
  readonly redundancy: number;
}

export type Copies = readonly (ScrubCopy | null)[];

/** For each block, or for the whole file, the digest of each brick. Null where it was not read. */
export type Digests = readonly (readonly (string | null)[])[];

const comparedOf: { readonly [A in Exclude<Aspect, 'name' | 'content'>]: (copy: ScrubCopy) => unknown } = {
  gfid: ({ type, gfid, isLinkFile }) => `${type} ${gfid} ${isLinkFile}`,
  size: ({ size }) => size,
  version: ({ version }) => version,
  metadata: ({ mode, uid, gid, attributes }) => `${mode} ${uid} ${gid} ${attributes}`,
};

export function findAspects(copies: Copies, digests: Digests, shape: Shape): Aspect[] {
  return aspectsAmong([...copies.keys()], copies, digests, shape);
}

export function isBlockEqual(block: Digests[number], among: readonly number[], shape: Shape): boolean {
  const read = among.filter((at) => typeof block[at] === 'string');
  if (shape.redundancy === 0) return read.every((at) => block[at] === block[read[0] ?? 0]);
  return fitTogether(block as string[], read, block.length - shape.redundancy);
}

export function holdsData(position: number, count: number, { hasArbiter }: Shape): boolean {
  return !hasArbiter || position < count - 1;
}

/** Whether a fragment lacks bytes of the size in its version. Equal fragments are then no file, as after a power failure of all servers. */
export function isShort({ size, version }: Pick<ScrubCopy, 'size' | 'version'>, needed: number): boolean {
  return size * needed < Number.parseInt(version?.slice(32) || '0', 16);
}

function aspectsAmong(among: readonly number[], copies: Copies, digests: Digests, shape: Shape): Aspect[] {
  // GlusterFS creates and deletes link files at lookups.
  if (among.every((at) => copies[at]?.isLinkFile ?? !copies[at])) return [];
  const holders = among.filter((at) => copies[at]);
  const withData = holders.filter((at) => holdsData(at, copies.length, shape));
  const isShortAt = (at: number): boolean =>
    isShort(copies[at] as ScrubCopy, copies.length - shape.redundancy);
  return aspects.filter((aspect) => {
    if (aspect === 'name') return holders.length < among.length;
    if (aspect === 'content') return digests.some((block) => !isBlockEqual(block, withData, shape));
    if (aspect === 'size' && holders.some(isShortAt)) return true;
    const voters = aspect === 'size' ? withData : holders;
    return new Set(voters.map((at) => comparedOf[aspect](copies[at] as ScrubCopy))).size > 1;
  });
}

/** The positions outside the one largest group of copies that agree, if that group is enough. */
export function findOutliers(copies: Copies, digests: Digests, shape: Shape): number[] {
  const all = [...copies.keys()];
  const unequal = digests.filter((block) => !isBlockEqual(block, all, shape));
  const outliers = outsideOfGroup(copies, unequal, shape);
  const isFile = (at: number): boolean => copies[at] !== null && !copies[at]?.isLinkFile;
  if (outliers.some(isFile) && all.some((at) => copies[at]?.isLinkFile && !outliers.includes(at))) return [];
  // A wrong owner does not say whose content is wrong.
  const bare = copies.map((copy) => copy && { ...copy, mode: 0, uid: 0, gid: 0, attributes: '' });
  const isOfData = findAspects(bare, unequal, shape).length > 0;
  return isOfData && outsideOfGroup(bare, unequal, shape).length === 0 ? [] : outliers;
}

function outsideOfGroup(copies: Copies, digests: Digests, shape: Shape): number[] {
  const count = copies.length;
  const all = [...copies.keys()];
  const least = shape.redundancy > 0 ? count - shape.redundancy : Math.floor(count / 2) + 1;
  for (let left = 1; count - left >= least; left += 1) {
    const found = choices(all, left).filter((outliers) => {
      const group = all.filter((at) => !outliers.includes(at));
      return aspectsAmong(group, copies, digests, shape).length === 0;
    });
    // An arbiter fits both replicas, and any k fragments fit each other: then there are several groups.
    if (found.length > 0) return found.length === 1 ? (found[0] as number[]) : [];
  }
  return [];
}

function choices(from: readonly number[], count: number): number[][] {
  if (count === 0) return [[]];
  return from.flatMap((first, at) => choices(from.slice(at + 1), count - 1).map((rest) => [first, ...rest]));
}
