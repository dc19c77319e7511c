// Stores the new address of a coordinator that moves to another machine. The old address stays in the list until then, and the agent tries
// both.
import { describeError } from '../../shared/lib/errors.ts';
import { busUrlOf, type CoordinatorAddress } from '../../shared/protocol/joining.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { Identity } from './identity.ts';

/** The new address and some earlier ones. */
const mostServers = 4;

export interface Following {
  /** The announced new address of the coordinator as `host:port`; null if it is not moving. */
  place(): string | null;
  /** Resolves when `place` is stored durably. */
  follow(place: CoordinatorAddress): Promise<void>;
}

/** Stores it in the identity that is `read` and written. */
export function createFollowing(edges: {
  read: () => Promise<Identity | null>;
  write: (identity: Identity) => Promise<void>;
  log: Log;
  /** Bus addresses from the configuration, which override those of the identity; null if not set. */
  natsServers: readonly string[] | null;
}): Following {
  const { read, write, log } = edges;
  let known: string | null = null;

  async function note({ host, joinPort, natsPort }: CoordinatorAddress): Promise<void> {
    const identity = await read();
    if (identity === null) return;
    const { door, natsServers: before, natsCertificate } = identity;
    const server = busUrlOf({ host, natsPort });
    // An external NATS server does not move with the coordinator.
    const natsServers =
      natsCertificate === null ? before : [...new Set([server, ...before])].slice(0, mostServers);
    const isKnown = door.host === host && door.port === joinPort && natsServers.join() === before.join();
    if (!isKnown) await write({ ...identity, door: { ...door, host, port: joinPort }, natsServers });
    if (natsCertificate !== null && edges.natsServers !== null && !edges.natsServers.includes(server)) {
      log.warn({}, `the coordinator moves: add ${server} to nats.servers in agent.toml`);
      return;
    }
    known = `${host}:${joinPort}`;
  }

  return {
    place: () => known,
    follow: (place) =>
      note(place).catch((error: unknown) =>
        log.warn({ ...place, error: describeError(error) }, 'cannot save the new address of the coordinator'),
      ),
  };
}
