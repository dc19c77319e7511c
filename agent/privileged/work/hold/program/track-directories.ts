// Follows the directories of the leader's brick. A pass reads only the status of each known directory, because every change of its
// permissions or of its names changes its ctime. A renamed directory counts as removed and created, with all below it.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { hourMs } from '../../../../../shared/lib/time.ts';
import { tryOrNull } from '../../../../../shared/runtime/failures.ts';
import { isDirectory } from '../../../brick/entry.ts';
import { openDatabase } from '../../../brick/list-store.ts';
import { pathOnly, statusAt, withDescriptor } from '../../../brick/system-calls.ts';
import { openTree, requireBrick } from '../../../brick/tree.ts';
import { directoryOf, listSubdirectories, parentOf, wholeDirectory } from './directory.ts';
import type { Message } from './pool.ts';

/** Two changes within one tick of the filesystem's clock leave the same time. The coarsest has seconds. */
const tickMs = 1_100;
const rowsPerPage = 2_000;
const mostBusy = 48;
/** As a ctime: the next pass reads the directory again. */
const unsure = 0;

interface Row {
  readonly path: string;
  readonly gfid: string;
  readonly inode: number;
  readonly ctimeMs: number;
}

export interface Tracker extends Disposable {
  /**
   * Passes on what has changed since the last pass, each directory after its parent. If clients have changed nothing meanwhile, the
   * messages of all passes then describe the brick exactly.
   */
  pass(tell: (...messages: Message[]) => Promise<void>): Promise<void>;
  count(): number;
  /** All gfids, beginning with the directories that have changed last. Those probably get the next files. */
  busiestFirst(): Iterable<string>;
  /** The gfids of the few directories that have changed last, if that was recently, without those at the paths `except`. */
  busy(except: readonly string[]): string[];
}

/** The list of directories is a temporary file in `scratch`. */
export function trackDirectories(brick: string, volumeId: string, scratch: string): Tracker {
  const tree = openTree(brick, volumeId);
  const database = openDatabase(scratch, null);
  database.exec(`
    CREATE TABLE known (path TEXT PRIMARY KEY, gfid TEXT UNIQUE, inode REAL, ctimeMs REAL, mtimeMs REAL) WITHOUT ROWID;
    BEGIN`);
  const query = <Result>(sql: string) => {
    const statement = database.prepare(sql);
    return (...values: (string | number)[]) => statement.all(...values) as Result[];
  };
  const within = "path = ?1 OR (path > ?1 || '/' AND path < ?1 || '0')";
  const rows = {
    after: query<Row>(
      `SELECT path, gfid, inode, ctimeMs FROM known WHERE path > ? ORDER BY path LIMIT ${rowsPerPage}`,
    ),
    at: query<Row>('SELECT gfid FROM known WHERE path = ?'),
    of: query<Row>('SELECT path FROM known WHERE gfid = ?'),
    put: query('REPLACE INTO known VALUES (?, ?, ?, ?, ?)'),
    doubt: query(`UPDATE known SET ctimeMs = ${unsure} WHERE path = ?`),
    remove: query('DELETE FROM known WHERE path = ?'),
    latest: query<Row>(
      `SELECT path, gfid FROM known WHERE mtimeMs > ? ORDER BY mtimeMs DESC LIMIT ${mostBusy}`,
    ),
    deepest: query<Row>(
      `SELECT path, gfid FROM known WHERE ${within} ORDER BY path DESC LIMIT ${rowsPerPage}`,
    ),
  };

  /** It may only have been out of sight, so its parent is listed again. */
  function* forget(top: string): Generator<Message> {
    rows.doubt(parentOf(top));
    for (let page = rows.deepest(top); page.length > 0; page = rows.deepest(top))
      for (const { path, gfid } of page) {
        rows.remove(path);
        yield { removed: path, gfid };
      }
  }

  function* refresh(top: string): Generator<Message> {
    const [waiting, vacated] = [[top], new Set<string>()];
    for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
      const [at, readAt] = [path, Date.now()];
      // A directory without a gfid is still being created, or does not belong to the volume.
      const found = tree.at(at, wholeDirectory, (entry, file) =>
        isDirectory(entry) && entry.gfid !== null
          ? { ...entry.status, directory: directoryOf(at, entry), children: listSubdirectories(at, file) }
          : null,
      );
      if (found === null || (rows.at(at)[0] ?? found.directory).gfid !== found.directory.gfid)
        yield* forget(at);
      if (found === null) continue;
      const { directory, children, inode, ctimeMs, mtimeMs } = found;
      const [elsewhere] = rows.of(directory.gfid);
      if (elsewhere !== undefined && elsewhere.path !== at) {
        yield* forget(elsewhere.path);
        // Another directory may have taken its place. On a damaged brick, both have one gfid.
        if (!vacated.has(elsewhere.path)) waiting.push(elsewhere.path);
        vacated.add(elsewhere.path);
      }
      if (at !== '.' && rows.at(parentOf(at)).length === 0) continue;
      rows.put(at, directory.gfid, inode, Math.abs(readAt - ctimeMs) > tickMs ? ctimeMs : unsure, mtimeMs);
      yield directory;
      for (const child of children) if (rows.at(child).length === 0) waiting.push(child);
    }
  }

  function changedAmong(page: readonly Row[]): Row[] {
    return withDescriptor(brick, pathOnly, (root) =>
      page.filter(({ path, inode, ctimeMs }) => {
        const status = tryOrNull(() => statusAt(root, path));
        return path !== '.' && (status?.inode !== inode || status.ctimeMs !== ctimeMs);
      }),
    );
  }

  return {
    async pass(tell) {
      for (const message of refresh('.')) await tell(message);
      for (let page = rows.after(''); page.length > 0; page = rows.after(page.at(-1)?.path ?? '')) {
        for (const { path } of changedAmong(page))
          if (rows.at(path).length > 0) for (const message of refresh(path)) await tell(message);
        await tell();
        await nextTurn();
      }
      // After an unmount, all directories seem to be deleted.
      requireBrick(brick, volumeId);
    },
    count: () => Number(database.prepare('SELECT count(*) AS count FROM known').get()?.count),
    busiestFirst: () =>
      database
        .prepare("SELECT gfid FROM known ORDER BY path = '.' DESC, mtimeMs DESC")
        .iterate()
        .map(({ gfid }) => `${gfid}`),
    busy: (except) =>
      rows.latest(Date.now() - hourMs).flatMap(({ path, gfid }) => (except.includes(path) ? [] : gfid)),
    [Symbol.dispose]: () => database.close(),
  };
}
