// Decides which file each name gets. Names are merged, so one that only some bricks have stays. A choice is only needed if a name has two
// files, or if a rename has reached only some bricks.
import { present } from '../../../../../shared/lib/assert.ts';
import { chooseVersion, type Preferences, type Version } from './choose-version.ts';
import type { CopySet, Holding } from './differing-files.ts';

/** The gfid for each path. */
export type Names = ReadonlyMap<string, string>;

/** `holdings` are those that may stay. A text says why there is no choice. */
export function chooseNames(holdings: readonly Holding[], keep: Preferences, set: CopySet): Names | string {
  const names = new Map<string, string>();
  let bricks = [...Map.groupBy(holdings, ({ position }) => position).values()];
  while (bricks.length > 0) {
    const claims = bricks.map((own) => own.filter((each) => isOpen(each, own, names)));
    const versions = claims.filter((own) => own.length > 0).map(versionOf);
    const isDisputed = claims.some((a) => claims.some((b) => contradicts(a, b)));
    const winner = isDisputed ? chooseVersion(versions, keep, set) : versions[0];
    if (typeof winner === 'string') return winner;
    for (const { path, gfid } of winner?.own ?? []) names.set(path, gfid);
    bricks = winner === undefined ? [] : bricks.filter(([first]) => first?.member !== winner.member);
  }
  return names;
}

/** The chosen names of `gfid` that the brick with the holdings `own` does not give it. */
export function lackingNames(gfid: string, own: readonly Holding[], names: Names): string[] {
  return [...names].flatMap(([path, chosen]) =>
    chosen === gfid && !own.some((each) => each.path === path && each.gfid === gfid) ? path : [],
  );
}

/** A name is not open if it is taken, or if it is the other end of a rename. */
function isOpen({ path, gfid }: Holding, own: readonly Holding[], names: Names): boolean {
  return !names.has(path) && lackingNames(gfid, own, names).length === 0;
}

function contradicts(a: readonly Holding[], b: readonly Holding[]): boolean {
  const lacks = (own: readonly Holding[], { path }: Holding): boolean =>
    !own.some((each) => each.path === path);
  return a.some((x) =>
    b.some((y) => (x.path === y.path ? x.gfid !== y.gfid : x.gfid === y.gfid && lacks(b, x) && lacks(a, y))),
  );
}

/** An arbiter can win, because each of its files has its content elsewhere. */
function versionOf(own: readonly Holding[], _: number, all: readonly (readonly Holding[])[]) {
  // What only a name decides must not depend on which brick has the newest content of the same file.
  const copies = all.flat().filter(({ gfid }) => own.some((each) => each.gfid === gfid));
  const files = copies.filter(({ copy }) => copy.type !== 'directory' && !copy.isLinkFile);
  // A link file is created by the rename that follows the last write.
  const links = own.filter(({ copy, gfid }) => copy.isLinkFile && !files.some((each) => each.gfid === gfid));
  return {
    own,
    member: present(own[0], 'a name').member,
    key: own.map(({ path, gfid }) => `${path} ${gfid}`).join('\n'),
    canWin: true,
    writtenAt: Math.max(0, ...files.map(({ copy }) => copy.mtime), ...links.map(({ copy }) => copy.ctime)),
    changedAt: Math.max(...own.map(({ copy }) => copy.ctime)),
    bytes: Math.max(0, ...files.map(({ copy }) => copy.fileSize ?? copy.size)),
  } satisfies Version & { own: unknown };
}
