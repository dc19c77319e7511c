// Reads the address of the coordinator and its credentials as they come from options, variables and files: with spaces, quotes or a line
// break around them.
import { MortarError } from '../../shared/lib/errors.ts';
import { parseFingerprint } from '../../shared/lib/fingerprint.ts';

export const mostAddresses = 9;

/** Returns the URL in `address`. Throws MortarError('bad-input') if it is invalid. */
export function readAddress(address: string): URL {
  const text = withoutFrame(address);
  const url = URL.parse(withScheme(text));
  if (url !== null && ['http:', 'https:', 'unix:'].includes(url.protocol)) return url;
  throw new MortarError(
    'bad-input',
    `invalid coordinator URL "${text}": expected http://HOST:PORT, https://HOST:PORT or unix:/PATH`,
  );
}

/** Returns the addresses in a list with commas. A comma within a path separates nothing. */
export function splitAddresses(list: string): string[] {
  const text = withoutFrame(list);
  const parts = text.split(text.includes('/') ? /,(?=\s*https?:\/\/)/i : ',').map((part) => part.trim());
  if (parts.length <= mostAddresses) return parts;
  throw new MortarError('bad-input', `too many coordinator URLs: ${parts.length}, at most ${mostAddresses}`);
}

/** Adds what is missing in `gluster1`, `10.0.0.10:7480` and `/run/api.sock`. A coordinator uses TLS on all addresses except the loopback. */
function withScheme(text: string): string {
  if (/^(unix:)?\//.test(text)) return `unix:${text.replace(/^unix:/, '').replace(/(?<=[^/])\/+$/, '')}`;
  const [, host, port, path] = /^([\w.-]+|\[[\da-f:.]+\])(:\d+)?(\/.*)?$/i.exec(text) ?? [];
  if (host === undefined) return text;
  return `${/^(127\.|localhost$|\[::1\]$)/i.test(host) ? 'http' : 'https'}://${host}${port ?? (path === undefined ? ':7480' : '')}${path ?? ''}`;
}

/** Returns the token, or undefined if it is empty. Throws MortarError('bad-input') if it cannot be one. */
export function readToken(token: string | undefined): string | undefined {
  const text = withoutFrame(token ?? '');
  if (/^[\x21-\x7e]*$/.test(text)) return text || undefined;
  throw new MortarError(
    'bad-input',
    'the token (MORTAR_TOKEN) has a space, a line break or a letter that no token has; copy only the token itself',
  );
}

/** Returns the fingerprint in hexadecimal digits, or undefined if it is empty. Throws MortarError('bad-input') if it is invalid. */
export function readFingerprint(fingerprint: string | undefined): string | undefined {
  const text = withoutFrame(fingerprint ?? '');
  return text === '' ? undefined : parseFingerprint(text);
}

/** Removes spaces, line breaks and a byte-order mark, and the quotes that Docker keeps in environment files. */
function withoutFrame(text: string): string {
  return text.trim().replace(/^(["'])(.*)\1$/, '$2');
}
