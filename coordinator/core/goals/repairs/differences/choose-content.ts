// Decides whose content and metadata one file keeps. For a dispersed file, enough equal fragments are the only version that can be read.
import type { Overwrite } from '../../../../../shared/model/plan/level-copies.ts';
import { chooseSeveral, chooseVersion, type Preferences, type Version } from './choose-version.ts';
import { type CopySet, type Holding, isArbiter } from './differing-files.ts';

export interface Content {
  readonly source: Holding;
  /** Those who must be saved first. Empty if all copies are equal. */
  readonly losers: readonly Holding[];
  readonly fate: Overwrite;
}

type Candidate = Version & { readonly holding: Holding };

/** A dispersed volume gives each brick this much of a stripe. */
const chunkBytes = 512;

/** `holdings` have one gfid, each on another brick. A text says why there is no choice. */
export function chooseContent(
  holdings: readonly Holding[],
  keep: Preferences,
  set: CopySet,
): Content | string {
  return (set.isDispersed ? chooseFragments : chooseReplica)(holdings, keep, set);
}

function chooseReplica(holdings: readonly Holding[], keep: Preferences, set: CopySet): Content | string {
  const full = holdings.filter((each) => !isArbiter(each));
  const hasDigests = full.every(({ copy }) => copy.digest !== null);
  const contentOf = (each: Holding): string =>
    `${each.copy.size} ${hasDigests ? each.copy.digest : sideOf(each)}`;
  const isOfContent = new Set(full.map(contentOf)).size > 1;
  const keyOf = (each: Holding): string => `${isOfContent ? contentOf(each) : ''} ${metadataOf(each)}`;
  const versions = (isOfContent ? full : holdings).map((each) => ({
    ...versionOf(each, keyOf(each), isOfContent),
    canWin: full.length === 0 || full.includes(each),
  }));
  const winner = chooseVersion(versions, keep, set);
  if (typeof winner === 'string') return winner;
  const source = winner.holding;
  const keepers = holdings.filter((each) =>
    isArbiter(each) ? metadataOf(each) === metadataOf(source) : keyOf(each) === winner.key,
  );
  const losers = holdings.filter((each) => !keepers.includes(each));
  return { source, losers, fate: overwrite(keepers, source, isOfContent) };
}

function chooseFragments(holdings: readonly Holding[], keep: Preferences, set: CopySet): Content | string {
  const byMetadata = holdings.map((each) => versionOf(each, metadataOf(each), false));
  const agreed = enoughEqual(holdings, metadataOf, set);
  const owner = chooseVersion(
    byMetadata.map((each) => ({ ...each, canWin: agreed?.includes(each.holding) ?? true })),
    keep,
    set,
  );
  if (typeof owner === 'string') return owner;
  const source = owner.holding;
  const found = source.copy.type === 'file' ? fragmentsToKeep(holdings, keep, set) : { keepers: holdings };
  if (typeof found === 'string') return found;
  const { keepers, ...doubts } = found;
  const isOfContent = keepers.length < holdings.length || 'cut' in doubts;
  const losers = holdings.filter(
    (each) => 'cut' in doubts || !keepers.includes(each) || metadataOf(each) !== owner.key,
  );
  return { source, losers, fate: { ...overwrite(keepers, source, isOfContent), ...doubts } };
}

function fragmentsToKeep(
  holdings: readonly Holding[],
  keep: Preferences,
  set: CopySet,
): ({ keepers: readonly Holding[] } & Pick<Overwrite, 'isUnproved' | 'cut'>) | string {
  const stripeBytes = chunkBytes * set.needed;
  const complete = holdings.filter(
    ({ copy }) => copy.size === Math.ceil((copy.fileSize ?? 0) / stripeBytes) * chunkBytes,
  );
  const equal = enoughEqual(complete, (each) => `${each.copy.size} ${each.copy.version}`, set);
  const checked = equal && enoughEqual(equal, sideOf, set);
  if (checked !== null) return { keepers: checked };
  // Exactly as many as are needed leave no parity to disagree with.
  if (equal?.length === set.needed) return { keepers: equal };
  // The last stripe of a shorter fragment does not fit a longer one.
  const candidates = equal ?? enoughEqual(holdings, ({ copy }) => `${copy.size}`, set) ?? holdings;
  const versions = candidates.map((each) => ({
    ...versionOf(each, `${each.at}`, true),
    bytes: each.copy.size,
  }));
  const chosen = keep.length > 0 ? chooseSeveral(versions, set.needed, keep, set) : null;
  if (chosen === null)
    return `${equal ? 'the bad fragment cannot be named' : 'its fragments are of different writes'}, so choose ${set.needed} bricks`;
  const keepers = candidates.filter((each) => chosen.some(({ holding }) => holding === each));
  return { keepers, isUnproved: true, ...(equal === null && { cut: commonPart(keepers, holdings, set) }) };
}

function commonPart(
  keepers: readonly Holding[],
  all: readonly Holding[],
  { needed }: CopySet,
): NonNullable<Overwrite['cut']> {
  const sizes = keepers.map(({ copy }) => copy.size);
  const fileSizes = keepers.map(({ copy }) => copy.fileSize ?? 0);
  const stripeBytes = chunkBytes * needed;
  const heldBytes = Math.floor(Math.min(...sizes) / chunkBytes) * stripeBytes;
  const leastBytes = Math.min(heldBytes, ...fileSizes);
  // A stripe that has grown on only some of them would decode to noise.
  const fileBytes = new Set(sizes).size > 1 ? leastBytes - (leastBytes % stripeBytes) : leastBytes;
  const lostBytes = Math.max(...all.map(({ copy }) => copy.fileSize ?? 0)) - fileBytes;
  return { fileBytes, fragmentBytes: Math.ceil(fileBytes / stripeBytes) * chunkBytes, lostBytes };
}

/** Those with one key, if they can give a file; otherwise null. */
function enoughEqual(
  holdings: readonly Holding[],
  keyOf: (holding: Holding) => string,
  { needed }: CopySet,
): Holding[] | null {
  return [...Map.groupBy(holdings, keyOf).values()].find(({ length }) => length >= needed) ?? null;
}

/** Without digests, only the verdict of the scrub tells which contents are equal. */
function sideOf({ difference: { aspects, outliers }, at }: Holding): string {
  return aspects.includes('content') && (outliers.length === 0 || outliers.includes(at)) ? `${at}` : 'equal';
}

function metadataOf({ copy: { mode, uid, gid, attributes } }: Holding): string {
  return `${mode} ${uid} ${gid} ${attributes}`;
}

function versionOf(holding: Holding, key: string, isOfContent: boolean): Candidate {
  const { type, mtime, ctime, fileSize, size } = holding.copy;
  return {
    holding,
    member: holding.member,
    key,
    canWin: true,
    writtenAt: type === 'directory' ? 0 : mtime,
    changedAt: isOfContent ? 0 : ctime,
    bytes: holding.copy.version === undefined ? Math.max(fileSize ?? 0, size) : (fileSize ?? 0),
  };
}

function overwrite(keepers: readonly Holding[], source: Holding, isOfContent: boolean): Overwrite {
  return {
    kind: 'overwrite',
    keepers: keepers.map(({ position }) => position),
    source: source.position,
    isOfContent,
  };
}
