// The nats-server of a member of a group. It runs in the unit mortar-nats, with a route to each other member, from a file that follows the
// database. That file may be outdated, and its coordinator offline, so the leader also repeats the revoked keys to all nats-servers.
import { join, resolve } from 'node:path';
import { describeError } from '../../shared/lib/errors.ts';
import { hostInUrl } from '../../shared/lib/ip-address.ts';
import { keepLast } from '../../shared/lib/memoize.ts';
import { busUrlOf } from '../../shared/protocol/joining.ts';
import { maxMessageBytes } from '../../shared/protocol/messages.ts';
import type { BusAccess } from '../../shared/runtime/bus-access.ts';
import { systemClock } from '../../shared/runtime/clock.ts';
import { writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { connectNatsBus } from '../../shared/runtime/nats-bus.ts';
import { createPeriodic } from '../../shared/runtime/periodic.ts';
import type { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import type { CoordinatorConfig } from '../config.ts';
import type { CoordinatorGroup } from '../core/cluster/coordinator-group.ts';
import { type BusMember, revokedAt } from '../core/pool/admit-member.ts';
import type { Leadership } from '../loop/leadership.ts';
import { runGroupProgram, signalGroupProgram } from '../standby/group-programs.ts';
import type { OwnMember } from '../standby/own-member.ts';
import { type Coordinator, groupDirectory } from '../store/group.ts';
import type { Store } from '../store/open-store.ts';
import type { Certificate } from '../trust/certificate.ts';
import { type BusAuthority, tlsLine } from './bus-authority.ts';
import { endLeftovers, readServerName } from './nats-leftovers.ts';
import { configPathIn, findNatsBinary, keepingOldConfig, localUrl } from './nats-server.ts';

const lookEveryMs = 1_000;

interface ClusterEdges {
  store: Pick<Store, 'loadMembership' | 'writes'>;
  log: Log;
  stack: ReleaseStack;
  member: OwnMember;
  certificate: Certificate;
  busAuthority: BusAuthority;
}

export type Role = Pick<Leadership, 'isLeading' | 'group'>;

export interface ClusteredNats {
  /** For the coordinator itself. */
  access(): Promise<BusAccess>;
  revoke(members: readonly BusMember[]): Promise<void>;
  /** From now on, routes and revoked keys follow the database. */
  follow(role: Role): Promise<void>;
}

/** Has the nats-server run, without waiting for it. Throws MortarError('bad-config') if the program is missing. */
export async function runClusteredNats(
  { nats, state_directory: directory }: Pick<CoordinatorConfig, 'nats' | 'state_directory'>,
  { store, log, stack, member, certificate, busAuthority }: ClusterEdges,
): Promise<ClusteredNats> {
  const path = resolve(groupDirectory(directory), 'nats-server.conf');
  const revokedAfter = keepLast((_writes: number) => revokedAt(store.loadMembership().members, Date.now()));
  const revoked = (): BusMember[] => revokedAfter(store.writes());
  const revokedKeys = (): string[] => revoked().map(({ publicKey }) => publicKey);
  // A JWT contains its time, and nats-server skips an update only if the text is the same.
  const accountFor = keepLast((..._keys: string[]) => busAuthority.accountJwt(revoked()));
  const accessFor = keepLast((..._keys: string[]) => busAuthority.clusterLines(revoked()));
  let [written, loaded] = ['', ''];

  async function write(): Promise<void> {
    const text = configText(nats.host, member, [
      tlsLine(certificate),
      ...(await accessFor(...revokedKeys())),
    ]);
    if (text !== written) await writeFileDurably(systemFilesystem, path, text, { mode: 0o600 });
    written = text;
  }

  async function reload(group: CoordinatorGroup): Promise<void> {
    await write();
    // The running server may know more revoked keys than an outdated database.
    if (loaded === written || !isFollowing(group)) return;
    await signalGroupProgram(directory, 'nats', 'SIGHUP');
    loaded = written;
  }

  function repeat(what: string, task: () => Promise<void>): void {
    const warn = keepLast((error: string) => log.warn({ error }, `cannot update ${what}`));
    const onError = (error: unknown): void => warn(describeError(error));
    const job = createPeriodic({ clock: systemClock, periodMs: lookEveryMs, task, onError });
    job.start();
    stack.defer(what, () => job.stop());
  }

  async function accessAs(account: 'account' | 'system'): Promise<() => Promise<BusAccess>> {
    const login = { certificate: certificate.certificatePem, user: await busAuthority.ownUser(account) };
    return nearestNats(localUrl(nats.host, member.self.natsPort), member, login);
  }

  const binary = await findNatsBinary(nats.binary ?? 'nats-server');
  await endLeftovers(configPathIn(join(directory, 'nats')));
  await keepingOldConfig(path, log, write);
  // A reload cannot change the address, but another command restarts the server.
  const address = ['--addr', nats.host, '--port', String(member.self.natsPort)];
  await runGroupProgram(directory, 'nats', [binary, '--config', path, ...address]);

  const access = await accessAs('account');
  return {
    access,
    revoke: async (members) => busAuthority.revoke(await access(), members, busAuthority.accountSubject),
    async follow(role) {
      const system = await connectNatsBus({ access: await accessAs('system'), name: 'revocations', log });
      stack.defer('the connection for revocations', () => system.close());
      repeat('the configuration of nats-server', () => reload(role.group()));
      repeat('the revoked keys', async () => {
        if (!role.isLeading() || revoked().length === 0) return;
        system.publish(busAuthority.accountSubject, Buffer.from(await accountFor(...revokedKeys())));
      });
    },
  };
}

function isFollowing({ self, members }: CoordinatorGroup): boolean {
  return members.some(({ name, isOnline, problem }) => name === self && isOnline && problem === null);
}

function configText(host: string, member: OwnMember, access: readonly string[]): string {
  const { self, tlsFiles } = member;
  const quote = JSON.stringify;
  const routeOf = (each: Coordinator): string => `${hostInUrl(each.host)}:${each.routePort}`;
  const others = member.coordinators().filter(({ name }) => name !== self.name);
  return [
    '# Written by mortar-coordinator; changes are lost.',
    `max_payload: ${maxMessageBytes}`,
    // By default a dead route is kept for minutes, and blocks a new one to the same server.
    'ping_interval: "2s"',
    'ping_max: 3',
    ...access,
    'cluster: {',
    '  name: mortar',
    `  host: ${quote(host)}`,
    `  port: ${self.routePort}`,
    `  advertise: ${quote(routeOf(self))}`,
    // Agents get their addresses from the leader.
    '  no_advertise: true',
    // Routes always verify both sides.
    `  tls: { cert_file: ${quote(tlsFiles.cert)}, key_file: ${quote(tlsFiles.key)}, ca_file: ${quote(tlsFiles.ca)} }`,
    `  routes: ${quote(others.map((each) => `nats-route://${routeOf(each)}`))}`,
    '}\n',
  ].join('\n');
}

/** systemd starts or restarts the server within this time. */
const patienceMs = 3_000;

/**
 * Chooses the nats-server that a member of a group connects to. Its own is best, because the loss of another host does not interrupt that
 * connection. But a leader whose nats-server has failed keeps its lease, and must not stay deaf. Returns a function to call before each
 * connection. `url` is that of the own server.
 */
function nearestNats(
  url: string,
  member: OwnMember,
  login: Omit<BusAccess, 'servers'>,
): () => Promise<BusAccess> {
  const own: BusAccess = { ...login, servers: [url], takesTurns: true };
  const othersIn = keepLast((coordinators: readonly Coordinator[]): BusAccess => {
    const servers = coordinators.filter(({ name }) => name !== member.self.name).map(busUrlOf);
    return servers.length === 0 ? own : { ...own, servers };
  });
  let missingSince: number | null = null;

  return async () => {
    const isThere = (await readServerName(new URL(url).hostname, member.self.natsPort)) !== null;
    missingSince = isThere ? null : (missingSince ?? performance.now());
    const hasFailed = missingSince !== null && performance.now() - missingSince >= patienceMs;
    return hasFailed ? othersIn(member.coordinators()) : own;
  };
}
