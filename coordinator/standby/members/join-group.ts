// The new host's side of adding a coordinator. Its own state stays in effect until it has both databases of the leader.
import { counted } from '../../../shared/lib/counted.ts';
import { errorCodeOf, MortarError } from '../../../shared/lib/errors.ts';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { version } from '../../../shared/lib/version.ts';
import { type JoinEndpoint, parseJoinToken } from '../../../shared/protocol/joining.ts';
import { howToStartEmpty } from '../../store/group.ts';
import { prepareState } from '../../store/replace-state.ts';
import { commonSettings } from '../common-settings.ts';
import type { Joined } from '../group-requests.ts';
import { writeMember } from '../own-member.ts';
import type { OwnSettings } from '../settings/adopted-settings.ts';
import { acceptOffer } from '../settings/hand-over.ts';
import { downloadDatabases, downloadOffer, greetPeer } from './database-copies.ts';
import { type GroupHost, ownPlace, requireFitHost } from './group-host.ts';
import { askGroup, type Candidate, type JoinAnswer, joinQuestion } from './group-questions.ts';
import { keepTrying } from './keep-trying.ts';

export async function joinGroup(host: GroupHost, text: string, hasMajority: boolean): Promise<Joined> {
  const token = parseJoinToken(text);
  if (token === null)
    throw new MortarError(
      'bad-input',
      'the token is incomplete: copy the whole line from mortar coordinator token',
    );
  if (hasMajority)
    throw new MortarError('conflict', 'this coordinator is already in a group: mortar coordinator list');
  if (host.store.group.tokens().some(({ hash }) => hash === sha256Hex(token.secret)) && host.member === null)
    throw new MortarError('conflict', 'this coordinator created the token: run the command on the new host');
  // A member whose addition was interrupted, or whose group is lost, gets a newer state of the same cluster.
  if (host.member === null || token.door.fingerprint !== host.authority.door.fingerprint)
    refuseOwnCluster(host);
  const etcd = await requireFitHost(host);

  const own = await host.readOwn();
  const { leader, credentials } = await apply(host, own, token.door, {
    secret: token.secret,
    etcdSeries: etcd.minor,
  });
  await keepTrying(host.clock, () => greetPeer(leader, credentials.tls));
  const offer = await downloadOffer(leader, credentials.tls);
  let joined: Joined = { self: credentials.self, adopted: [], problems: [] };
  await prepareState(host.config.state_directory, 'all', async (incoming) => {
    await downloadDatabases(leader, credentials.tls, incoming);
    await writeMember(incoming, credentials);
    joined = { ...joined, ...(await acceptOffer(offer, own, { incoming, address: credentials.self.host })) };
  });
  host.restart('it becomes a standby');
  return joined;
}

function refuseOwnCluster({ store, config }: GroupHost): void {
  const joined = store.loadMembership().members.filter(({ retiredAt }) => retiredAt === null);
  const reports = store.loadReports().map(({ report }) => report);
  const servers = new Set([...joined, ...reports].map(({ server }) => server));
  if (servers.size === 0) return;
  throw new MortarError(
    'conflict',
    `this coordinator manages ${counted(servers.size, 'server')}: run the command on the new host. If this is the new host, ${howToStartEmpty(config.state_directory)}`,
  );
}

/** Asks at `first`, and then where the leader is said to be. */
function apply(
  host: GroupHost,
  { config, open }: OwnSettings,
  first: JoinEndpoint,
  known: Pick<Candidate, 'secret' | 'etcdSeries'>,
): Promise<Extract<JoinAnswer, { kind: 'admitted' }>> {
  const { nats, join } = host.config;
  // Of several addresses, the one that leads to the other coordinators is the best guess.
  const isOpen = join.address === undefined && ['0.0.0.0', '::'].includes(nats.host);
  const write = (ownAddress: string): Candidate => ({
    ...{ ...known, version, settings: commonSettings(config), open: [...open] },
    place: { ...ownPlace(host), ...(isOpen && { host: ownAddress }) },
  });
  let door = first;
  let hasAnswered = false;
  return keepTrying(
    host.clock,
    async () => {
      const answer = await askGroup(door, joinQuestion, write);
      if (answer.kind === 'admitted') return answer;
      hasAnswered = true;
      if (answer.leader !== undefined)
        door = { ...door, host: answer.leader.host, port: answer.leader.joinPort };
      throw new MortarError('command-failed', answer.why);
    },
    (error) => hasAnswered && errorCodeOf(error) === 'command-failed',
  );
}
