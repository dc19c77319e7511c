// The leader's side of adding a coordinator. These tokens are kept apart from those of agents, because their holder gets every key of the
// cluster. A single coordinator starts its etcd first, and saves the group only when that works.
import { randomBytes, randomUUID } from 'node:crypto';
import { present } from '../../../shared/lib/assert.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { formatJoinToken } from '../../../shared/protocol/joining.ts';
import type { GroupMember } from '../../core/cluster/coordinator-group.ts';
import { type CoordinatorPlace, type Group, trustedBy } from '../../store/group.ts';
import { fingerprintOf } from '../../trust/certificate.ts';
import { commonSettings } from '../common-settings.ts';
import { etcdAccess, etcdPeerUrl, runEtcd } from '../etcd-server.ts';
import { requireEtcd } from '../etcd-version.ts';
import { issueCertificate, makeAuthority } from '../group-certificates.ts';
import type { NewGroupToken } from '../group-requests.ts';
import { type MemberCredentials, writeMember } from '../own-member.ts';
import { openOwnApi, wouldOpenApi } from '../settings/own-api.ts';
import { etcdMembers } from './etcd-members.ts';
import { type GroupHost, groupEntry, ownPlace, requireFitHost } from './group-host.ts';
import type { Candidate, JoinAnswer } from './group-questions.ts';
import { keepTrying } from './keep-trying.ts';
import { isValidFor, whyNotAdded, whyNotAddedYet } from './member-rules.ts';
import { closeGroupDirectory } from './open-state.ts';

/** A further token ends the oldest unused one. */
const mostTokens = 10;

export async function createGroupToken(
  host: GroupHost,
  ttlMs: number,
  madeBy: string,
): Promise<NewGroupToken> {
  const { store, clock, authority } = host;
  await requireFitHost(host);
  const opensApi = host.member === null && (await wouldOpenApi(await host.readOwn()));
  const secret = randomBytes(16).toString('base64url');
  const expiresAt = clock.now() + ttlMs;
  const kept = [...store.group.tokens(), { hash: sha256Hex(secret), expiresAt, madeBy, usedBy: null }]
    .filter((token) => token.expiresAt > clock.now())
    .filter(({ usedBy }, index, all) => usedBy !== null || index >= all.length - mostTokens);
  store.group.saveTokens(kept, groupEntry(host, `a token for a new coordinator was created by ${madeBy}`));
  return { text: formatJoinToken(authority.door, secret), expiresAt, opensApi };
}

/** Throws MortarError: `conflict` with the reason of a refusal, `no-leader` while etcd accepts no member. */
export async function admitCoordinator(
  host: GroupHost,
  candidate: Candidate,
  seen: readonly GroupMember[],
): Promise<JoinAnswer> {
  const { store, clock, member } = host;
  const { place } = candidate;
  const token = store.group.tokens().find(({ hash }) => hash === sha256Hex(candidate.secret));
  if (token === undefined || !isValidFor(token, place, clock.now()))
    throw new MortarError(
      'conflict',
      'the token has expired, is used, or is not one for a coordinator; to create one: mortar coordinator token',
    );
  const voters = member?.coordinators().filter(({ status }) => status !== 'joining') ?? [ownPlace(host)];
  const { minor: etcdSeries } = await requireEtcd(host.config, member?.self.name ?? ownPlace(host).name);
  const refusal = whyNotAdded(candidate, { voters, etcdSeries, settings: commonSettings(host.running()) });
  if (refusal !== null) throw new MortarError('conflict', refusal);
  const isOther = ({ name }: CoordinatorPlace): boolean => name !== place.name;
  const why = whyNotAddedYet(store.group.coordinators().filter(isOther), seen);
  if (why !== null) return { kind: 'later', why };

  if (member !== null) await etcdMembers(etcdAccess(host.config, member.tls)).addLearner(etcdPeerUrl(place));
  const group = member === null ? await foundGroup(host, place) : present(store.group.load(), 'the group');
  const others = group.coordinators.filter(isOther);
  const credentials = await credentialsFor(place, { ...group, coordinators: others });
  const usedBy = { name: place.name, host: place.host };
  store.group.saveTokens(
    store.group.tokens().map((each) => (each.hash === token.hash ? { ...each, usedBy } : each)),
  );
  store.group.save(
    { ...group, coordinators: [...others, credentials.self] },
    groupEntry(
      host,
      `the coordinator ${place.name} at ${place.host} is joining with a token created by ${token.madeBy}`,
    ),
  );
  if (member === null) host.restart('it becomes the leader of a group');
  return { kind: 'admitted', leader: member?.self ?? present(others[0], 'the founder'), credentials };
}

/** Returns a group of this host alone, whose etcd runs and has `learner`. */
async function foundGroup(host: GroupHost, learner: CoordinatorPlace): Promise<Group> {
  const { config, clock } = host;
  await closeGroupDirectory(config.state_directory);
  await requireFitHost(host);
  const settings = await host.readOwn();
  const empty = { identity: randomUUID(), authority: await makeAuthority(), coordinators: [] };
  const own = await credentialsFor(ownPlace(host), empty);
  await writeMember(config.state_directory, own);
  await runEtcd(config, own);
  const etcd = etcdMembers(etcdAccess(config, own.tls));
  await keepTrying(clock, () => etcd.addLearner(etcdPeerUrl(learner))).catch(async () => {
    await closeGroupDirectory(config.state_directory);
    throw new MortarError(
      'conflict',
      `etcd did not start on ${own.self.name}, which stays a single coordinator; see there: systemctl status mortar-etcd.path mortar-etcd`,
    );
  });
  await openOwnApi(settings, own.self.host);
  return { ...empty, coordinators: [own.self] };
}

async function credentialsFor(place: CoordinatorPlace, group: Group): Promise<MemberCredentials> {
  const { identity, authority, coordinators } = group;
  const { certificatePem: cert, keyPem: key } = await issueCertificate(authority, place);
  return {
    identity,
    self: {
      ...place,
      fingerprint: fingerprintOf(cert),
      status: coordinators.length === 0 ? 'member' : 'joining',
    },
    others: coordinators,
    tls: { ca: trustedBy(group), cert, key },
  };
}
