// The identity of this server on the bus, stored on disk when it joins: its private key, its credential, and the coordinator's address. It
// is read again before each connection, so joining and renewing need no restart.

import { join } from 'node:path';
import { type Static, Type } from 'typebox';
import { MortarError } from '../../shared/lib/errors.ts';
import { Compile } from '../../shared/model/compile.ts';
import { ServerName } from '../../shared/model/names.ts';
import type { AgentConfig } from '../../shared/protocol/agent-config.ts';
import { Admission, busUrlOf, type CoordinatorAddress } from '../../shared/protocol/joining.ts';
import { parseIfValid } from '../../shared/protocol/valid-json.ts';
import type { BusAccess } from '../../shared/runtime/bus-access.ts';
import { delay } from '../../shared/runtime/delay.ts';
import { readTextOrNull, writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { FindAccess } from '../../shared/runtime/nats-dialler.ts';
import { refuseNewer } from '../../shared/runtime/stored-format.ts';

export const Identity = Type.Object({
  server: ServerName,
  /** The private key that this server created when it joined. It never leaves this server. */
  seed: Type.String({ pattern: '^SU[A-Z2-7]{56}$' }),
  jwt: Admission.properties.jwt,
  /** When the credential was issued and when to request the next one, in ms since 1970 by this machine's clock. */
  renewedAt: Type.Integer({ minimum: 0 }),
  renewAt: Type.Integer({ minimum: 0 }),
  natsServers: Admission.properties.natsServers,
  natsCertificate: Admission.properties.natsCertificate,
  coordinators: Admission.properties.coordinators,
  door: Type.Object({
    host: Type.String({ minLength: 1, maxLength: 255 }),
    port: Type.Integer({ minimum: 1, maximum: 65_535 }),
    fingerprint: Type.String({ pattern: '^[0-9a-f]{64}$' }),
  }),
});
export type Identity = Static<typeof Identity>;

const validIdentity = Compile(Identity);
const format = 1;
const maxBytes = 256 * 1024;
/** An operator who has just joined this server is waiting for it to appear. */
const lookEveryMs = 500;

export function identityPathOf({ stateDirectory }: Pick<AgentConfig, 'stateDirectory'>): string {
  return join(stateDirectory, 'agent/identity.json');
}

/** Reads the identity at `path`; null before the server has joined. Throws MortarError('bad-config') if the file is invalid, and as `refuseNewer` does. */
export async function readIdentity(path: string): Promise<Identity | null> {
  const text = await readTextOrNull(systemFilesystem, path, maxBytes);
  if (text === null) return null;
  refuseNewer(path, text, format);
  const identity = parseIfValid(validIdentity, text);
  if (identity !== null) return identity;
  throw new MortarError(
    'bad-config',
    `${path} does not contain a valid identity; join again: mortar-agent join TOKEN`,
  );
}

/** Replaces the identity at `path`. Only the owner of the directory may read it. */
export async function writeIdentity(path: string, identity: Identity): Promise<void> {
  await writeFileDurably(systemFilesystem, path, `${JSON.stringify({ ...identity, format }, null, 2)}\n`, {
    mode: 0o600,
  });
}

/** Creates the identity from an `admission` issued at `now`. The credential is renewed after half of its lifetime. */
export function identityOf(
  admission: Admission,
  own: Pick<Identity, 'server' | 'seed' | 'door'>,
  now: number,
): Identity {
  const { jwt, validMs, natsServers, natsCertificate, coordinators } = admission;
  const renewAt = Math.round(now + validMs / 2);
  const identity = { ...own, jwt, renewedAt: Math.round(now), renewAt, natsServers, natsCertificate };
  return withCoordinators(identity, coordinators ?? []);
}

/** Returns `identity` with the addresses of `coordinators` and no others. A list of one ends a group, and changes nothing without one. */
export function withCoordinators(identity: Identity, coordinators: readonly CoordinatorAddress[]): Identity {
  const { coordinators: before, door, ...rest } = identity;
  const isGroup = coordinators.length > 1;
  const first =
    coordinators.find(({ host, joinPort }) => host === door.host && joinPort === door.port) ??
    coordinators[0];
  if (first === undefined || (!isGroup && before === undefined)) return identity;
  return {
    ...rest,
    // An external NATS server does not change with the group.
    natsServers: rest.natsCertificate === null ? rest.natsServers : coordinators.map(busUrlOf),
    door: { ...door, host: first.host, port: first.joinPort },
    ...(isGroup && { coordinators: [...coordinators] }),
  };
}

/**
 * Finds the address and credentials for the bus, from the identity or from `natsServers` in the configuration. Waits while there is
 * neither, and logs once what is missing.
 */
export function createAccessFinder(config: AgentConfig, log: Log): FindAccess {
  const path = identityPathOf(config);
  let last: { text: string; access: BusAccess } | null = null;
  let told = '';

  function tell(sentence: string): void {
    if (told !== sentence) log.warn({}, sentence);
    told = sentence;
  }

  async function find(): Promise<BusAccess | null> {
    const identity = await readIdentity(path);
    if (identity !== null && identity.server !== config.name) {
      tell(
        `${path} is the identity of ${identity.server}, but this server is ${config.name}: a copied server must join again with mortar-agent join TOKEN`,
      );
      return null;
    }
    if (identity === null && config.natsServers === null) {
      tell(
        'this server has not joined yet: create a token with mortar join-token create, and run mortar-agent join TOKEN',
      );
      return null;
    }
    return accessOf(identity, config);
  }

  return async (closing) => {
    while (!closing.aborted) {
      const access = await find();
      if (access !== null) {
        const text = JSON.stringify(access);
        if (last?.text !== text) last = { text, access };
        return last.access;
      }
      await delay(lookEveryMs, closing);
    }
    return null;
  };
}

/** Returns the bus access of `identity`, or unauthenticated access to the configured servers without an identity. */
export function accessOf(identity: Identity | null, { natsServers }: AgentConfig): BusAccess {
  if (identity === null) return { servers: natsServers ?? [] };
  const { jwt, seed, natsCertificate: certificate } = identity;
  return {
    servers: natsServers ?? identity.natsServers,
    ...(identity.coordinators && { takesTurns: true }),
    ...(certificate === null ? {} : { certificate }),
    user: { jwt, seed },
  };
}
