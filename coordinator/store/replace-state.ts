// Replaces the state of a running coordinator: the new one is prepared beside it, and takes effect at the next start. The old one is set aside
// as a directory that `mortar restore` accepts. The name of the prepared directory says how far this got, so a crash anywhere only delays it.
import { existsSync, mkdirSync, readdirSync, renameSync, rmdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { cacheMigrations, intentsMigrations } from './migrations.ts';
import { notificationsIn, type StoredNotifications } from './notifications.ts';
import { closing, databaseFiles, openDatabase, syncNow } from './open-database.ts';

export const databaseNames = ['intents.db', 'cache.db'] as const;

/** What is set aside. */
const extents = {
  databases: databaseNames.flatMap(databaseFiles),
  all: [
    ...databaseNames.flatMap(databaseFiles),
    'coordinator.pub',
    'tls',
    'nats',
    'group',
    'adopted',
    'api-on-trial',
    'backups',
  ],
};
export type Extent = keyof typeof extents;

/** Each is as large as the current state, and a member gets another one whenever it was offline for long. */
const keptAside = 10;
const asideName = /^replaced-\d{4}-\d\d-\d\dT[\d-]{12}Z$/;

function stagePath(directory: string, stage: Extent | 'partial' | 'moving'): string {
  return join(directory, `incoming.${stage}`);
}

/** `fill` writes the new state durably into an empty directory. If it rejects, nothing changes. */
export async function prepareState(
  directory: string,
  extent: Extent,
  fill?: (incoming: string) => Promise<void>,
): Promise<void> {
  const partial = stagePath(directory, 'partial');
  const clear = (): void => rmSync(partial, { recursive: true, force: true });
  clear();
  mkdirSync(partial, { mode: 0o700 });
  try {
    await fill?.(partial);
    syncNow(partial);
    renameSync(partial, stagePath(directory, extent));
    syncNow(directory);
  } finally {
    clear();
  }
}

/** Throws if the copies of another coordinator's databases in `incoming` are damaged, or too new for this version. */
export function acceptCopies(incoming: string): void {
  openDatabase({
    ...{ path: join(incoming, 'intents.db'), synchronous: 'FULL', migrations: intentsMigrations },
    whenNewer: 'remove this coordinator',
  }).close();
  // These are the notifications of that coordinator about itself.
  closing(openCache(incoming), (cache) => cache.exec('DELETE FROM told; DELETE FROM deliveries'));
}

/** Adds the notifications of this coordinator about itself to accepted copies, so that it still sends them, and their end. */
export function carryNotifications(incoming: string, { told, deliveries }: StoredNotifications): void {
  closing(openCache(incoming), (cache) => notificationsIn(cache).save({ told, put: deliveries }));
}

function openCache(directory: string): ReturnType<typeof openDatabase> {
  return openDatabase({
    path: join(directory, 'cache.db'),
    synchronous: 'FULL',
    migrations: cacheMigrations,
  });
}

export function preparedExtent(directory: string): Extent | null {
  return (['all', 'databases'] as const).find((extent) => existsSync(stagePath(directory, extent))) ?? null;
}

/** Deletes a prepared state, which is empty or the copy of another coordinator's. */
export function discardPrepared(directory: string): void {
  for (const stage of ['all', 'databases', 'moving'] as const)
    rmSync(stagePath(directory, stage), { recursive: true, force: true });
}

/** Call it before the store is opened. Returns the directory with the previous state; null if nothing was prepared. */
export function adoptState(directory: string, now: number): string | null {
  const extent = preparedExtent(directory);
  const moving = stagePath(directory, 'moving');
  const previous = join(directory, 'outgoing');
  if (extent !== null) {
    mkdirSync(previous, { recursive: true, mode: 0o700 });
    moveAll(extents[extent], directory, previous);
    renameSync(stagePath(directory, extent), moving);
  }
  if (existsSync(moving)) {
    moveAll(readdirSync(moving), moving, directory);
    rmdirSync(moving);
  }
  if (!existsSync(previous)) return null;
  const aside = join(directory, `replaced-${new Date(now).toISOString().replaceAll(/[:.]/g, '-')}`);
  renameSync(previous, aside);
  forgetOldest(directory, basename(aside));
  return aside;
}

/** `newest` stays even if the clock was wrong. */
function forgetOldest(directory: string, newest: string): void {
  const older = readdirSync(directory).filter((name) => asideName.test(name) && name !== newest);
  for (const name of older.sort().slice(0, 1 - keptAside)) rmSync(join(directory, name), { recursive: true });
}

function moveAll(names: readonly string[], from: string, to: string): void {
  for (const name of names) if (existsSync(join(from, name))) renameSync(join(from, name), join(to, name));
  for (const directory of [to, from]) syncNow(directory);
}
