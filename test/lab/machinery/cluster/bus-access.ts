// Access to the authenticated bus for tests. A backup of the coordinator contains the keys that create credentials, so a stolen backup
// would allow the same.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { createBusAuthority } from '../../../../coordinator/link/bus-authority.ts';
import type { BusAccess } from '../../../../shared/runtime/bus-access.ts';
import type { MortarLab } from '../../mortar.ts';

/** Returns credentials that may publish and subscribe to everything. */
export async function busAccessOf(mortar: MortarLab): Promise<BusAccess> {
  const { body } = await mortar.send('POST', '/v1/backups', {});
  const database = new Database(body.file, { readonly: true });
  const keys = database.prepare("SELECT value FROM meta WHERE key = 'bus-keys'").pluck().get();
  database.close();
  return {
    servers: [mortar.natsUrl],
    certificate: await readFile(join(mortar.directory, 'state/tls/certificate.pem'), 'utf8'),
    user: await createBusAuthority(JSON.parse(String(keys))).ownUser('account'),
  };
}
