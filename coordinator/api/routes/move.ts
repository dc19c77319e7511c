// Moves the coordinator to another host: tells the servers its new address.
import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import {
  hostFromUrl,
  isLoopbackAddress,
  normalizeAddress,
  whyUnreachable,
} from '../../../shared/lib/ip-address.ts';
import { valueKinds } from '../../../shared/lib/value-kinds.ts';
import { ServerName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import { CoordinatorAddress } from '../../../shared/protocol/joining.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Access, type Api, routesOf } from '../typed-instance.ts';

/** As for `join.address` in coordinator.toml. The last part of a name is not a number: otherwise it is a wrong IPv4 address. */
const hostName = /^(?!.*(^|\.)\d+$)[a-z0-9_\u00a1-\uffff][a-z0-9._\u00a1-\uffff-]*$/;

/** Returns the address or name in its usual notation. Throws MortarError('bad-input'): servers would lose the coordinator. */
function readHost(text: string): string {
  const host = hostFromUrl(valueKinds.host.read(text));
  if (hostName.test(host)) return host;
  const address = normalizeAddress(host);
  if (address === null) {
    throw new MortarError(
      'bad-input',
      `"${text}" is neither an address nor a host name: write for example 10.0.0.12, without port and http://`,
    );
  }
  const why = isLoopbackAddress(address) ? null : whyUnreachable(address);
  if (why !== null) throw new MortarError('bad-input', why);
  return address;
}

export function addMoveRoutes(api: Api, coordination: Coordination, { groupRequests }: Access) {
  const routes = routesOf(api, 'cluster');

  return [
    routes.post('/v1/move', {
      operationId: 'moveCoordinator',
      role: 'admin',
      summary:
        'Tell all servers the new address of the coordinator. `untold` lists servers that do not know it. `isHere` is true if the coordinator already has that address, which cancels an earlier move',
      body: Strict({ address: CoordinatorAddress.properties.host }),
      response: {
        200: Strict({ address: Type.String(), isHere: Type.Boolean(), untold: Type.Array(ServerName) }),
      },
      async handler({ body }) {
        const address = readHost(body.address);
        if (groupRequests?.list().length)
          throw new MortarError(
            'conflict',
            'a group of coordinators is not moved: add the new host (mortar coordinator token), then remove the old one (mortar coordinator remove NAME)',
          );
        return { address, ...(await coordination.moveTo(address)) };
      },
    }),
  ];
}
