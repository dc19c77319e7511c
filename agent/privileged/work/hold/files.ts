// The files through which the servers of a pool work together on a hold (README.md). They lie in glusterd's directory, because glusterd can
// copy such a file to all its peers. Each volume has one hold at a time, and the next one replaces the files.
import { type Static, type TSchema, Type } from 'typebox';
import { DirectoryJob } from '../../../../shared/model/report/directory-job.ts';
import { Nullable, OneOf } from '../../../../shared/model/schema.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { openStateFile, type StateFile } from '../../host/state-file.ts';

export const holdPrefix = 'mortar-hold.';

const id = Type.String();
const place = { host: Type.String(), path: Type.String({ pattern: '^/' }) };
const job = Nullable(Type.Omit(DirectoryJob, ['volumeId']));

/** A change of the bricks of a volume. The leader sends it to all servers. */
export const Request = Type.Object({
  id,
  leader: Type.String(),
  volume: Type.String({ pattern: '^[\\w.-]+$' }),
  volumeId: Type.String(),
  setSize: Type.Integer({ minimum: 1 }),
  isDispersed: Type.Boolean(),
  /** The bricks whose open files are kept, in the order of the volume. */
  staying: Type.Array(Type.Object({ ...place, hostUuid: Type.String() })),
  /** The bricks of new subvolumes. Clients are only held for these. */
  added: Type.Array(Type.Object({ ...place, server: Type.String() })),
  /** A brick that the clients' volfile has only after the change. */
  arriving: Type.Object(place),
  /** Whether an operator has accepted that the lock may not work. */
  mayGoUnheld: Type.Boolean(),
});
export type Request = Static<typeof Request>;

/** What the order wants from the leader: to get ready for its command, or to stop because GlusterFS has refused that. */
const Wish = Type.Object({
  id,
  kind: OneOf(['arm', 'stop']),
  fixesLayout: Type.Boolean(),
  sparesOpenFiles: Type.Boolean(),
});
export type Wish = Static<typeof Wish>;

const Lead = Type.Object({
  id,
  phase: OneOf(['preparing', 'ready', 'armed', 'switched', 'over']),
  /** Whether the bricks may still change, or have changed on some servers only. */
  isUncertain: Type.Boolean(),
  job,
});
export type Lead = Static<typeof Lead>;

/** The part of one server, with all that it needs after a crash. */
const Part = Type.Object({
  request: Request,
  phase: OneOf(['copying', 'armed', 'published', 'keeping', 'ended']),
  /** When the lock ends at the latest, ms since 1970. */
  until: Type.Number(),
  job,
});
export type Part = Static<typeof Part>;

/** What a server with bricks tells the others. */
const Answer = Type.Object({
  id,
  bricks: Type.Array(Type.String()),
  /** How many pieces of the leader it has carried out. */
  pieces: Type.Integer(),
  problem: Nullable(Type.String()),
  /** When it last worked on a restoration, by its own clock; 0 if it does not. */
  restoringAt: Type.Number(),
  isEnded: Type.Boolean(),
});
export type Answer = Static<typeof Answer>;

/** The leader's last word: clients are no longer held. */
const End = Type.Object({ id, isUncertain: Type.Boolean() });

/** The open files that have got a handle, or should get one. */
const Kept = Type.Array(
  Type.Object({
    brick: Type.String(),
    gfid: Type.String(),
    /** The inode that clients had open, and the descriptors of the brick for it, as links in /proc. */
    inode: Type.Number(),
    links: Type.Optional(Type.Array(Type.String())),
    name: Type.Optional(Type.String()),
    /** Set when the bricks have changed since it was listed. */
    isSwitched: Type.Optional(Type.Boolean()),
  }),
);
export type Kept = Static<typeof Kept>[number];

export type HoldFiles = ReturnType<typeof openHoldFiles>;

/** A file that glusterd is still writing reads as missing. */
export function openHoldFiles(
  { filesystem, storeDirectory }: Pick<HostEdges, 'filesystem' | 'storeDirectory'>,
  volumeId: string,
) {
  const prefix = `${holdPrefix}${volumeId}.`;
  const open = <Schema extends TSchema>(name: string, schema: Schema): StateFile<Static<Schema>> =>
    openStateFile(
      { filesystem, stateDirectory: storeDirectory },
      { name: prefix + name, schema, ifDamaged: 'ignore' },
    );
  return {
    prefix,
    request: open('request', Request),
    wish: open('wish', Wish),
    lead: open('lead', Lead),
    end: open('end', End),
    part: open('part', Part),
    kept: open('kept', Kept),
    answerOf: (server: string): StateFile<Answer> => open(`answer.${server}`, Answer),
  };
}
