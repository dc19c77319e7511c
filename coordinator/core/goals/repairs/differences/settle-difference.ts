// Turns the choices about one differing file into what each brick does. A file that leaves the volume either gives its name to another
// file, or an operator has chosen its loss.
import { present } from '../../../../../shared/lib/assert.ts';
import type { CopyChange, LevelName } from '../../../../../shared/model/plan/level-copies.ts';
import { nameBeside } from '../../../../../shared/model/plan/saved-names.ts';
import type { Difference } from '../../../../../shared/model/report/scrub.ts';
import { type Content, chooseContent } from './choose-content.ts';
import { chooseNames, lackingNames, type Names } from './choose-names.ts';
import type { Preferences } from './choose-version.ts';
import {
  type DifferingFile,
  type Holding,
  holdingsOf,
  isReadable,
  type PlacedDifference,
  shownOf,
  stepPath,
} from './differing-files.ts';

export interface Choices {
  readonly keep: Preferences;
  /** Whether the operator gives up the entry. A directory on the command line only covers those that cannot be read. */
  mayLeave(difference: Difference, isReadable: boolean): boolean;
}

export interface PlacedChange {
  readonly stage: 'save' | 'discard';
  readonly holding: Holding;
  readonly change: CopyChange;
}

export interface SettledFile extends DifferingFile {
  readonly changes: readonly PlacedChange[];
  /** What each difference ends as, if its subvolume can prove that. */
  readonly names: ReadonlyMap<PlacedDifference, LevelName>;
}

/** A text says why the file is skipped. */
export function settleDifference(file: DifferingFile, choices: Choices): SettledFile | string {
  const { differences } = file;
  const all = holdingsOf(file);
  if (all.length < differences.flatMap(({ copies }) => copies.filter((copy) => copy !== null)).length)
    return 'a copy was written directly to a brick; follow the finding brick-tampered, which the scan of the bricks raises later, usually in ten minutes';
  const readable = all.filter((each) => isReadable(each, all));
  // A link file says that its name belongs to a file on another subvolume, which may be equal on all bricks there.
  const links = all.filter(
    ({ copy, gfid, path }) =>
      copy.isLinkFile &&
      all.every(
        (each) => each.gfid !== gfid || each.path !== path || each.copy.isLinkFile || readable.includes(each),
      ),
  );
  const claims = all.filter(
    (each) => links.includes(each) || (readable.includes(each) && !each.copy.isLinkFile),
  );
  // For a name of several files, the loss is that of those which are not chosen.
  const hasRival = ({ path, gfid }: Holding): boolean =>
    claims.some((other) => other.path === path && other.gfid !== gfid);
  const staying = claims.filter((each) => hasRival(each) || !choices.mayLeave(each.difference, true));
  const names = chooseNames(staying, choices.keep, present(differences[0], 'a difference').set);
  if (typeof names === 'string') return names;

  const chosen = claims.filter(({ gfid, copy }) => !copy.isLinkFile && [...names.values()].includes(gfid));
  const sources: Holding[] = [];
  const changes: PlacedChange[] = [];
  for (const own of Map.groupBy(
    chosen,
    ({ gfid, difference }) => `${gfid} ${difference.set.first}`,
  ).values()) {
    const copies = own.filter((each) => own.find(({ at }) => at === each.at) === each);
    const content = chooseContent(copies, choices.keep, present(own[0], 'a copy').difference.set);
    if (typeof content === 'string') return content;
    const { difference } = content.source;
    if (content.fate.cut && !choices.mayLeave(difference, false))
      return `its fragments are of different writes, and give at most ${content.fate.cut.fileBytes} B; to allow that loss, add --discard ${difference.path.replace(/[^/]*$/, '')}`;
    sources.push(content.source);
    changes.push(...overwrites(content, copies));
  }
  for (const own of Map.groupBy(all, ({ position }) => position).values()) {
    const { renames, rest } = pairNames(own, names, chosen);
    for (const holding of rest) {
      const heirs = [...sources, ...links].filter(({ gfid }) => gfid !== holding.gfid);
      const heir = heirs.find(({ gfid }) => gfid === names.get(holding.path));
      const removal = remove(holding, heir, readable.includes(holding), choices);
      if (typeof removal === 'string') return removal;
      changes.push(removal);
    }
    changes.push(...inFreeOrder(renames));
  }
  const results = differences.flatMap((each) =>
    levelName(each, names, sources, chosen).map((name) => [each, name] as const),
  );
  return { ...file, changes, names: new Map(results) };
}

