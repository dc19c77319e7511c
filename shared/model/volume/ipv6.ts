// What a mount needs on IPv6. A client looks up only the IPv4 address of its server, unless it gets an option. Mounts and gfapi users of
// localhost need none: glusterd also accepts IPv4, and the volume tells the client the family of its bricks.
import { isIpv4Address } from '../../lib/ip-address.ts';
import type { Volume } from './volume.ts';

export const ipv6MountOption = 'xlator-option=transport.address-family=inet6';

/** A volume gets its family from glusterd when it is created. */
export function usesIpv6({ options }: Volume): boolean {
  return options['transport.address-family'] === 'inet6';
}

/** The options without which `volume` cannot be mounted from `host`. */
export function familyOptions(volume: Volume, host: string): string[] {
  return usesIpv6(volume) && host !== 'localhost' && !isIpv4Address(host) ? [ipv6MountOption] : [];
}
