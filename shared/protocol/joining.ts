// The join token, and the messages between agent and coordinator during a join over TLS. The token contains the fingerprint of the
// coordinator's certificate, which prevents a man-in-the-middle attack.
import { type Static, Type } from 'typebox';
import { hostInUrl } from '../lib/ip-address.ts';
import { ServerName } from '../model/names.ts';
import { Nullable } from '../model/schema.ts';

/** The join port of the coordinator. */
export interface JoinEndpoint {
  readonly host: string;
  readonly port: number;
  /** SHA-256 of its certificate in hexadecimal digits. */
  readonly fingerprint: string;
}

/** Where servers reach the coordinator. */
export const CoordinatorAddress = Type.Object({
  host: Type.String({ minLength: 1, maxLength: 253 }),
  joinPort: Type.Integer({ minimum: 1, maximum: 65_535 }),
  natsPort: Type.Integer({ minimum: 1, maximum: 65_535 }),
});
export type CoordinatorAddress = Static<typeof CoordinatorAddress>;

/** The members of a group. */
export const CoordinatorAddresses = Type.Array(CoordinatorAddress, { minItems: 1, maxItems: 16 });

/** Leaves out all other fields. */
export function addressOf({ host, joinPort, natsPort }: CoordinatorAddress): CoordinatorAddress {
  return { host, joinPort, natsPort };
}

export function busUrlOf({ host, natsPort }: Pick<CoordinatorAddress, 'host' | 'natsPort'>): string {
  return `tls://${hostInUrl(host)}:${natsPort}`;
}

const UserKey = Type.String({ pattern: '^U[A-Z2-7]{55}$' });
const Jwt = Type.String({ minLength: 1, maxLength: 8192 });

/** The request of a new agent. */
export const JoinRequest = Type.Object({
  server: ServerName,
  /** The public key of the agent. The private key never leaves its host. */
  publicKey: UserKey,
  secret: Type.String({ minLength: 1, maxLength: 64 }),
});
export type JoinRequest = Static<typeof JoinRequest>;

/** A member's request for its next credential. It is also valid after the last one has expired. */
export const RenewRequest = Type.Object({
  jwt: Jwt,
  /** Signature of the JWT’s text by its own key, in base64. */
  signature: Type.String({ maxLength: 128 }),
});
export type RenewRequest = Static<typeof RenewRequest>;

/** What a member needs to use the bus and to verify the coordinator. */
export const Admission = Type.Object({
  jwt: Jwt,
  /** Validity of the credential in ms. */
  validMs: Type.Integer({ minimum: 1 }),
  natsServers: Type.Array(Type.String({ minLength: 1, maxLength: 512 }), { minItems: 1, maxItems: 16 }),
  /** PEM of the only certificate that the bus may use. Null if a CA of the system vouches for it. */
  natsCertificate: Nullable(Type.String({ maxLength: 65_536 })),
  /** Missing for a single coordinator. */
  coordinators: Type.Optional(CoordinatorAddresses),
  /** PEM of the key that signs orders. */
  orderKey: Type.String({ maxLength: 4096 }),
});
export type Admission = Static<typeof Admission>;

export const Refusal = Type.Object({ problem: Type.String({ maxLength: 1024 }) });

/** The response to a plain connection test: the coordinator's clock in ms since 1970. */
export const Greeting = Type.Object({ at: Type.Integer({ minimum: 0 }) });
export type Greeting = Static<typeof Greeting>;

export const defaultJoinPort = 7481;

/** The packages that `mortar server install --print` has packed. They hold no secret, so the join port offers them to any caller for a while. */
export const agentArchive = {
  path: '/var/cache/mortar/agent.tar',
  url: '/agent.tar',
  offerSeconds: 3_600,
} as const;

const tokenForm =
  /^(?<host>[A-Za-z0-9.:[\]-]{1,255}):(?<port>\d{1,5})\/(?<fingerprint>[\w-]{43})\/(?<secret>[\w-]{22})$/;

/** Returns the join token, which the user pastes on the new server. */
export function formatJoinToken({ host, port, fingerprint }: JoinEndpoint, secret: string): string {
  return `${hostInUrl(host)}:${port}/${Buffer.from(fingerprint, 'hex').toString('base64url')}/${secret}`;
}

/** Longer than a token with the command before it and what mail programs add. */
export const mostTokenChars = 1_024;
/** Web pages and chats put these between the parts of a token. */
const invisible = /[\u00ad\u200b-\u200d\u2060\ufeff]/g;

/** Parses a join token as people paste it: wrapped, in quotes, or with the command before it. Returns null if it is invalid or incomplete. */
export function parseJoinToken(text: string): { door: JoinEndpoint; secret: string } | null {
  const [pasted = ''] =
    /[\w.:[\]-]+:\d+\/.*/s.exec(text.slice(0, mostTokenChars).replace(invisible, '')) ?? [];
  const token = pasted.replace(/\s+/g, '').replace(/[^\w-]+$/, '');
  const { host = '', port, fingerprint = '', secret = '' } = tokenForm.exec(token)?.groups ?? {};
  if (secret === '' || Number(port) > 65_535) return null;
  const door = {
    host: host.replace(/^\[(.*)\]$/, '$1'),
    port: Number(port),
    fingerprint: Buffer.from(fingerprint, 'base64url').toString('hex'),
  };
  return { door, secret };
}
