// IP addresses as texts: loopback, unusable addresses, normalisation, and brackets for IPv6 in URLs.

const octet = '(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)';
const ipv4 = new RegExp(`^${octet}(\\.${octet}){3}$`);

export function isIpv4Address(host: string): boolean {
  return ipv4.test(host);
}

/** For a valid name or address. */
export function isIpv6Address(host: string): boolean {
  return host.includes(':');
}

/** Whether `address` is a loopback address. glusterd treats all of these as local. */
export function isLoopbackAddress(address: string): boolean {
  return ipv4.test(address)
    ? address.startsWith('127.')
    : address === '::1' || address.startsWith('::ffff:127.');
}

/** Returns the canonical text of an address, because IPv6 allows several notations. Null for an invalid address. */
export function normalizeAddress(address: string): string | null {
  if (ipv4.test(address)) return address;
  const url = `http://[${address}]/`;
  if (!/^[0-9A-Fa-f:.]+$/.test(address) || !URL.canParse(url)) return null;
  return new URL(url).hostname.slice(1, -1);
}

/** Returns a name or an address for use in a URL. */
export function hostInUrl(host: string): string {
  return isIpv6Address(host) ? `[${host}]` : host;
}

/** Removes the brackets of an IPv6 address from the host of a URL. */
export function hostFromUrl(host: string): string {
  return host.replace(/^\[(.*)\]$/, '$1');
}

/** Returns one sentence that says why other hosts cannot reach a host at `address`. Null if they can. */
export function whyUnreachable(address: string): string | null {
  const normal = normalizeAddress(address);
  if (normal === null) return `${address} is no IP address`;
  if (isLoopbackAddress(address) || isLoopbackAddress(normal)) {
    return `${address} is the loopback, which on every machine is that machine itself; give the storage address`;
  }
  if (normal.startsWith('::ffff:')) return `${address} is an IPv4 address; write it as one`;
  if (/^(0\.0\.0\.0|::|255\.255\.255\.255)$|^(22[4-9]|23\d)\.|^ff/.test(normal)) {
    return `${address} is no machine’s own address`;
  }
  if (/^fe[89ab]/.test(normal)) {
    return `${address} holds on one link alone and needs a scope, which a table of hosts cannot give`;
  }
  return null;
}
