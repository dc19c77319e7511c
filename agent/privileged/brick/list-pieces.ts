// Carries a list in extended attributes, because an arbiter brick serves those but no content. Each piece is an empty list of its own, so
// it is found and deleted like any other.
import { appendFileSync, fstatSync, readSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { type ListStore, publishList, requireRoom, withOpen } from './list-store.ts';
import { attributeOf, setAttribute } from './system-calls.ts';

const [countAttribute, pieceAttribute] = ['trusted.mortar.pieces', 'trusted.mortar.piece'];
/** What XFS and ZFS store in one attribute, and what ext4 does. */
const [largeBytes, smallBytes] = [60_000, 3_000];

/** As `publishList`, on an arbiter. */
export function publishInPieces(store: ListStore, partial: string, name: string): void {
  const buffer = Buffer.alloc(largeBytes);
  const piece = join(store.directory, `${partial}.piece`);
  withOpen(join(store.directory, partial), (list) => {
    let [count, offset, mostBytes] = [0, 0, largeBytes];
    const { size } = fstatSync(list);
    while (offset < size) {
      const length = readSync(list, buffer, 0, mostBytes, offset);
      requireRoom(store.directory);
      rmSync(piece, { force: true });
      writeFileSync(piece, '');
      try {
        withOpen(piece, (file) => setAttribute(file, pieceAttribute, buffer.toString('hex', 0, length)));
      } catch (error) {
        if (mostBytes === smallBytes || systemCodeOf(error) === null) throw error;
        mostBytes = smallBytes;
        continue;
      }
      publishList(store, `${partial}.piece`, pieceName(name, count));
      count += 1;
      offset += length;
    }
    setAttribute(list, countAttribute, count.toString(16).padStart(8, '0'));
  });
  publishList(store, partial, name);
}

/** Returns a path with the content of the list `name`: its own, or `copy` if it has pieces. `pathOf` finds a list on a mount. */
export function joinPieces(name: string, pathOf: (name: string) => string, copy: string): string {
  const count = attributeOf(pathOf(name), countAttribute);
  if (count === null) return pathOf(name);
  writeFileSync(copy, '');
  for (let at = 0; at < Number.parseInt(count, 16); at += 1) {
    const hex = attributeOf(pathOf(pieceName(name, at)), pieceAttribute);
    if (hex === null) throw new MortarError('command-failed', `a piece of the list ${name} is damaged`);
    appendFileSync(copy, Buffer.from(hex, 'hex'));
  }
  return copy;
}

function pieceName(name: string, at: number): string {
  return `${name}.${at}`;
}
