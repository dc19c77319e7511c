// The group of coordinators in intents.db. It is replicated like everything else, so each coordinator knows the others without a majority.
// Which of them this host is cannot be there, and is a file.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Database } from 'better-sqlite3';
import { type Static, type TSchema, Type } from 'typebox';
import { keepLast } from '../../shared/lib/memoize.ts';
import { Nullable, OneOf } from '../../shared/model/schema.ts';
import type { JournalEntry } from './store.ts';
import { readerOf, rowReaderOf } from './stored-json.ts';

const Port = Type.Integer({ minimum: 1, maximum: 65_535 });

export const CoordinatorName = Type.String({
  pattern: '^[a-z0-9][a-z0-9._-]*$',
  maxLength: 64,
  'x-kind': 'host-name',
  description: 'the name of a coordinator, such as "mortar2"',
});

/** Where agents and other coordinators reach a coordinator. */
export const CoordinatorPlace = Type.Object({
  name: CoordinatorName,
  host: Type.String({ pattern: '^[A-Za-z0-9:._-]+$', maxLength: 253 }),
  joinPort: Port,
  natsPort: Port,
  /** Between the coordinators, their nats-servers and their etcds. */
  peerPort: Port,
  routePort: Port,
  etcdPort: Port,
});
export type CoordinatorPlace = Static<typeof CoordinatorPlace>;

export const Coordinator = Type.Object({
  ...CoordinatorPlace.properties,
  /** SHA-256 of its certificate in the group. A host that is added again has another one. */
  fingerprint: Type.String(),
  /** While it is `joining`, it has no vote. While it is `leaving`, it does not take over. */
  status: OneOf(['joining', 'member', 'leaving']),
});
export type Coordinator = Static<typeof Coordinator>;

const Group = Type.Object({
  /** That of its log. */
  identity: Type.String(),
  authority: Type.Object({ certificatePem: Type.String(), keyPem: Type.String() }),
  /** The certificates of the members at the last removal, which an earlier authority has signed. */
  pinned: Type.Optional(Type.Array(Type.String())),
  coordinators: Type.Array(Coordinator),
});
export type Group = Static<typeof Group>;

/** The PEM of all certificates that the members trust. */
export function trustedBy({ authority, pinned = [] }: Group): string {
  return [authority.certificatePem, ...pinned].join('');
}

/** Adds one coordinator. It stays valid for the one that it is `usedBy` until that has joined, so an interrupted command can be repeated. */
const GroupToken = Type.Object({
  hash: Type.String(),
  expiresAt: Type.Number(),
  madeBy: Type.String(),
  usedBy: Nullable(Type.Object({ name: Type.String(), host: Type.String() })),
});
export type GroupToken = Static<typeof GroupToken>;

export const MemberFile = Type.Object({
  identity: Type.String(),
  self: Coordinator,
  /** Those that were in the group when it joined. */
  others: Type.Array(CoordinatorPlace),
});
export type MemberFile = Static<typeof MemberFile>;

const mostEnded = 100;

export function groupDirectory(stateDirectory: string): string {
  return join(stateDirectory, 'group');
}

/** Where the files of the last group of this host are kept. */
export function endedGroupDirectory(stateDirectory: string): string {
  return `${groupDirectory(stateDirectory)}.ended`;
}

export function memberFilePath(stateDirectory: string, directoryIn = groupDirectory): string {
  return join(directoryIn(stateDirectory), 'member.json');
}

export const groupAdvice =
  'To end the group and continue here, stop the others and restore with --alone. If they work, instead add this host to them (mortar coordinator)';

/** The path units would start the two programs again as long as the directory is in place. */
export function howToStartEmpty(stateDirectory: string): string {
  return `stop mortar-coordinator, move ${stateDirectory} away, stop mortar-etcd and mortar-nats, and start mortar-coordinator`;
}

/** Null on a host that is in no group. A damaged file counts as missing, so that it prevents no restore. */
export function readMemberFile(stateDirectory: string, directoryIn = groupDirectory): MemberFile | null {
  const path = memberFilePath(stateDirectory, directoryIn);
  if (!existsSync(path)) return null;
  const row = rowReaderOf(MemberFile)(readFileSync(path, 'utf8'));
  return 'value' in row ? row.value : null;
}

type Read = (name: string) => string | null;
type Write = (name: string, value: string, entry?: JournalEntry) => void;

export function groupIn(read: Read, write: Write) {
  /** Returns the same object until the value changes. */
  function reading<T extends TSchema>(name: string, schema: T): () => Static<T> | null {
    const parse = keepLast((text: string | null) =>
      text === null ? null : readerOf(schema)(text, `the value "${name}" in intents.db`),
    );
    return () => parse(read(name));
  }
  const load = reading('group', Group);
  const tokens = reading('group-tokens', Type.Array(GroupToken));
  const ended = reading('group-ended', Type.Array(Type.String()));
  const none: readonly Coordinator[] = [];
  return {
    /** Null for a single coordinator. */
    load,
    coordinators: (): readonly Coordinator[] => load()?.coordinators ?? none,
    save: (group: Group, entry: JournalEntry): void => write('group', JSON.stringify(group), entry),
    tokens: (): readonly GroupToken[] => tokens() ?? [],
    saveTokens: (all: readonly GroupToken[], entry?: JournalEntry): void =>
      write('group-tokens', JSON.stringify(all), entry),
    /** Whether this state began when its host was removed from a group. */
    hasLeft: (): boolean => read('group-left') !== null,
    noteLeaving: (entry: JournalEntry): void => write('group-left', String(entry.at), entry),
    /** When this state was restored from a backup that knows no group, although one may have begun since. 0 if it was not. */
    unsureSince: (): number => Number(read('group-unsure')),
    noteUnsure: (at: number): void => write('group-unsure', String(at)),
    /** When `restore --alone` ended all earlier groups, also those that this state does not know. 0 if it never did. */
    aloneSince: (): number => Number(read('group-alone')),
    /** It grows even if the clock is wrong. */
    noteAlone: (at: number): void =>
      write('group-alone', String(Math.max(at, Number(read('group-alone')) + 1))),
    ended: (): readonly string[] => ended() ?? [],
    /** `id` is the identity of a group, or the fingerprint of a coordinator. Hosts that were offline at its end ask for it. */
    hasEnded: (id: string): boolean => ended()?.includes(id) ?? false,
    noteEnd: (id: string): void =>
      write('group-ended', JSON.stringify([...new Set(ended()).add(id)].slice(-mostEnded))),
  };
}

function writeIn(database: Database): Write {
  return (name, value) =>
    void database.prepare('INSERT OR REPLACE INTO meta (key, value) VALUES (?, ?)').run(name, value);
}

/** Its writes bypass the shared log. */
export function storedGroupIn(database: Database): ReturnType<typeof groupIn> {
  const get = database.prepare<[string], string>('SELECT value FROM meta WHERE key = ?').pluck();
  return groupIn((name) => get.get(name) ?? null, writeIn(database));
}

/** Ends the group in `database`, and that of `member`. Servers then use the address of `member`, or else of the oldest coordinator. */
export function forgetGroup(database: Database, member: MemberFile | null): void {
  const stored = storedGroupIn(database);
  for (const each of [stored.load(), member]) if (each !== null) stored.noteEnd(each.identity);
  const remaining = member?.self ?? stored.coordinators()[0];
  if (remaining !== undefined) {
    const { host, joinPort, natsPort } = remaining;
    writeIn(database)('place', JSON.stringify({ host, joinPort, natsPort, isMoved: true }));
  }
  database.exec("DELETE FROM meta WHERE key IN ('group', 'group-tokens')");
}
