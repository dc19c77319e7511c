// Opens the configured bus, with the authority that admits members: either the coordinator's own nats-server, with access control from its
// start, or an existing one.
import { join } from 'node:path';
import { hostInUrl } from '../../shared/lib/ip-address.ts';
import type { BusAccess } from '../../shared/runtime/bus-access.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import type { Certificate } from '../certificate.ts';
import type { CoordinatorConfig } from '../config.ts';
import { revokedAt } from '../core/pool/admit-member.ts';
import type { Authority } from '../loop/membership.ts';
import type { OwnMember } from '../standby/own-member.ts';
import type { Store } from '../store/open-store.ts';
import { readerOf } from '../store/stored-json.ts';
import { announceOnceAdded } from './announce-address.ts';
import { BusKeys, createBusAuthority, createBusKeys, tlsLine } from './bus-authority.ts';
import { groupCertificate, keptCertificate } from './kept-certificate.ts';
import { isOwnAddress, knownPlace, missingAddress } from './known-place.ts';
import { startNatsServer } from './nats-server.ts';

export interface OpenBus {
  /** Connection settings for the coordinator itself. */
  access: BusAccess;
  authority: Authority;
  /** The certificate of the coordinator's ports. */
  certificate: Certificate;
}

const readBusKeys = readerOf(BusKeys);

/**
 * Starts the coordinator's own nats-server if one is configured, and registers it on `stack`. Throws as `startNatsServer` and
 * `keptCertificate` do.
 */
export async function openBus(
  config: CoordinatorConfig,
  edges: { store: Store; log: Log; stack: ReleaseStack; member: OwnMember | null },
): Promise<OpenBus> {
  const { store, log, stack, member } = edges;
  const { nats, state_directory: directory } = config;
  const place = member === null ? knownPlace(config, store) : placeOf(member);
  const missing = member === null ? missingAddress(store) : null;
  if (missing !== null) stack.defer('the wait for the address', announceOnceAdded(missing));
  const tls = join(directory, 'tls');
  const certificate = await (member === null
    ? keptCertificate(store, tls, [place.host])
    : groupCertificate(store, tls));
  const keys = store.secret('bus-keys', () => JSON.stringify(createBusKeys()));
  const busAuthority = createBusAuthority(readBusKeys(keys, 'the keys of the bus in intents.db'));

  async function startOwn(): Promise<string> {
    const revoked = revokedAt(store.loadMembership().members, Date.now());
    const server = await startNatsServer({
      binary: nats.binary ?? 'nats-server',
      stateDirectory: join(directory, 'nats'),
      host: nats.host,
      port: place.natsPort,
      access: [
        tlsLine(certificate),
        ...(await busAuthority.serverLines(join(directory, 'nats/accounts'), revoked)),
      ],
      log,
    });
    stack.defer('nats-server', () => server.stop());
    return server.url;
  }

  const isOwn = nats.url === undefined;
  const user = await busAuthority.ownUser('account');
  const access: BusAccess = {
    servers: [nats.url ?? (await startOwn())],
    ...(isOwn ? { certificate: certificate.certificatePem } : {}),
    user,
  };
  return {
    access,
    certificate,
    authority: {
      place,
      isMoved: place.isMoved === true,
      isHere: (host) => host === place.host || isOwnAddress(host),
      door: { host: place.host, port: place.joinPort, fingerprint: certificate.fingerprint },
      bus: {
        natsServers: [nats.url ?? `tls://${hostInUrl(place.host)}:${place.natsPort}`],
        natsCertificate: isOwn ? certificate.certificatePem : null,
      },
      admit: busAuthority.admit,
      holderOf: busAuthority.holderOf,
      serverLines: busAuthority.serverLines,
      revoke: (members) => busAuthority.revoke(access, members),
    },
  };
}

function placeOf({ self: { host, joinPort, natsPort } }: OwnMember): ReturnType<typeof knownPlace> {
  return { host, joinPort, natsPort };
}
