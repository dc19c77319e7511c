// The reader's task that lists the locks on the files of a brick.
import { realpathSync } from 'node:fs';
import { compareText } from '../../../../shared/lib/compare-text.ts';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { type FileLock, mostLocks } from '../../../../shared/model/report/locks.ts';
import { textOf } from '../../brick/entry.ts';
import { dumpState, type RunningBrick } from '../../gluster/state-dump.ts';
import { listFileLinks, readFileLink } from '../../host/open-files.ts';

const lastingMs = 10_000;
const longestPath = 200;

const line =
  /^(?:\[conn\.\d+\.bound_xl\.(?<table>.*)\.(?:active|lru|purge)\.\d+\]|gfid=(?<gfid>.*)|path=(?<path>.*)|posixlk\.posixlk\[\d+\]\(ACTIVE\)=(?<lock>.*))$/gm;
const fields = /start=(\d+),.* pid = (\d+), owner=(\w*),.*?(?:HOST:(.*?)-PC_NAME.*)?granted at (\S+ [\d:]+)/;

/** A lock needs an open file, so a brick without any is spared the dump. */
export async function listLocks(brick: RunningBrick): Promise<FileLock[]> {
  const root = `${realpathSync(brick.path)}/`;
  const isOfClient = (path: string | null): boolean =>
    path?.startsWith(root) === true && !/^\.glusterfs(\/..)?$/.test(path.slice(root.length));
  if (!listFileLinks('/proc', brick.pid).some((link) => isOfClient(readFileLink(link)))) return [];
  return locksIn(await dumpState(brick, 'inode', 'inodectx'), brick.path);
}

/** With multiplexing, the dump has the files of other bricks too. PURE. */
export function locksIn(dump: string, brick: string): FileLock[] {
  const timeOf = (text = ''): number => Date.parse(`${text}Z`);
  const now = timeOf(/^DUMP-START-TIME: (\S+ [\d:]+)/.exec(dump)?.[1]);
  const locks = new Map<string, FileLock & { at: number }>();
  let [isOwn, gfid, path] = [false, '', ''];
  for (const { groups = {} } of dump.matchAll(line)) {
    if (groups.table !== undefined) isOwn = Buffer.from(groups.table, 'latin1').toString() === brick;
    gfid = groups.gfid ?? gfid;
    path = groups.path ?? groups.gfid ?? path;
    const [, start, pid, owner, host = 'a client', granted] = fields.exec(groups.lock ?? '') ?? [];
    if (!isOwn || start === undefined) continue;
    const [id, at] = [sha256Hex(`${gfid} ${owner} ${start}`).slice(0, 16), timeOf(granted)];
    const words = `${textOf(path).slice(-longestPath)} by process ${pid} on ${host.slice(0, 100)}`;
    locks.set(id, { id, words, isLasting: now - at >= lastingMs, at });
  }
  return [...locks.values()]
    .sort((a, b) => a.at - b.at || compareText(a.id, b.id))
    .slice(0, mostLocks)
    .map(({ at: _, ...lock }) => lock);
}
