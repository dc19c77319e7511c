// Manages join tokens and members. Each change is decided by the core, saved durably, and only then acknowledged. The use of a token is
// saved before the credential is created, so a crash cannot allow a second use.

import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { sha256Hex } from '../../shared/lib/hash.ts';
import { createInTurn } from '../../shared/lib/in-turn.ts';
import type { ServerName } from '../../shared/model/names.ts';
import type {
  Admission,
  CoordinatorAddress,
  JoinEndpoint,
  JoinRequest,
  RenewRequest,
} from '../../shared/protocol/joining.ts';
import type { LeaveAnswer, LeaveRequest } from '../../shared/protocol/leaving.ts';
import { maxMessageBytes } from '../../shared/protocol/messages.ts';
import type { Clock, Timer } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { State } from '../core/cluster/state.ts';
import { listed } from '../core/cluster/wording.ts';
import {
  type BusMember,
  credentialMs,
  type Holder,
  type JoinToken,
  membersOf,
  newestHeld,
  retiredByPlans,
  revokedAt,
  whyNotJoined,
} from '../core/pool/admit-member.ts';
import type { Store } from '../store/open-store.ts';
import type { JournalEntry } from '../store/store.ts';
import { createJoinTokens } from './join-tokens.ts';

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
  /** The holder of `jwt`, expired or not, if `signature` is valid. */
  holderOf(request: RenewRequest): Holder | null;
  /** The configuration lines that make an external nats-server admit only members. It stores its data in `directory`. */
  serverLines(directory: string, revoked: readonly BusMember[]): Promise<string[]>;
  /** Closes the connections of these keys and refuses them from now on. Rejects if the bus does not respond. */
  revoke(members: readonly BusMember[]): Promise<void>;
  /** Saves new keys for the next start. Missing for an existing NATS, whose configuration names the keys. */
  readonly replaceKeys?: (() => void) | undefined;
}

