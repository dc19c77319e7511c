// The maintenance of one or more servers, one after another. Only the request and its progress are stored; the phase follows from the
// newest reports.
import { type Static, Type } from 'typebox';
import { longestMaintenanceMs } from './longest-maintenance.ts';
import { ServerName, VolumeName } from './names.ts';
import { Nullable, Strict } from './schema.ts';

const time = Type.Integer({ minimum: 0 });

export const Maintenance = Strict({
  server: ServerName,
  /** In ms since 1970, like all times here. */
  startedAt: time,
  /** The automatic end. Remaining problems then count as normal findings. */
  endsAt: time,
  /** The time limit for each server. */
  limitMs: Type.Integer({ minimum: 1, maximum: longestMaintenanceMs, 'x-kind': 'milliseconds' }),
  reason: Nullable(Type.String({ minLength: 1, maxLength: 500 })),
  by: Type.String(),
  /** When the server was first seen offline. Null until then. */
  leftAt: Nullable(time),
  /** Since when it has been reporting again. Missing until then. */
  backAt: Type.Optional(time),
  /** When an operator or a command reported the work as done. Null until then. */
  doneAt: Nullable(time),
  /** Since when the server has been online again with all heals done. Null until then. */
  wellSince: Nullable(time),
  /** The next servers in their order, and the initial number of servers. */
  next: Type.Array(ServerName, { maxItems: 1000 }),
  total: Type.Integer({ minimum: 1, maximum: 1001 }),
  allowOutage: Type.Optional(
    Type.Array(VolumeName, {
      maxItems: 1000,
      description: 'Volumes that may go offline because other servers have too few copies.',
    }),
  ),
  allowLockLoss: Type.Optional(
    Type.Boolean({
      description: 'Whether a server may go offline although locks of files lose their quorum.',
    }),
  ),
});
export type Maintenance = Static<typeof Maintenance>;

/**
 * waiting: the server must not go offline yet. ready: it may go offline. offline: it is offline. returning: it is online again, or its work
 * is done, but heals are pending.
 */
export const maintenancePhases = ['waiting', 'ready', 'offline', 'returning'] as const;
export type MaintenancePhase = (typeof maintenancePhases)[number];