/** The last loser changes all copies, so the others are saved before. */
function overwrites({ losers, fate }: Content, copies: readonly Holding[]): PlacedChange[] {
  return losers.map((holding, index) => {
    const { set } = holding.difference;
    const isLast = index === losers.length - 1;
    const witnesses = set.bricks.flatMap((_, at) => {
      const other = copies.find((each) => each.at === at);
      return isLast && at !== holding.at
        ? { position: set.first + at, shown: other ? shownOf(other) : null }
        : [];
    });
    const change = { path: holding.path, shown: shownOf(holding), fate, witnesses };
    return { stage: isLast ? 'discard' : 'save', holding, change };
  });
}

interface Rename {
  readonly holding: Holding;
  readonly from: string;
  readonly to: string;
}

/** Of the wrong names of one brick, those whose file lacks a chosen name are renamed. */
function pairNames(
  own: readonly Holding[],
  names: Names,
  chosen: readonly Holding[],
): { renames: Rename[]; rest: Holding[] } {
  const renames: Rename[] = [];
  const rest: Holding[] = [];
  const files = own.filter((each) => chosen.includes(each));
  for (const holding of own) {
    const { path, gfid, copy } = holding;
    if (names.get(path) === gfid && (copy.isLinkFile || files.includes(holding))) continue;
    const to = lackingNames(gfid, files, names).find((name) => !renames.some((each) => each.to === name));
    if (to === undefined || !files.includes(holding)) rest.push(holding);
    else renames.push({ holding, from: path, to });
  }
  return { renames, rest };
}

/** No rename replaces an entry. Names that were swapped take a detour. */
function inFreeOrder(renames: readonly Rename[]): PlacedChange[] {
  const [first] = renames;
  if (first === undefined) return [];
  const free = renames.find(({ to }) => !renames.some(({ from }) => from === to));
  const { holding, from, to } = free ?? { ...first, to: nameBeside(first.from, '.mortar-renamed') };
  const later = free ? renames.filter((each) => each !== free) : renames.with(0, { ...first, from: to });
  const change: CopyChange = {
    path: from,
    shown: shownOf(holding),
    fate: { kind: 'rename', to },
    witnesses: [],
  };
  return [{ stage: 'discard', holding, change }, ...inFreeOrder(later)];
}

/** `heir` is the file that gets the name. */
function remove(
  holding: Holding,
  heir: Holding | undefined,
  isWhole: boolean,
  choices: Choices,
): PlacedChange | string {
  const { difference, path, copy } = holding;
  const { set } = difference;
  const isDirectory = copy.type === 'directory';
  const needsChoice = !copy.isLinkFile && (heir === undefined || isDirectory);
  if (needsChoice && !choices.mayLeave(difference, isWhole)) {
    const unreadable = set.isDispersed ? 'too few bricks have it to read it' : 'only the arbiter has it';
    const why = heir
      ? 'a directory would leave the volume'
      : isWhole
        ? 'a name would be deleted'
        : unreadable;
    return `${why}; to allow that, add --discard ${difference.path}`;
  }
  const { names = null, bytes = null } = isDirectory
    ? (difference.below ?? {})
    : { names: 0, bytes: copy.fileSize ?? copy.size };
  const witnesses = heir
    ? [{ position: heir.position, shown: shownOf(heir) }]
    : difference.copies.flatMap((other, at) => (other ? [] : { position: set.first + at, shown: null }));
  const lost = needsChoice && { lost: { names, bytes, isReadable: isWhole } };
  const change: CopyChange = {
    path,
    shown: shownOf(holding),
    fate: { kind: 'remove', ...lost },
    witnesses: copy.isLinkFile ? [] : witnesses,
  };
  return { stage: 'discard', holding, change };
}

/** Nothing if a lookup on another subvolume can create the name here. */
function levelName(
  { set, copies, ...difference }: PlacedDifference,
  names: Names,
  sources: readonly Holding[],
  chosen: readonly Holding[],
): LevelName[] {
  const path = stepPath(difference.path);
  const isIt = (each: Holding): boolean => each.gfid === names.get(path) && each.difference.set === set;
  const source = sources.find(isIt);
  if (source === undefined)
    return names.has(path) && copies.some((copy) => copy?.type === 'directory') ? [] : [{ path, kept: null }];
  const holders = source.copy.type === 'directory' ? chosen.filter(isIt) : null;
  const isTree = holders !== null && holders.length < set.bricks.length;
  const isMoved = holders?.some((each) => each.path !== path);
  const kept = { gfid: source.gfid, source: source.position };
  return [{ path, kept, ...(isTree && { isTree }), ...(isMoved && { isMoved }) }];
}
