// What a restore must neither undo nor repeat. Ends are read from the database that it replaces, if that is still possible.
import { existsSync } from 'node:fs';
import BetterSqlite from 'better-sqlite3';
import { errorCodeOf } from '../../shared/lib/errors.ts';
import type { PlanRecord } from '../../shared/model/plan/plan.ts';
import type { ShareIntents } from '../../shared/model/share/share-intents.ts';
import { storedGroupIn } from './group.ts';
import { closing } from './open-database.ts';
import { type KnownMembers, membersIn } from './restore-members.ts';
import type { StoreChange } from './store.ts';

/** The members, and those that were removed from the bus. An older backup must not admit them again. */
export function membersBefore(intents: string): KnownMembers | null {
  return ifReadable(intents, (database) => [membersIn(database)])[0] ?? null;
}

/** Ended groups and removed coordinators, whose hosts may still return. `endsGroup` adds the present group. */
export function endedIn(intents: string, endsGroup: boolean): readonly string[] {
  return ifReadable(intents, (database) => {
    const { ended, load } = storedGroupIn(database);
    const group = endsGroup ? load() : null;
    return group === null ? ended() : [...ended(), group.identity];
  });
}

/**
 * Keeps the files of the deleted shares, and ends the plans that delete them: new shares may have had the same names since. Changes nothing
 * without such shares.
 */
export function withoutDeletions(
  { shares, changes }: ShareIntents,
  plans: readonly PlanRecord[],
  now: number,
): Pick<StoreChange, 'sharing' | 'plans'> {
  const message = 'a backup was restored';
  const ended = plans
    .filter(({ plan, endedAt }) => plan.goal.kind === 'set-shares' && endedAt === null)
    .map((record): PlanRecord => ({ ...record, status: 'cancelled', endedAt: now, message }));
  if (!changes.deleted.some(({ deletesFiles }) => deletesFiles)) return { plans: ended };
  const deleted = changes.deleted.map((share) => ({ ...share, deletesFiles: false }));
  return { plans: ended, sharing: { shares, changes: { ...changes, deleted } } };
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
