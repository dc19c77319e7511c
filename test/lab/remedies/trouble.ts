// Describes a problem that remedies.test.ts creates on its servers, its finding, and its repair.

import type { Server } from '../machinery/servers/server.ts';
import type { MortarLab } from '../mortar.ts';

export const mebibyte = 1024 ** 2;
/** Directory of glusterd's store. */
export const store = '/var/lib/glusterd';

export type Servers = readonly [one: Server, two: Server, three: Server, four: Server];

export interface Trouble {
  readonly what: string;
  readonly provoke: (servers: Servers, mortar: MortarLab) => Promise<unknown>;
  /** The cause, as `mortar health` prints it above its sentence. */
  readonly finding: string;
  /** Expected in the first line of `mortar health`. */
  readonly says: RegExp;
  /** Expected in its consequences. */
  readonly consequences?: readonly RegExp[];
  /** Does what the remedy asks for if that is not a command. */
  readonly byHand?: (servers: Servers, mortar: MortarLab) => Promise<unknown>;
  /** Restores what the remedy leaves different. */
  readonly afterwards?: (servers: Servers) => Promise<unknown>;
  /**
   * The finding also occurs briefly in normal operation, so it only affects the health after minutes. `says` must match its own sentence.
   */
  readonly isMild?: boolean;
  /** It cannot work with the volumes and servers that earlier cases leave. */
  readonly needsNewPool?: boolean;
  /** Takes minutes, so it only runs with MORTAR_LAB_ALL=1. */
  readonly isLong?: boolean;
}

/** Kills the process of the brick that `server` has of `volume`. Resolves when its files are closed. */
export const killBrick = (server: Server, volume: string): Promise<string> =>
  server.sh(`pid=$(cat /run/gluster/vols/${volume}/*.pid)
    kill -9 "$pid"
    while [ -e "/proc/$pid" ]; do sleep 0.01; done`);

/** Runs a script on all `servers` in parallel. */
export const onEach = (servers: readonly Server[], script: string): Promise<string[]> =>
  Promise.all(servers.map((server) => server.sh(script)));

export const hasNoRunningPlan = async (mortar: MortarLab): Promise<boolean> =>
  (await mortar.get('/v1/plans?status=running')).items.length === 0;
