// Joins the parts that the servers have saved into the files and directories that clients had.
import { compareText } from '../../../shared/lib/compare-text.ts';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { SavedPart, SavedParts } from '../../../shared/model/report/saved-part.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type Cluster, type ClusterServer, volumeByName } from './cluster.ts';

export interface PlacedPart extends SavedPart {
  readonly server: ServerName;
  readonly volumePath: string | null;
  /** Null if it was not recorded, and its brick has left the volume. */
  readonly subvolume: number | null;
}

export interface JoinedCopy {
  readonly id: string;
  /** The name of a volume, or `glusterd`. */
  readonly folder: string;
  /** The part that describes it best. */
  readonly main: PlacedPart;
  /** The parts that a restore reads: all of a directory, and otherwise one of each set of replicas. */
  readonly chosen: readonly PlacedPart[];
  readonly parts: readonly PlacedPart[];
  readonly sizeBytes: number;
  readonly storedBytes: number;
  readonly savedAt: number;
}

/** Parts without a group, such as the attributes that the copies of a directory have lost, belong together if they are saved within this time. */
const sameRepairMs = dayMs;

const usefulness: readonly SavedPart['holds'][] = [
  'content',
  'first-shard',
  'fragment',
  'attributes',
  'shard-list',
  'shard',
  'nothing',
];

/** Newest first, with the last known parts of offline servers. */
export const savedCopies = memoize((cluster: Cluster): readonly JoinedCopy[] => {
  const parts = cluster.servers
    .flatMap((server) => savedOn(server)?.parts.map((part) => place(part, server, cluster)) ?? [])
    .sort((a, b) => a.savedAt - b.savedAt || compareText(keyOf(a), keyOf(b)));
  const online = new Set(cluster.servers.filter(({ isFresh }) => isFresh).map(({ name }) => name));
  return [...Map.groupBy(parts, kinOf).values()]
    .flatMap(splitByRepair)
    .map((own) => copyOf(own, online))
    .reverse()
    .sort((a, b) => b.savedAt - a.savedAt);
});

/** Null if the server cannot read them. */
export function savedOn({ state }: ClusterServer): SavedParts | null {
  return seen(state.report.sections.savedCopies);
}

export function keyOf({ server, folder, name }: Pick<PlacedPart, 'server' | 'folder' | 'name'>): string {
  return `${server}:${folder}/${name}`;
}

/** `/reports/2026 of films`, or the former place on the server. */
export function describeCopy({ folder, main }: JoinedCopy): string {
  if (main.volumePath === null) return `${main.server}:${main.source ?? `${folder}/${main.name}`}`;
  return `/${main.volumePath === '.' ? '' : main.volumePath} of ${folder}`;
}

function place(part: SavedPart, { name: server }: ClusterServer, cluster: Cluster): PlacedPart {
  const source = `${part.source}/`;
  const [home] = (volumeByName(cluster, part.folder)?.subvolumes ?? []).flatMap(({ index, bricks }) =>
    bricks
      .filter((each) => each.server?.name === server && source.startsWith(`${each.brick.path}/`))
      .map(({ brick }) => ({ index, brick, path: source.slice(brick.path.length + 1, -1) || '.' })),
  );
  const path = part.volumePath === undefined ? (home?.path ?? null) : part.volumePath;
  // Only what was written on the brick itself has content there.
  const isOfArbiter =
    home?.brick.isArbiter === true &&
    part.gfid !== null &&
    (part.type === 'directory' || part.sizeBytes === 0);
  return {
    ...part,
    server,
    volumePath: path === null || isInternal(path) ? null : path,
    subvolume: part.group?.subvolume ?? home?.index ?? null,
    holds: isOfArbiter && part.holds === 'content' ? 'nothing' : part.holds,
  };
}

/** Whether `path` is in a directory of GlusterFS or of a restore. */
export function isInternal(path: string): boolean {
  return /^\.(glusterfs|shard|meta|gfid|mortar-restore-[^/]*)(\/|$)/.test(path);
}

/** Equal for parts that may belong together. */
function kinOf(part: PlacedPart): string {
  if (part.group !== undefined) return `${part.folder} ${part.group.id}`;
  return part.type === 'directory' && part.gfid !== null ? `${part.folder} ${part.gfid}` : keyOf(part);
}

