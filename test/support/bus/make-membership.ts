// A membership with an in-memory store and a manual clock. By default its bus has no authentication.
import { type Authority, createMembership, type Membership } from '../../../coordinator/loop/membership.ts';
import { openStore, type Store } from '../../../coordinator/store/open-store.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { parseJoinToken } from '../../../shared/protocol/joining.ts';
import { createNkey } from '../../../shared/runtime/nkey.ts';
import { recordLog } from '../runtime/log-recorder.ts';
import { createManualClock, type ManualClock } from '../runtime/manual-clock.ts';
import { openAuthority } from './open-authority.ts';

export interface MadeMembership {
  membership: Membership;
  store: Store;
  clock: ManualClock;
  /** Servers that the coordinator has forgotten. */
  forgotten: ServerName[];
  /** Servers whose clones it has forgotten. */
  alone: ServerName[];
  /** Returns the secret of a new token. */
  secret(request?: { server?: string; ttlMs?: number; uses?: number }): string;
}

export function makeMembership(
  options: {
    authority?: Authority;
    store?: Store;
    now?: number;
    dismiss?: Parameters<typeof createMembership>[0]['dismiss'];
  } = {},
): MadeMembership {
  const { log } = recordLog();
  const store = options.store ?? openStore({ directory: ':memory:', log });
  const clock = createManualClock(options.now ?? 1_000_000_000_000);
  const forgotten: ServerName[] = [];
  const alone: ServerName[] = [];
  const membership = createMembership({
    ...{
      store,
      clock,
      log,
      authority: options.authority ?? openAuthority,
      orderKey: () => 'the key of orders',
    },
    isKnown: () => false,
    isHeard: () => false,
    forget: (server) => void forgotten.push(server),
    forgetClones: (server) => void alone.push(server),
    dismiss: options.dismiss ?? (() => null),
  });
  return {
    ...{ membership, store, clock, forgotten, alone },
    secret({ server, ttlMs = 60_000, uses = 1 } = {}) {
      const request = { server: (server ?? null) as ServerName | null, ttlMs, uses };
      return parseJoinToken(membership.createToken(request, 'a test').text)?.secret ?? '';
    },
  };
}

/** Returns the join request of a new agent for `server`. */
export function joinRequest(server: string, secret: string) {
  return { server: server as ServerName, publicKey: createNkey('User').publicKey, secret };
}
