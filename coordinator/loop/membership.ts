// Manages join tokens and members. Each change is decided by the core, saved durably, and only then acknowledged. The use of a token is
// saved before the credential is created, so a crash cannot allow a second use.
import { randomBytes } from 'node:crypto';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { sha256Hex } from '../../shared/lib/hash.ts';
import type { ServerName } from '../../shared/model/names.ts';
import {
  type Admission,
  type CoordinatorAddress,
  formatJoinToken,
  type JoinEndpoint,
  type JoinRequest,
  type RenewRequest,
} from '../../shared/protocol/joining.ts';
import { maxMessageBytes } from '../../shared/protocol/messages.ts';
import type { Clock, Timer } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { State } from '../core/cluster/state.ts';
import {
  type BusMember,
  credentialMs,
  isValid,
  type JoinToken,
  membersOf,
  retiredByPlans,
  revokedAt,
  whyNotJoined,
} from '../core/pool/admit-member.ts';
import type { Store } from '../store/open-store.ts';
import type { JournalEntry } from '../store/store.ts';

/** Tokens are valid for hours; this many at once indicate a script error. */
const mostTokens = 1_000;
/** The delay before the bus is told again about retired members after a failure. */
const tellAgainMs = 2_000;

/** Issues credentials for the bus and revokes them. */
export interface Authority {
  readonly door: JoinEndpoint;
  readonly place: CoordinatorAddress;
  /** Whether the coordinator has ever moved. Servers may then look for it elsewhere. */
  readonly isMoved: boolean;
  /** Whether `host` is an address of the coordinator host. */
  isHere(host: string): boolean;
  /** The members of the group that agents should use. Missing for a single coordinator. */
  readonly coordinators?: () => CoordinatorAddress[];
  readonly bus: Pick<Admission, 'natsServers' | 'natsCertificate' | 'coordinators'>;
  /** The JWT that identifies the holder of a key as `server` on the bus, until a time in ms since 1970. */
  admit(server: ServerName, publicKey: string, until: number): Promise<string>;
  /** The holder of `jwt`, expired or not, if this authority has issued it and `signature` is valid. */
  holderOf(request: RenewRequest): Pick<BusMember, 'publicKey' | 'server'> | null;
  /** The configuration lines that make an external nats-server admit only members. It stores its data in `directory`. */
  serverLines(directory: string, revoked: readonly BusMember[]): Promise<string[]>;
  /** Closes the connections of these keys and refuses them from now on. Rejects if the bus does not respond. */
  revoke(members: readonly BusMember[]): Promise<void>;
}

const natsConfigHead = [
  '# The bus of Mortar, for the configuration of each nats-server of a cluster: only joined servers are admitted.',
  '# Add a tls block with a certificate that the servers know, and set url under [nats] in coordinator.toml.',
  `max_payload: ${maxMessageBytes}`,
];

export interface TokenRequest {
  readonly server: ServerName | null;
  readonly ttlMs: number;
  readonly uses: number;
}

export type Membership = ReturnType<typeof createMembership>;

