// Which proxy the environment names for an address. Node has rules of its own, but they ignore what people write for curl and Python: a
// proxy without "http://", networks in no_proxy, and the hosts below a domain without a leading dot.

import { MortarError } from '../../shared/lib/errors.ts';
import { hostFromUrl } from '../../shared/lib/ip-address.ts';
import { isWithinNetwork, networkAround, parseNetwork } from '../../shared/lib/ip-network.ts';
import { tryOrNull } from '../../shared/runtime/failures.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** Returns null for a direct connection. Throws MortarError('bad-config'), without the value: it may contain a password. */
export function chooseProxy(url: URL, environment: Environment): URL | null {
  const variables = proxyVariables(environment);
  const own = url.protocol === 'https:' ? 'https_proxy' : 'http_proxy';
  const name = own in variables ? own : 'all_proxy';
  const text = variables[name];
  const exceptions = (variables.no_proxy ?? '').toLowerCase().match(/[^\s,]+/g) ?? [];
  if (text === undefined || exceptions.some((exception) => covers(exception, url))) return null;
  const proxy = URL.parse(text.includes('://') ? text : `http://${text}`);
  if (proxy !== null && isProxyAddress(proxy)) return proxy;
  const form = 'http://HOST:PORT or http://USER:PASSWORD@HOST:PORT';
  const advice = /^socks\w*:\/\//i.test(text)
    ? 'SOCKS is not supported'
    : 'in a password, write # as %23, % as %25, / as %2F and ? as %3F';
  throw new MortarError('bad-config', `${name} of the coordinator must have the form ${form}; ${advice}`);
}

/** Returns the variables that are set, each in both cases, since programs differ in which they read. Lower case takes precedence. */
export function proxyVariables(environment: Environment): Record<string, string> {
  const entries = ['http_proxy', 'https_proxy', 'all_proxy', 'no_proxy'].flatMap((name) => {
    const value = environment[name]?.trim() || environment[name.toUpperCase()]?.trim();
    return value ? [name, name.toUpperCase()].map((key) => [key, value]) : [];
  });
  return Object.fromEntries(entries);
}

/** `exception` is `*`, a network, or an address or domain with an optional port. */
function covers(exception: string, url: URL): boolean {
  const [, place = exception, port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(exception) ?? [];
  if (port !== undefined && port !== (url.port || (url.protocol === 'https:' ? '443' : '80'))) return false;
  if (place === '*') return true;
  const address = parseNetwork(hostFromUrl(url.hostname));
  if (address === null) {
    return `.${url.hostname.replace(/\.$/, '')}`.endsWith(`.${place.replace(/^\*?\.|\.$/g, '')}`);
  }
  const [, first = place, length] = /^(.*)\/(\d{1,3})$/.exec(place) ?? [];
  const inner = parseNetwork(hostFromUrl(first));
  return inner !== null && isWithinNetwork(address, networkAround(inner, Number(length ?? inner.length)));
}

function isProxyAddress({ protocol, username, password, pathname, search, hash }: URL): boolean {
  if (tryOrNull(() => decodeURIComponent(`${username}:${password}`)) === null) return false;
  // A "/" in the password begins a path, and the part before it would be shown as host and port.
  return /^https?:$/.test(protocol) && `${pathname}${search}${hash}` === '/';
}
