// Access to the bus by NATS's own means: an operator, one account for Mortar and one for the system, and a JWT with permissions for each
// user. The keys are in intents.db; a nats-server needs only the output of `serverLines`.

import {
  decode,
  encodeAccount,
  encodeOperator,
  encodeUser,
  fromSeed,
  type KeyPair,
  type User,
} from '@nats-io/jwt';
import { type Static, Type } from 'typebox';
import { MortarError } from '../../shared/lib/errors.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { type BusPermissions, permissionsOfAgent } from '../../shared/protocol/bus-permissions.ts';
import type { RenewRequest } from '../../shared/protocol/joining.ts';
import { askBus } from '../../shared/runtime/ask-bus.ts';
import type { BusAccess } from '../../shared/runtime/bus-access.ts';
import { tryOrNull } from '../../shared/runtime/failures.ts';
import { createNkey, isSignedByNkey, type Nkey, signWithNkey } from '../../shared/runtime/nkey.ts';
import type { BusMember, Holder } from '../core/pool/admit-member.ts';
import type { Certificate } from '../trust/certificate.ts';

const StoredNkey = Type.Object({ seed: Type.String(), publicKey: Type.String() });
export const BusKeys = Type.Object({ operator: StoredNkey, system: StoredNkey, account: StoredNkey });
export type BusKeys = Static<typeof BusKeys>;

/** Creates new keys. All credentials from the old keys become invalid. */
export function createBusKeys(): BusKeys {
  return {
    operator: createNkey('Operator'),
    system: createNkey('Account'),
    account: createNkey('Account'),
  };
}

type OwnUser = NonNullable<BusAccess['user']>;

export interface BusAuthority {
  /** Returns configuration lines that make a nats-server admit only users with a credential. It stores JWTs in `directory`. */
  serverLines(directory: string, revoked: readonly BusMember[]): Promise<string[]>;
  /**
   * The same for a nats-server of a group, which keeps the accounts in memory. Servers that store them adopt each other's youngest JWT,
   * so one that starts from an outdated database would admit revoked keys on all of them.
   */
  clusterLines(revoked: readonly BusMember[]): Promise<string[]>;
  /** It tells a nats-server which users to reject. */
  accountJwt(revoked: readonly BusMember[]): Promise<string>;
  /** Where the nats-servers of a group receive that JWT. */
  readonly accountSubject: string;
  /**
   * Sends the complete list `revoked` to the running nats-server at `access`, which closes their connections at once and stores the list. A
   * member that is not on it is admitted again. Rejects with MortarError('bus-unavailable') if the bus is offline or rejects the list.
   */
  revoke(access: BusAccess, revoked: readonly BusMember[], subject?: string): Promise<void>;
  /** Returns the credential for an agent's public key. `until` is in ms since 1970. */
  admit(server: ServerName, publicKey: string, until: number): Promise<string>;
  /** Returns the holder of the JWT if the holder signed the request, even if it has expired or is from other keys. */
  holderOf(request: RenewRequest): Holder | null;
  /** Creates a user for this process: the coordinator itself, or one that may update accounts on the nats-server. */
  ownUser(account: 'account' | 'system'): Promise<OwnUser>;
}

/** NATS treats a missing limit as 0. */
const unlimited = {
  subs: -1,
  data: -1,
  payload: -1,
  conn: -1,
  leaf: -1,
  imports: -1,
  exports: -1,
  wildcards: true,
};

/**
 * NATS rejects credentials issued until this time, in s since 1970. It is the maximum because a revoked key never becomes valid again, and
 * because the clock may have been ahead when its credential was issued.
 */
const always = Number.MAX_SAFE_INTEGER;

const everything: BusPermissions = { publish: ['>'], subscribe: ['>'] };

