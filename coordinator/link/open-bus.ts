// Opens the configured bus, with the authority that admits members: either the coordinator's own nats-server, with access control from its
// start, or an existing one. In a group, the own nats-servers form a cluster.
import { join } from 'node:path';
import { addressOf, busUrlOf, type CoordinatorAddress } from '../../shared/protocol/joining.ts';
import type { BusAccess } from '../../shared/runtime/bus-access.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { FindAccess } from '../../shared/runtime/nats-dialler.ts';
import type { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import type { CoordinatorConfig } from '../config.ts';
import { revokedAt } from '../core/pool/admit-member.ts';
import type { Authority, Membership } from '../loop/membership.ts';
import type { OwnMember } from '../standby/own-member.ts';
import type { Store } from '../store/open-store.ts';
import { readerOf } from '../store/stored-json.ts';
import { type Certificate, namesOfHost } from '../trust/certificate.ts';
import { groupCertificate, keptCertificate } from '../trust/kept-certificate.ts';
import { announceOnceAdded } from './announce-address.ts';
import { BusKeys, createBusAuthority, createBusKeys, tlsLine } from './bus-authority.ts';
import { isOwnAddress, knownPlace, missingAddress } from './known-place.ts';
import { type Role, runClusteredNats } from './nats-cluster.ts';
import { startNatsServer } from './nats-server.ts';
import { type Joins, passJoinsOn } from './pass-joins-on.ts';

export interface OpenBus {
  /** Connection settings for the coordinator itself. */
  access: BusAccess | FindAccess;
  authority: Authority;
  /** The certificate of the coordinator's ports. */
  certificate: Certificate;
  /** Starts what depends on the `role` in a group, if there is one. Returns what answers on the port for joining. */
  serve(membership: Membership, role: Role | undefined): Promise<Joins>;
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
  const place: ReturnType<typeof knownPlace> =
    member === null ? knownPlace(config, store) : addressOf(member.self);
  const missing = member === null ? missingAddress(store) : null;
  if (missing !== null) stack.defer('the wait for the address', announceOnceAdded(missing));
  const tls = join(directory, 'tls');
  const certificate = await (member === null
    ? keptCertificate(store, tls, [...new Set([place.host, ...namesOfHost(config.http)])])
    : groupCertificate(store, tls));
  const isOwn = nats.url === undefined;
  const makeKeys = (): string => JSON.stringify(createBusKeys());
  const replaceKeys = isOwn ? () => store.keepSecret('bus-keys', makeKeys()) : undefined;
  // The other members of a group that a restore has ended have these keys too.
  if (store.secret('bus-keys', makeKeys) === store.knownSecret('bus-keys-ended')) replaceKeys?.();
  const keys = store.secret('bus-keys', makeKeys);
  // NATS counts in seconds, and the coordinator's own credential is issued now. The clock may also have been ahead at the restore.
  const revokedBefore = Math.min(store.loadMembership().held?.revokedBefore ?? 0, Date.now() - 1_000);
  const busAuthority = createBusAuthority(
    readBusKeys(keys, 'the keys of the bus in intents.db'),
    revokedBefore,
  );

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

  async function openSingle(): Promise<Pick<OpenBus, 'access'> & Pick<Authority, 'revoke'>> {
    const access: BusAccess = {
      servers: [nats.url ?? (await startOwn())],
      ...(isOwn ? { certificate: certificate.certificatePem } : {}),
      user: await busAuthority.ownUser('account'),
    };
    return { access, revoke: (members) => busAuthority.revoke(access, members) };
  }

  const clustered =
    isOwn && member !== null
      ? await runClusteredNats(config, { ...edges, member, certificate, busAuthority })
      : undefined;
  const { access, revoke } = clustered ?? (await openSingle());
  return {
    access,
    certificate,
    async serve(membership, role) {
      if (member === null || role === undefined) return membership;
      await clustered?.follow(role);
      return passJoinsOn(membership, { member, role, fingerprint: certificate.fingerprint });
    },
    authority: {
      place,
      ...(member && { coordinators: () => addressesIn(member) }),
      isMoved: place.isMoved === true,
      isHere: (host) => host === place.host || isOwnAddress(host),
      door: { host: place.host, port: place.joinPort, fingerprint: certificate.fingerprint },
      get bus() {
        const coordinators = member === null ? [place] : addressesIn(member);
        return {
          natsServers: nats.url === undefined ? coordinators.map(busUrlOf) : [nats.url],
          natsCertificate: isOwn ? certificate.certificatePem : null,
          ...(member && { coordinators }),
        };
      },
      admit: busAuthority.admit,
      holderOf: busAuthority.holderOf,
      serverLines: busAuthority.serverLines,
      revoke,
      replaceKeys,
    },
  };
}

/** The coordinators that agents should use. The nats-server of one that joins or leaves may not run. */
function addressesIn(member: OwnMember): CoordinatorAddress[] {
  const settled = member.coordinators().filter(({ status }) => status === 'member');
  return (settled.length > 0 ? settled : [member.self]).map(addressOf);
}
