// What a restore must not undo. It is read from the database that the restore replaces, if that is still possible.
import { existsSync } from 'node:fs';
import BetterSqlite from 'better-sqlite3';
import { errorCodeOf } from '../../shared/lib/errors.ts';
import type { BusMember } from '../core/pool/admit-member.ts';
import { storedGroupIn } from './group.ts';
import { membershipIn } from './membership.ts';
import { closing } from './open-database.ts';

/** The members that were removed from the bus. An older backup must not admit them again. */
export function retiredIn(intents: string): BusMember[] {
  const members = ifReadable(intents, (database) => membershipIn(database).load().members);
  return members.filter(({ retiredAt }) => retiredAt !== null);
}

/** Ended groups and removed coordinators, whose hosts may still return. `endsGroup` adds the present group. */
export function endedIn(intents: string, endsGroup: boolean): readonly string[] {
  return ifReadable(intents, (database) => {
    const { ended, load } = storedGroupIn(database);
    const group = endsGroup ? load() : null;
    return group === null ? ended() : [...ended(), group.identity];
  });
}

function ifReadable<T>(path: string, read: (database: BetterSqlite.Database) => readonly T[]): readonly T[] {
  if (!existsSync(path)) return [];
  try {
    return closing(new BetterSqlite(path), read);
  } catch (error) {
    // Damaged, or of another version.
    if (error instanceof BetterSqlite.SqliteError || errorCodeOf(error) === 'store-unavailable') return [];
    throw error;
  }
}
