// The form of a host in coordinator.toml. Its port has a setting of its own.
import { isLoopbackAddress } from '../../shared/lib/ip-address.ts';

/** A name, also with letters like ü (`*.` only makes sense in certificates), an IPv4 or an IPv6 address. An empty host is as none, and not every address of the machine. */
export const hostSetting = {
  pattern:
    '^((\\*\\.)?[A-Za-z0-9_\\u00a1-\\uffff][A-Za-z0-9._\\u00a1-\\uffff-]*|[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*(%[A-Za-z0-9._-]+)?)$',
  maxLength: 253,
  'x-kind': 'own-address',
} as const;

/** Whether other hosts cannot reach what listens on `host`. */
export function isLoopbackHost(host: string): boolean {
  return host === 'localhost' || isLoopbackAddress(host);
}
