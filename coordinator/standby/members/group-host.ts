// The coordinator on this host, as the code that adds and removes members sees it, and what it needs to become one.
import { once } from 'node:events';
import { createServer } from 'node:net';
import { hostname } from 'node:os';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';
import type { Log } from '../../../shared/runtime/log.ts';
import type { CoordinatorConfig } from '../../config.ts';
import type { Authority } from '../../loop/membership.ts';
import { CoordinatorPlace } from '../../store/group.ts';
import type { Store } from '../../store/open-store.ts';
import type { JournalEntry } from '../../store/store.ts';
import { rowReaderOf } from '../../store/stored-json.ts';
import { type EtcdVersion, requireEtcd } from '../etcd-version.ts';
import { requireWatchedDirectory } from '../group-programs.ts';
import type { OwnMember } from '../own-member.ts';
import type { OwnSettings } from '../settings/adopted-settings.ts';

export interface GroupHost {
  readonly config: CoordinatorConfig;
  /** The settings in effect, which a reload may have changed. */
  readonly running: () => CoordinatorConfig;
  /** Reads coordinator.toml as the next start will. */
  readonly readOwn: () => Promise<OwnSettings>;
  readonly authority: Pick<Authority, 'door' | 'place' | 'replaceKeys'>;
  /** Null for a single coordinator. */
  readonly member: OwnMember | null;
  readonly store: Store;
  readonly clock: Clock;
  readonly log: Log;
  /** Stops this process in order, once the current request is answered. systemd starts the next. */
  readonly restart: (why: string) => void;
}

/** The place with which this host would become a member. */
export function ownPlace({ config: { group }, authority }: GroupHost): CoordinatorPlace {
  const { host, joinPort, natsPort } = authority.place;
  const ports = { peerPort: group.port, routePort: group.route_port, etcdPort: group.etcd_port };
  return { name: group.name ?? hostname().toLowerCase(), host, joinPort, natsPort, ...ports };
}

/** Returns the version of its etcd. Throws MortarError('conflict') if this host could not start as a member. */
export async function requireFitHost(host: GroupHost): Promise<EtcdVersion> {
  const { config, member } = host;
  const place = ownPlace(host);
  const etcd = await requireEtcd(config, place.name);
  const row = rowReaderOf(CoordinatorPlace)(JSON.stringify(place));
  if ('problem' in row)
    throw new MortarError(
      'conflict',
      `${place.name} at ${place.host} cannot be a member: ${row.problem}; set group.name or join.address`,
    );
  if (member !== null) return etcd;
  requireWatchedDirectory(config.state_directory, process.env.STATE_DIRECTORY, place.name);
  for (const key of ['port', 'route_port', 'etcd_port', 'etcd_client_port'] as const) {
    const port = config.group[key];
    const server = createServer((socket) => socket.destroy());
    server.listen(port, key === 'etcd_client_port' ? '127.0.0.1' : config.nats.host);
    await once(server, 'listening').catch((cause: unknown) => {
      throw new MortarError(
        'conflict',
        `port ${port} of ${place.name} is not free; change group.${key} there`,
        { cause },
      );
    });
    await once(server.close(), 'close');
  }
  return etcd;
}

export function groupEntry({ clock }: GroupHost, message: string): JournalEntry {
  return { at: clock.now(), plan: null, event: 'coordinators-set', message };
}