/** Without a group, a second part of the same brick is of another repair. */
function splitByRepair(parts: readonly PlacedPart[]): PlacedPart[][] {
  const copies: PlacedPart[][] = [];
  for (const part of parts) {
    const isApart = ({ server, source, savedAt }: PlacedPart): boolean =>
      (server === part.server && source === part.source) || part.savedAt - savedAt > sameRepairMs;
    const last = copies.at(-1);
    if (last === undefined || (part.group === undefined && last.some(isApart))) copies.push([part]);
    else last.push(part);
  }
  return copies;
}

function copyOf(parts: readonly PlacedPart[], online: ReadonlySet<string>): JoinedCopy {
  const ranked = parts.toSorted(
    (a, b) =>
      usefulness.indexOf(a.holds) - usefulness.indexOf(b.holds) ||
      Number(online.has(b.server)) - Number(online.has(a.server)) ||
      b.savedAt - a.savedAt,
  );
  const [first] = parts as [PlacedPart];
  const [main] = ranked as [PlacedPart];
  const chosen = choose(main, ranked);
  const contents = (main.type === 'directory' ? chosen : [main]).filter(
    ({ holds }) => holds !== 'shard-list',
  );
  const sizes = [...Map.groupBy(contents, (part) => part.subvolume ?? part).values()].map((replicas) =>
    Math.max(...replicas.map(({ sizeBytes }) => sizeBytes)),
  );
  return {
    id: sha256Hex(first.group === undefined ? keyOf(first) : kinOf(first)).slice(0, 10),
    folder: first.folder,
    main,
    chosen,
    parts,
    sizeBytes: sizes.reduce((sum, size) => sum + size, 0),
    storedBytes: parts.reduce((sum, { storedBytes }) => sum + storedBytes, 0),
    savedAt: first.savedAt,
  };
}

function choose(main: PlacedPart, ranked: readonly PlacedPart[]): PlacedPart[] {
  const isNeeded = ({ holds, type }: PlacedPart): boolean =>
    holds === 'shard-list'
      ? main.holds !== 'attributes'
      : holds === 'content' && type === 'directory' && main.type === type;
  // A brick that was not healed yet lists fewer shards, and the others would become holes.
  const shardBytes = ({ holds, storedBytes }: PlacedPart): number =>
    holds === 'shard-list' ? storedBytes : 0;
  const needed = ranked
    .filter((part) => part === main || isNeeded(part))
    .sort(
      (a, b) =>
        shardBytes(b) - shardBytes(a) || Number(b.server === main.server) - Number(a.server === main.server),
    );
  // Each replica of a directory may have missed other files.
  const replicas = Map.groupBy(needed, (part) =>
    part.subvolume === null || part.type === 'directory'
      ? keyOf(part)
      : `${part.subvolume} ${part.holds === 'shard-list' ? part.gfid : ''}`,
  );
  return [...replicas.values()].flatMap((each) => each.slice(0, 1));
}

/** Why no file can be made of the copy; null if one can. */
export function whyNotRestorable({ folder, main }: JoinedCopy): string | null {
  if (folder === 'glusterd') return 'it is a part of the configuration of glusterd, and not of a volume';
  if (main.holds === 'fragment') return 'it is only a fragment of a dispersed file';
  if (main.holds === 'shard-list') return 'the first block of its file is missing';
  if (main.holds !== 'nothing') return null;
  return 'it has no content: it is a link file, the copy of an arbiter, or damaged';
}

/** What is known to be missing of the copy; null if nothing. Only the restore finds missing shards of files in a directory. */
export function whyIncomplete({ main, chosen }: JoinedCopy): string | null {
  if (main.holds === 'shard' || (main.holds === 'first-shard' && main.group === undefined))
    return 'only one block of the sharded file was saved';
  const isSpread = main.holds === 'first-shard' || (main.holds === 'content' && main.type === 'directory');
  const wanted = main.holds === 'first-shard' ? 'shard-list' : 'content';
  const missing = Array.from(
    { length: isSpread ? (main.group?.subvolumes ?? 0) : 0 },
    (_, index) => index,
  ).find((index) => !chosen.some(({ holds, subvolume }) => holds === wanted && subvolume === index));
  return missing === undefined ? null : `no server reports its part of subvolume ${missing + 1}`;
}
