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
  type CopySet,
  type DifferingFile,
  type Holding,
  holdingsOf,
  isReadable,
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
  readonly names: readonly LevelName[];
}

/** A text says why the file is skipped. */
export function settleDifference(file: DifferingFile, choices: Choices): SettledFile | string {
  const { set, differences } = file;
  const all = holdingsOf(file);
  if (all.length < differences.flatMap(({ copies }) => copies.filter((copy) => copy !== null)).length)
    return 'a copy was written directly to a brick; see mortar repair brick-tampered';
  const holdings = all.filter(({ copy }) => !copy.isLinkFile);
  const byGfid = Map.groupBy(holdings, ({ gfid }) => gfid);
  const readable = holdings.filter(({ gfid }) => isReadable(byGfid.get(gfid) ?? [], set));
  // For a name of several files, the loss is that of those which are not chosen.
  const hasRival = ({ path, gfid }: Holding): boolean =>
    readable.some((other) => other.path === path && other.gfid !== gfid);
  const staying = readable.filter((each) => hasRival(each) || !choices.mayLeave(each.difference, true));
  const names = chooseNames(staying, choices.keep, set);
  if (typeof names === 'string') return names;

  const contents = new Map<string, Content>();
  for (const gfid of new Set(names.values())) {
    const onBricks = Map.groupBy(byGfid.get(gfid) ?? [], ({ at }) => at);
    const firsts = [...onBricks.values()].map(([first]) => present(first, 'a name'));
    const content = chooseContent(firsts, choices.keep, set);
    if (typeof content === 'string') return content;
    contents.set(gfid, content);
  }
  const changes = [...contents.values()].flatMap((content) => overwrites(content, holdings, set));

  for (const own of Map.groupBy(all, ({ at }) => at).values()) {
    const { renames, rest } = pairNames(own, names);
    for (const holding of rest) {
      const heir = contents.get(names.get(holding.path) ?? '')?.source;
      const removal = remove(holding, heir, readable.includes(holding), choices, set);
      if (typeof removal === 'string') return removal;
      changes.push(removal);
    }
    changes.push(...inFreeOrder(renames));
  }
  return { ...file, changes, names: differences.map((each) => levelName(each, names, contents, all, set)) };
}

/** The last loser changes all copies, so the others are saved before. */
function overwrites({ losers, fate }: Content, holdings: readonly Holding[], set: CopySet): PlacedChange[] {
  return losers.map((holding, index) => {
    const isLast = index === losers.length - 1;
    const witnesses = set.bricks.flatMap((_, at) => {
      const other = holdings.find((each) => each.at === at && each.gfid === holding.gfid);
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
function pairNames(own: readonly Holding[], names: Names): { renames: Rename[]; rest: Holding[] } {
  const renames: Rename[] = [];
  const rest: Holding[] = [];
  const files = own.filter(({ copy }) => !copy.isLinkFile);
  for (const holding of own) {
    const { path, gfid, copy } = holding;
    if (copy.isLinkFile ? !names.has(path) : names.get(path) === gfid) continue;
    const to = lackingNames(gfid, files, names).find((name) => !renames.some((each) => each.to === name));
    if (to === undefined || copy.isLinkFile) rest.push(holding);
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
  set: CopySet,
): PlacedChange | string {
  const { difference, path, copy } = holding;
  const isDirectory = copy.type === 'directory';
  const needsChoice = heir === undefined || isDirectory;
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
    ? [{ position: set.first + heir.at, shown: shownOf(heir) }]
    : difference.copies.flatMap((other, at) => (other ? [] : { position: set.first + at, shown: null }));
  const lost = needsChoice && { lost: { names, bytes, isReadable: isWhole } };
  const change: CopyChange = { path, shown: shownOf(holding), fate: { kind: 'remove', ...lost }, witnesses };
  return { stage: 'discard', holding, change };
}

function levelName(
  difference: Difference,
  names: Names,
  contents: ReadonlyMap<string, Content>,
  holdings: readonly Holding[],
  set: CopySet,
): LevelName {
  const path = stepPath(difference.path);
  const source = contents.get(names.get(path) ?? '')?.source;
  if (source === undefined) return { path, kept: null };
  const holders = holdings.filter(({ gfid }) => gfid === source.gfid);
  const isTree = source.copy.type === 'directory' && holders.length < set.bricks.length;
  return { path, kept: { gfid: source.gfid, source: set.first + source.at }, ...(isTree && { isTree }) };
}