const natsConfigHead = [
  '# The bus of Mortar, for the configuration of each nats-server of a cluster: only joined servers are admitted.',
  '# Add a tls block with a certificate that the servers know, and set url under [nats] in coordinator.toml.',
  `max_payload: ${maxMessageBytes}`,
];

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
  /** Returns the signed dismissal for the holder of a revoked key, or saves that it has stopped. */
  dismiss: (member: BusMember, hasStopped: boolean) => LeaveAnswer['dismissal'];
}) {
  const { store, clock, log, authority } = edges;
  let { tokens, members, held } = load(store);
  /** The timer for telling the bus again after it did not accept the list of retired members. */
  let again: Timer | null = null;
  const inTurn = createInTurn();

  function save(
    change: { tokens?: readonly JoinToken[]; members?: readonly BusMember[]; heldKeys?: string[] },
    entry: Pick<JournalEntry, 'event' | 'message' | 'server'>,
  ): void {
    const journal = [{ at: clock.now(), plan: null, ...entry }];
    const next = held && change.heldKeys && { held: { ...held, keys: change.heldKeys } };
    const membership = { tokens: change.tokens ?? [], members: change.members ?? [], ...next };
    store.save({ membership, journal });
    held = next?.held ?? held;
    for (const token of membership.tokens) {
      if (token.usesLeft > 0) tokens.set(token.hash, token);
      else tokens.delete(token.hash);
    }
    for (const member of membership.members) members.set(member.publicKey, member);
  }

  /** The held keys of all other servers. */
  function heldWithout(...servers: readonly ServerName[]): string[] {
    return held?.keys.filter((key) => !servers.some((name) => members.get(key)?.server === name)) ?? [];
  }

  /** Returns the members that `server` had until now. */
  function retiring(server: ServerName): BusMember[] {
    return membersOf(server, members.values()).map((member) => ({ ...member, retiredAt: clock.now() }));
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
    return inTurn(tellRetired);
  }

  async function tellRetired(): Promise<string | null> {
    const retired = revokedAt(members.values(), clock.now());
    if (retired.length === 0 && held === undefined) return null;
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
    const message = `the access of ${server} was revoked by ${who}`;
    save(
      { members: retiring(server), heldKeys: heldWithout(server) },
      { event: 'server-retired', server, message },
    );
    return tellBus();
  }

  return {
    ...createJoinTokens({ clock, door: authority.door, tokens: () => tokens, save }),
    /** Admits a server. Throws MortarError('order-refused') with the reason if it may not join. */
    async join({ server, publicKey, secret }: JoinRequest): Promise<Admission> {
      const now = clock.now();
      const token = tokens.get(sha256Hex(secret));
      const why = whyNotJoined(token, server, members.values(), now);
      if (why !== null || token === undefined) throw new MortarError('order-refused', why ?? 'no token');
      if (members.has(publicKey)) throw new MortarError('order-refused', 'this key is a member already');
      const replaced = retiring(server);
      save(
        {
          tokens: [{ ...token, usesLeft: token.usesLeft - 1 }],
          members: [...replaced, { publicKey, server, joinedAt: now, retiredAt: null }],
          heldKeys: heldWithout(server),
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
    /** Issues the next credential of a member. Throws like `join` for a stranger, and MortarError('forbidden') for a key that is out. */
    async renew(request: RenewRequest): Promise<Admission> {
      const holder = authority.holderOf(request);
      if (holder === null || !(holder.isOwn || members.has(holder.publicKey)))
        throw new MortarError('order-refused', 'the credential is from another cluster; join again');
      const { publicKey, server, issuedAt: joinedAt } = holder;
      const member = members.get(publicKey) ?? {
        publicKey,
        server,
        joinedAt,
        retiredAt: held ? clock.now() : null,
      };
      if (!members.has(publicKey)) {
        // The server was forgotten, or has joined again, after this credential was issued.
        const isEnded = [...members.values()].some(
          (each) =>
            each.server === server &&
            (each.retiredAt ?? 0) > joinedAt &&
            !held?.keys.includes(each.publicKey),
        );
        const message = `${server} showed a credential that was given after the last backup`;
        save(
          { members: [member], heldKeys: [...heldWithout(), ...(isEnded ? [] : [publicKey])] },
          { event: 'server-joined', server, message },
        );
      }
      if (member.retiredAt === null) return admit(member);
      throw new MortarError(
        'forbidden',
        held?.keys.includes(publicKey)
          ? `${member.server} waits for a confirmation after a restore: mortar server confirm`
          : `${member.server} was retired or has joined again since; join again`,
      );
    },
    /** Answers a server whose renewal was refused. Only a revoked key of a retired server has an effect. */
    async leave(request: LeaveRequest): Promise<LeaveAnswer> {
      const member = members.get(authority.holderOf(request)?.publicKey ?? '');
      return { dismissal: member?.retiredAt == null ? null : edges.dismiss(member, request.hasStopped) };
    },
    /** The servers that stay off the bus after a restore, sorted by name. */
    unconfirmed: (): ServerName[] => newestHeld(held?.keys ?? [], members).map(({ server }) => server),
    /** Lets unconfirmed servers onto the bus again. Throws MortarError('not-found') without a change if one is not among them. */
    async confirm(servers: readonly ServerName[], who: string): Promise<void> {
      const found = newestHeld(held?.keys ?? [], members).filter(({ server }) => servers.includes(server));
      const missing = servers.find((name) => !found.some(({ server }) => server === name));
      if (missing !== undefined)
        throw new MortarError(
          'not-found',
          `${missing} does not wait for a confirmation: mortar server confirm`,
        );
      const changed = found.flatMap((member) => [...retiring(member.server), { ...member, retiredAt: null }]);
      const message = `the access of ${listed(servers, 50)} was confirmed by ${who}`;
      save({ members: changed, heldKeys: heldWithout(...servers) }, { event: 'server-joined', message });
      await tellBus();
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
      ({ tokens, members, held } = load(store));
    },
  };
}

function load(store: Store) {
  const { tokens, members, held } = store.loadMembership();
  return {
    held,
    tokens: new Map(tokens.map((token) => [token.hash, token])),
    members: new Map(members.map((member) => [member.publicKey, member])),
  };
}
