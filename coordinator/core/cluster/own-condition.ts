// The condition of the coordinator itself. Only its own process can detect these problems; they are reported like all others.
import type { CoordinatorGroup } from './coordinator-group.ts';

/** An agent may take 15 s to notice a lost connection and 5 s to reconnect; then its report is requested. */
export const reconnectMs = 30_000;

/** A row of the database that this version of Mortar cannot read. */
export interface LeftOut {
  /** `plan`: one in progress. */
  readonly kind:
    | 'policy'
    | 'cluster'
    | 'declaration'
    | 'configuration'
    | 'provided-disk'
    | 'shares'
    | 'scrubs'
    | 'notification-target'
    | 'mute'
    | 'plan'
    | 'proposal'
    | 'ended-plan';
  /** The name of the volume, server or plan; for a mute its full text. */
  readonly name: string;
  /** The first unknown part in it. */
  readonly problem: string;
  /** The value that applies instead; null for none. */
  readonly instead: unknown;
  /** When it would have expired, ms since 1970, for example a mute. */
  readonly until?: number;
}

/** The filesystem of the coordinator's state, at the last check. */
export interface OwnDisk {
  readonly freeBytes: number;
  /** How long it took to write a small file durably. */
  readonly tookMs: number;
  /** Why the write failed; null if it succeeded. */
  readonly problem: string | null;
}

/** Times are ms since 1970. */
export interface TokenLife {
  readonly id: string;
  readonly name: string;
  readonly role: string;
  readonly createdAt: number;
  readonly expiresAt: number;
}

/** Times are ms since 1970. */
export interface OwnCondition {
  /** Since when the bus is connected or disconnected. */
  readonly bus: { readonly isThere: boolean; readonly since: number };
  /** Null before the first check. */
  readonly disk: OwnDisk | null;
  /** Since when nothing can be saved, and why; null if saving works. */
  readonly unsaved: { readonly since: number; readonly why: string } | null;
  readonly leftOut: readonly LeftOut[];
  /** Why the history and the last reports are not stored; null if they are. */
  readonly cacheProblem: string | null;
  /** The validity of the operator's certificate for the API; null without one. */
  readonly certificate: { readonly from: number; readonly until: number } | 'unusable' | null;
  /** The API tokens, including expired ones. */
  readonly tokens?: readonly TokenLife[];
  /** When a working group of this cluster last called this single coordinator as one of its members. */
  readonly otherGroupAt?: number;
  /** The servers that stay off the bus after a restore. */
  readonly unconfirmed?: readonly string[];
  /** The name or address at which servers reach it. */
  readonly host?: string;
  /** Missing for a single coordinator. */
  readonly group?: CoordinatorGroup;
  /** The names or addresses of its members. */
  readonly groupHosts?: readonly string[];
}

export const soundCondition: OwnCondition = {
  bus: { isThere: true, since: 0 },
  disk: null,
  unsaved: null,
  leftOut: [],
  cacheProblem: null,
  certificate: null,
};
