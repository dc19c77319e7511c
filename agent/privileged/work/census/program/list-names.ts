// Lists the names on a brick while clients change it. A directory that a client moves into a finished part of the tree is found through
// the changelog.

import { anyOf, attribute, isLinkFile } from '../../../brick/attributes.ts';
import { type Entry, isDirectory, isFile } from '../../../brick/entry.ts';
import { openDatabase } from '../../../brick/list-store.ts';
import { openTree } from '../../../brick/tree.ts';
import { readChanges } from './changelog.ts';
import { extrasOf } from './extras.ts';
import type { Name } from './lists.ts';
import { workspaceOf } from './workspace.ts';

/** Clients that keep renaming new directories would never let the list end. */
const mostPasses = 20;
/** Each server labels its own disks for SELinux. */
const attributes = anyOf(
  /^(user\.|security\.(?!selinux$)|system\.posix_acl_)/,
  attribute.fragmentSize,
  attribute.linkTo,
);

export function* listNames(brick: string): Generator<Name> {
  const visited = openDatabase(workspaceOf(brick), null);
  visited.exec('CREATE TABLE directories (gfid PRIMARY KEY) WITHOUT ROWID; BEGIN');
  const visit = visited.prepare('INSERT OR IGNORE INTO directories VALUES (unhex(?))');
  let directories = 0;

  function skips(entry: Entry): boolean {
    if (entry.gfid === null || isLinkFile(entry)) return true;
    if (!isDirectory(entry)) return false;
    if (visit.run(entry.gfid).changes === 0) return true;
    directories += 1;
    return false;
  }

  function* below(top: string | null): Generator<Name> {
    if (top === null) return;
    for (const entry of openTree(brick).walk({ top, gfid: true, attributes, skips })) {
      const extras = extrasOf(entry);
      if (extras !== null) yield { entry, size: sizeOf(entry), extras };
    }
  }

  let since = nowSeconds();
  yield* below('.');
  for (let pass = 0, known = -1; pass < mostPasses && known < directories; pass += 1) {
    const changes = readChanges(brick, since);
    [known, since] = [directories, nowSeconds()];
    for (const { kind, gfid } of changes)
      if (kind === 'renamed-to') yield* below(openTree(brick).pathOfDirectory(gfid));
  }
  visited.close();
}

function sizeOf(entry: Entry): number | bigint {
  const size = isFile(entry) ? entry.status.size : 0;
  const whole = entry.attributes[attribute.fragmentSize];
  return size > 0 && whole !== undefined ? BigInt.asIntN(64, BigInt(`0x0${whole}`)) : size;
}

function nowSeconds(): number {
  return Math.floor(Date.now() / 1000);
}
