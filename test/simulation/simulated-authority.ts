// Access control for the bus of a simulated world. Every server is admitted from the start, as if it had joined long ago; revoked keys are
// rejected.
import type { Authority } from '../../coordinator/loop/membership.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { openAuthority } from '../support/bus/open-authority.ts';
import type { SimulatedBus } from './simulated-bus.ts';

export interface SimulatedAuthority extends Authority {
  /** Whether the bus admits `server`, or would as soon as both are available. */
  isAdmitted(server: string): boolean;
}

/** Creates the authority for `bus`, to which it connects as the machine `coordinator`. */
export function createSimulatedAuthority(bus: SimulatedBus, coordinator: string): SimulatedAuthority {
  /** The newest key of each server that has joined since the start. */
  const keys = new Map<string, string>();
  const revoked = new Set<string>();
  return {
    ...openAuthority,
    isAdmitted: (server) => !revoked.has(server),
    async admit(server, publicKey, until) {
      keys.set(server, publicKey);
      revoked.delete(server);
      bus.setAdmitted(server, true);
      return openAuthority.admit(server, publicKey, until);
    },
    async revoke(members) {
      if (!bus.isOn(coordinator)) throw new MortarError('bus-unavailable', 'the bus does not answer');
      for (const { server, publicKey } of members) {
        if (keys.get(server) !== publicKey) continue;
        revoked.add(server);
        bus.setAdmitted(server, false);
      }
    },
  };
}