/** Creates the membership from the data in `store`. `orderKey` returns the PEM of the key that signs orders. */
export function createMembership(edges: {
  store: Store;
  clock: Clock;
  log: Log;
  authority: Authority;
  orderKey: () => string;
  /** Whether a server is known, whether it is online, and a function that deletes its data. */
  isKnown: (server: ServerName) => boolean;
  isHeard: (server: ServerName) => boolean;
  forget: (server: ServerName) => void;
  /** Called after a server has joined again and the bus has disconnected all agents with its old key. */
  forgetClones: (server: ServerName) => void;
}) {
  const { store, clock, log, authority } = edges;
  let { tokens, members } = load(store);
  /** The timer for telling the bus again after it did not accept the list of retired members. */
  let again: Timer | null = null;
  let telling: Promise<string | null> = Promise.resolve(null);

  function save(
    change: { tokens?: readonly JoinToken[]; members?: readonly BusMember[] },
    entry: Pick<JournalEntry, 'event' | 'message' | 'server'>,
  ): void {
    const journal = [{ at: clock.now(), plan: null, ...entry }];
    const membership = { tokens: change.tokens ?? [], members: change.members ?? [] };
    store.save({ membership, journal });
    for (const token of membership.tokens) {
      if (token.usesLeft > 0) tokens.set(token.hash, token);
      else tokens.delete(token.hash);
    }
    for (const member of membership.members) members.set(member.publicKey, member);
  }

  async function admit({ server, publicKey }: Pick<BusMember, 'publicKey' | 'server'>): Promise<Admission> {
    const jwt = await authority.admit(server, publicKey, clock.now() + credentialMs);
    return { jwt, validMs: credentialMs, ...authority.bus, orderKey: edges.orderKey() };
  }

  /**
   * Sends the list of retired members to the bus again, after the bus was disconnected or replaced. Returns why the bus did not accept it;
   * null if it did. Calls run one at a time, because the bus applies the last list that it received.
   */
  function tellBus(): Promise<string | null> {
    telling = telling.then(tellRetired);
    return telling;
  }

  async function tellRetired(): Promise<string | null> {
    const retired = revokedAt(members.values(), clock.now());
    if (retired.length === 0) return null;
    try {
      await authority.revoke(retired);
    } catch (error) {
      const why = describeError(error);
      log.warn({ error: why }, 'the bus was not told who is retired; it is told again');
      again?.cancel();
      again = clock.after(tellAgainMs, () => void tellBus());
      return why;
    }
    // Only after the bus has disconnected them, because otherwise their next reports would add them again.
    for (const server of new Set(retired.map((member) => member.server)))
      if (membersOf(server, members.values()).length === 0) edges.forget(server);
      else edges.forgetClones(server);
    return null;
  }

  async function retireMembers(server: ServerName, who: string): Promise<string | null> {
    const own = membersOf(server, members.values());
    const retired = own.map((member) => ({ ...member, retiredAt: clock.now() }));
    const message = `the access of ${server} was revoked by ${who}`;
    save({ members: retired }, { event: 'server-retired', server, message });
    return tellBus();
  }

  return {
    /** Creates a token. Its text is returned only once. */
    createToken({ server, ttlMs, uses }: TokenRequest, who: string): { token: JoinToken; text: string } {
      const now = clock.now();
      const expired = [...tokens.values()].filter((token) => !isValid(token, now));
      // Some expired tokens are kept: if the clock is ahead for a moment, valid ones look expired.
      const gone = expired.sort((a, b) => b.expiresAt - a.expiresAt).slice(mostTokens);
      if (tokens.size - expired.length >= mostTokens)
        throw new MortarError('conflict', `there are ${mostTokens} join tokens already; revoke some`);
      const secret = randomBytes(16).toString('base64url');
      const token: JoinToken = {
        hash: sha256Hex(secret),
        server,
        usesLeft: uses,
        expiresAt: now + ttlMs,
        madeAt: now,
        madeBy: who,
      };
      const message = `a join token for ${server ?? 'any new server'} was created by ${who}`;
      const ended = gone.map((each) => ({ ...each, usesLeft: 0 }));
      save({ tokens: [...ended, token] }, { event: 'join-token-made', server, message });
      return { token, text: formatJoinToken(authority.door, secret) };
    },
    /** The valid tokens, newest first. */
    tokens: (): JoinToken[] =>
      [...tokens.values()].filter((token) => isValid(token, clock.now())).sort((a, b) => b.madeAt - a.madeAt),
    /** Revokes the token whose hash begins with `id`. Throws MortarError('not-found'). */
    revokeToken(id: string, who: string): void {
      const found = [...tokens.values()].filter(({ hash }) => hash.startsWith(id));
      if (found.length === 0) throw new MortarError('not-found', `there is no join token ${id}`);
      const message = `the join token ${id} was revoked by ${who}`;
      save(
        { tokens: found.map((token) => ({ ...token, usesLeft: 0 })) },
        { event: 'join-token-revoked', message },
      );
    },
    /** Admits a server. Throws MortarError('order-refused') with the reason if it may not join. */
    async join({ server, publicKey, secret }: JoinRequest): Promise<Admission> {
      const now = clock.now();
      const token = tokens.get(sha256Hex(secret));
      const why = whyNotJoined(token, server, members.values(), now);
      if (why !== null || token === undefined) throw new MortarError('order-refused', why ?? 'no token');
      if (members.has(publicKey)) throw new MortarError('order-refused', 'this key is a member already');
      const replaced = membersOf(server, members.values()).map((member) => ({ ...member, retiredAt: now }));
      save(
        {
          tokens: [{ ...token, usesLeft: token.usesLeft - 1 }],
          members: [...replaced, { publicKey, server, joinedAt: now, retiredAt: null }],
        },
        {
          event: 'server-joined',
          server,
          message: `${server} joined with a join token created by ${token.madeBy}`,
        },
      );
      if (replaced.length > 0) void tellBus();
      return admit({ server, publicKey });
    },
    /** Issues the next credential of a member. Throws like `join`. */
    async renew(request: RenewRequest): Promise<Admission> {
      const holder = authority.holderOf(request);
      if (holder === null)
        throw new MortarError('order-refused', 'the credential is from another cluster; join again');
      const member = members.get(holder.publicKey);
      if (member !== undefined && member.retiredAt !== null)
        throw new MortarError(
          'order-refused',
          `${holder.server} was retired or has joined again since; join again`,
        );
      // A member that is missing in a restored database is still valid, as its credential proves.
      if (member === undefined) {
        const found = { ...holder, joinedAt: clock.now(), retiredAt: null };
        const message = `${holder.server} showed a credential that was given after the last backup`;
        save({ members: [found] }, { event: 'server-joined', server: holder.server, message });
      }
      return admit(holder);
    },
    /**
     * Permanently removes a server from the bus and deletes its data; resolves after the removal. Throws MortarError: `not-found` for an
     * unknown server, `bus-unavailable` while the bus does not accept the change, and `conflict` if it cannot. The server stays known in
     * these cases.
     */
    async retire(server: ServerName, who: string): Promise<void> {
      const isMember = [...members.values()].some((member) => member.server === server);
      if (!isMember && !edges.isKnown(server))
        throw new MortarError('not-found', `no server called ${server} has joined or reported`);
      if (!isMember && edges.isHeard(server))
        throw new MortarError(
          'conflict',
          `the access of ${server} cannot be revoked, because this coordinator does not know its key. Stop mortar-agent on ${server} first`,
        );
      const why = await retireMembers(server, who);
      if (why !== null)
        throw new MortarError(
          'bus-unavailable',
          `${server} may still be connected: the bus has not confirmed the end of its access (${why}). It stays listed, and Mortar tries again every ${tellAgainMs / 1000}s`,
        );
      if (!isMember) edges.forget(server);
    },
    /** The configuration for using an existing NATS as the bus. */
    async natsConfig(): Promise<string> {
      const lines = await authority.serverLines(
        '/var/lib/nats/mortar',
        revokedAt(members.values(), clock.now()),
      );
      return `${[...natsConfigHead, ...lines].join('\n')}\n`;
    },
    /** Retires the servers that plans have removed from the pool. It is called after each activation, so a crash cannot skip a server. */
    followPlans({ plans, declaration }: Pick<State, 'plans' | 'declaration'>): void {
      for (const server of retiredByPlans(plans.values(), members.values(), declaration?.cluster ?? null)) {
        retireMembers(server, 'the plan that retired it').catch((error: unknown) =>
          log.warn(
            { server, error: describeError(error) },
            'a server was not put off the bus; it is tried again',
          ),
        );
      }
    },
    tellBus,
    /** Whether `server` had keys, and all are revoked. */
    isRevoked(server: ServerName): boolean {
      const own = [...members.values()].filter((member) => member.server === server);
      return own.length > 0 && membersOf(server, own).length === 0;
    },
    /** Continues with what another coordinator has saved. */
    reload(): void {
      ({ tokens, members } = load(store));
    },
  };
}

function load(store: Store): { tokens: Map<string, JoinToken>; members: Map<string, BusMember> } {
  const { tokens, members } = store.loadMembership();
  return {
    tokens: new Map(tokens.map((token) => [token.hash, token])),
    members: new Map(members.map((member) => [member.publicKey, member])),
  };
}
