// Lets simulated servers join a real coordinator, as `mortar-agent join TOKEN` does on each of them.

import { present } from '../../shared/lib/assert.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { parseJoinToken } from '../../shared/protocol/joining.ts';
import { askCoordinator } from '../../shared/runtime/ask-coordinator.ts';
import type { BusAccess } from '../../shared/runtime/bus-access.ts';
import { createNkey } from '../../shared/runtime/nkey.ts';
import type { Api } from '../support/runtime/coordinator-process.ts';

export interface Joined {
  /** How each server gets onto the bus. */
  readonly accesses: ReadonlyMap<string, BusAccess>;
  /** PEM of the key with which orders are signed. */
  readonly orderKey: string;
}

/** Makes a token at `api` and lets the servers `names` join with it. Throws as `askCoordinator` does. */
export async function joinFleet(api: Api, names: readonly string[]): Promise<Joined> {
  const { body } = await api.send('POST', '/v1/join-tokens', { uses: names.length });
  const { door, secret } = present(parseJoinToken(body.token), 'a join token');
  const accesses = new Map<string, BusAccess>();
  let orderKey = '';
  for (const name of names) {
    const { seed, publicKey } = createNkey('User');
    const server = name as ServerName;
    const admission = await askCoordinator(door, '/join', { server, publicKey, secret });
    const { jwt, natsServers: servers, natsCertificate: certificate } = admission;
    accesses.set(name, {
      ...{ servers, user: { jwt, seed } },
      ...(certificate === null ? {} : { certificate }),
    });
    orderKey = admission.orderKey;
  }
  return { accesses, orderKey };
}