/** The bus refuses every credential that was issued until `revokedBefore`, in ms since 1970. */
export function createBusAuthority({ operator, system, account }: BusKeys, revokedBefore = 0): BusAuthority {
  const signer = pairOf(operator);

  function accountJwt(revoked: readonly BusMember[]): Promise<string> {
    const revocations = Object.fromEntries(revoked.map(({ publicKey }) => [publicKey, always]));
    if (revokedBefore > 0) revocations['*'] = Math.floor(revokedBefore / 1_000);
    return encodeAccount('mortar', account.publicKey, { limits: unlimited, revocations }, { signer });
  }

  function userJwt(
    issuer: Nkey,
    user: { name: string; publicKey: string; permissions: BusPermissions; until?: number },
  ): Promise<string> {
    const { name, publicKey, permissions, until } = user;
    const rights: Partial<User> = {
      pub: { allow: [...permissions.publish], deny: [] },
      sub: { allow: [...permissions.subscribe], deny: [] },
    };
    const limit = until === undefined ? {} : { exp: Math.floor(until / 1_000) };
    return encodeUser(name, publicKey, pairOf(issuer), rights, limit);
  }

  async function ownUser(kind: 'account' | 'system'): Promise<OwnUser> {
    const { seed, publicKey } = createNkey('User');
    const issuer = kind === 'system' ? system : account;
    return { seed, jwt: await userJwt(issuer, { name: 'coordinator', publicKey, permissions: everything }) };
  }

  async function accountLines(resolver: string, revoked: readonly BusMember[]): Promise<string[]> {
    const systemJwt = encodeAccount('system', system.publicKey, { limits: unlimited }, { signer });
    return [
      `system_account: ${system.publicKey}`,
      `resolver: ${resolver}`,
      'resolver_preload: {',
      `  ${system.publicKey}: ${await systemJwt}`,
      `  ${account.publicKey}: ${await accountJwt(revoked)}`,
      '}',
    ];
  }

  return {
    accountJwt,
    accountSubject: `$SYS.REQ.ACCOUNT.${account.publicKey}.CLAIMS.UPDATE`,
    async revoke(access, revoked, subject = '$SYS.REQ.CLAIMS.UPDATE') {
      const user = await ownUser('system');
      const answer = await askBus({ ...access, user }, subject, await accountJwt(revoked));
      if (/"code": ?200\b/.test(answer)) return;
      throw new MortarError(
        'bus-unavailable',
        `the bus did not accept the revoked members: ${answer.slice(0, 500)}`,
      );
    },
    async serverLines(directory, revoked) {
      const accounts = await accountLines(`{ type: full, dir: ${JSON.stringify(directory)} }`, revoked);
      return [`operator: ${await encodeOperator('mortar', signer)}`, ...accounts];
    },
    async clusterLines(revoked) {
      // A JWT of the operator differs each time, and nats-server refuses to reload another one.
      return [`trusted_keys: [${operator.publicKey}]`, ...(await accountLines('MEMORY', revoked))];
    },
    admit: (server, publicKey, until) =>
      userJwt(account, { name: server, publicKey, permissions: permissionsOfAgent(server), until }),
    holderOf({ jwt, signature }) {
      // This only proves that the issuer has signed it. The caller has to check the issuer.
      const claims = tryOrNull(() => decode(jwt));
      if (claims === null) return null;
      const isHolder = isSignedByNkey(claims.sub, Buffer.from(jwt), Buffer.from(signature, 'base64'));
      return isHolder
        ? {
            publicKey: claims.sub,
            server: claims.name as ServerName,
            issuedAt: claims.iat * 1_000,
            isOwn: claims.iss === account.publicKey,
          }
        : null;
    },
    ownUser,
  };
}

/** Returns the configuration line that makes a nats-server use `certificate` and reject unencrypted connections. */
export function tlsLine({
  certificatePath,
  keyPath,
}: Pick<Certificate, 'certificatePath' | 'keyPath'>): string {
  return `tls: { cert_file: ${JSON.stringify(certificatePath)}, key_file: ${JSON.stringify(keyPath)} }`;
}

/** The library's key pair, with a faster signature. */
function pairOf({ seed, publicKey }: Nkey): KeyPair {
  const pair = fromSeed(new TextEncoder().encode(seed));
  return Object.assign(pair, {
    getPublicKey: () => publicKey,
    getPrivateKey: () => pair.getSeed(),
    sign: (data: Uint8Array) => signWithNkey(seed, data),
  });
}
