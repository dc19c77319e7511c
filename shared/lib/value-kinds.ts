// The kinds of values that people write, PURE. A schema names its kind as `x-kind`, so a value is read in the same way from a file, an option
// and a request.
import { hasAmbiguousUnit, parseByteCount, parseBytes, parseDiskSize } from './bytes.ts';
import { parseDuration } from './duration.ts';
import { parseFingerprint } from './fingerprint.ts';
import { parseMoment, parseTimeOfDay } from './moment.ts';
import { parsePercent } from './percent.ts';
import { dayMs, hourMs } from './time.ts';
import { parseWeekdays } from './weekdays.ts';

interface ValueKind {
  /** Completes the sentence "KEY must be …". */
  readonly allowed: string;
  /** Returns the value in the form that schemas expect. Throws MortarError('bad-input') if it cannot be read. */
  read(text: string): string | number | readonly string[] | undefined;
  /** For texts: what may be in them. The first other character explains why a text is refused. */
  readonly characters?: RegExp;
  /** What separates such values in a list, besides commas. None where a space is more likely a mistake in one value: `rack 1`. */
  readonly gap?: RegExp;
}

/** As in /etc/hosts and /etc/exports. A netmask after an address is not another address. */
const spaces = /\s(?!\s|255\.)/;

/** Returns what separates values of a kind in a list, besides commas. */
export function gapOf(name: ValueKindName): RegExp | undefined {
  const { gap }: ValueKind = valueKinds[name];
  return gap;
}

/** Tab completion adds a slash to a directory, and a pipe adds a line break. */
function readPath(text: string): string {
  return text
    .trim()
    .replace(/\/{2,}/g, '/')
    .replace(/(.)\/$/, '$1');
}

/** Host names have no letter case, and may end with the dot of the DNS root, or the slash of tab completion. */
export function readHostName(text: string): string {
  return text.trim().toLowerCase().replace(/[./]$/, '');
}

/** A brick, slot or mount is written as HOST:/PATH, and everything else has a name. */
function readPlace(text: string): string {
  const [, host = '', path] = /^\s*([^/:\s]+):(\/.*)$/s.exec(text) ?? [];
  return path === undefined ? text.trim().replace(/\/$/, '') : `${host.toLowerCase()}:${readPath(path)}`;
}

/** Exports for NFS often have a netmask instead of a length: 10.0.5.0/255.255.255.0. */
function readNetwork(text: string): string {
  return text
    .trim()
    .toLowerCase()
    .replace(/\/(\d{1,3}(?:\.\d{1,3}){3})$/, (written, mask: string) => {
      const bits = mask.split('.').map((part) => Number(part).toString(2).padStart(8, '0'));
      const [, ones] = /^(1*)0*$/.exec(bits.join('')) ?? [];
      return ones === undefined || bits.some(({ length }) => length > 8) ? written : `/${ones.length}`;
    });
}

/** Only the letter case of the scheme does not matter. */
function readUrl(text: string): string {
  return text.trim().replace(/^[A-Za-z]+(?=:\/\/)/, (scheme) => scheme.toLowerCase());
}

export const valueKinds = {
  'host-name': {
    allowed: 'a host name, such as gluster1',
    read: readHostName,
    characters: /[a-z0-9.-]/,
    gap: spaces,
  },
  /** One name, or several such as `gluster{1..6}`. */
  'host-names': { allowed: 'host names, such as gluster{1..6}', read: readHostName },
  /** The host of a brick, which may be an address. */
  host: {
    allowed: 'a host name or an address, such as gluster1',
    read: readHostName,
    characters: /[a-z0-9._:%-]/,
    gap: spaces,
  },
  /** Who may mount a volume, as glusterd compares it. */
  client: {
    allowed: 'a declared host, an address, or a pattern such as 10.0.0.*',
    read: readHostName,
    characters: /[a-z0-9._:*?-]/,
    gap: spaces,
  },
  /** An address to listen on. Undefined if it is empty, so that the default applies. */
  'own-address': {
    allowed: 'an address of this host',
    read: (text) => text.trim().replace(/^\[(.*)\]$/, '$1') || undefined,
    gap: spaces,
  },
  url: { allowed: 'a URL, such as https://example.org', read: readUrl },
  'nats-url': {
    allowed: 'an address such as nats://10.0.0.10:4222',
    read: (text) => readUrl(text).replace(/^(?!\w+:\/)(?=.)/, 'nats://'),
    gap: spaces,
  },
  address: {
    allowed: 'an address, such as 10.0.0.11',
    read: (text) => text.trim().toLowerCase(),
    characters: /[0-9a-f.:/]/,
  },
  path: {
    allowed: 'an absolute path without . or .. in it, such as /bricks/b1',
    read: readPath,
  },
  'plain-path': {
    allowed: 'an absolute path of letters, digits and . _ : + @ -, such as /bricks/b1',
    read: readPath,
    characters: /[A-Za-z0-9._:+@/-]/,
  },
  'volume-name': {
    allowed: 'a volume name of letters, digits, "_" and "-"',
    read: (text) => text.trim().replace(/\/$/, ''),
    characters: /[A-Za-z0-9_-]/,
  },
  /** The name of a person or a program. */
  label: {
    allowed: 'a word of letters, digits, ".", "_" and "-", such as alice',
    read: (text) => text.trim(),
    characters: /[A-Za-z0-9._-]/,
  },
  'share-name': {
    allowed: 'a name of lower-case letters, digits and "-", such as photos',
    read: (text) => text.trim(),
    characters: /[a-z0-9-]/,
  },
  tag: {
    allowed: 'a word without spaces and commas, such as ssd',
    // macOS stores accents as separate characters, and equal tags must match.
    read: (text) => text.trim().normalize('NFC'),
    characters: /[^\s,]/,
  },
  'thin-pool': {
    allowed: 'a thin pool as GROUP/POOL, such as bricks/pool',
    read: (text) => text.trim().replace(/^\/dev\//, ''),
    gap: spaces,
  },
  zone: {
    allowed: 'a zone, outermost name first, such as dc1/rack2',
    read: (text) => text.trim().replace(/\/+$/, ''),
    characters: /[A-Za-z0-9._/-]/,
  },
  plan: { allowed: 'the ID of a plan, such as grow-films-20261220t191802z', read: (text) => text.trim() },
  'token-id': {
    allowed: 'the ID of a token, such as 7149d2ba0438, as the list of tokens shows it',
    read: (text) => text.trim().toLowerCase(),
  },
  hash: {
    allowed: 'the whole hash that was shown, 64 characters from 0 to f',
    read: (text) => text.trim().toLowerCase(),
  },
  fingerprint: {
    allowed: 'the SHA-256 of a certificate, as printed by: openssl x509 -noout -fingerprint -sha256 -in FILE',
    read: parseFingerprint,
  },
  place: { allowed: 'a name, or a place such as gluster1:/bricks/b1', read: readPlace },
  email: {
    // After an address, and not within the name before one.
    gap: /\s(?<=@\S{1,255}\s)(?![^<>]{0,255}<)/,
    allowed: 'an email address, such as ops@example.org',
    read: (text) => text.trim(),
  },
  network: {
    allowed: 'an address or a network, such as 10.0.5.0/24',
    read: readNetwork,
    characters: /[0-9a-f.:/]/,
    gap: spaces,
  },
  weekdays: { allowed: 'a list of days, such as mon,tue or mon-fri', read: parseWeekdays },
  time: { allowed: 'a time such as 22:00', read: parseTimeOfDay },
  date: { allowed: 'a date such as 2026-12-01', read: readDate },
  /** In ms since 1970. */
  moment: {
    allowed: 'a time, such as 2026-12-01 or 2026-12-01T18:30:00Z',
    read: (text) => parseMoment(text) ?? text,
  },
  percent: { allowed: 'a percentage', read: parsePercent },
  bytes: { allowed: 'a size, such as 10GiB', read: parseBytes },
  /** For keys whose name says bytes. */
  'byte-count': { allowed: 'a size, such as 10GiB', read: parseByteCount },
  'disk-size': { allowed: 'the size to the byte, as blockdev --getsize64 shows it', read: parseDiskSize },
  milliseconds: { allowed: 'a duration, such as 5m', read: numberOr(parseDuration) },
  seconds: { allowed: 'a duration, such as 5m', read: numberOr((text) => parseDuration(text) / 1000) },
  hours: { allowed: 'a duration, such as 72h or 3d', read: numberOr((text) => parseDuration(text) / hourMs) },
  days: {
    allowed: 'a number of days, or a duration such as 4w',
    read: numberOr((text) => parseDuration(text) / dayMs),
  },
} as const satisfies Record<string, ValueKind>;
export type ValueKindName = keyof typeof valueKinds;

/** Accepts any separators after a year, because only dates that start with the day or the month are ambiguous. */
function readDate(text: string): string {
  const [, year, month = '', day = ''] =
    /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)(T00:00:00.*)?$/.exec(text.trim()) ?? [];
  return year === undefined ? text : `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`;
}

/** The kinds that are read as a number of bytes. */
export const sizeKinds: ReadonlySet<ValueKindName | undefined> = new Set([
  'bytes',
  'byte-count',
  'disk-size',
]);

const withUnits: ReadonlySet<ValueKindName | undefined> = new Set([
  ...sizeKinds,
  'percent',
  'milliseconds',
  'seconds',
  'hours',
  'days',
]);

/** Returns why `text` is refused if its unit is missing or a single character is the reason, as a part of a sentence. */
export function whyWrong(name: ValueKindName, text: string): string | null {
  if (name === 'disk-size' && hasAmbiguousUnit(text)) return 'its unit may be a power of 1000 or of 1024';
  if (sizeKinds.has(name) && /^\s*\d+(\.\d+)?\s*$/.test(text))
    return Number(text) === 0 ? 'it must be more than 0' : 'the unit is missing';
  if (withUnits.has(name) && /\d,\d{3}/.test(text)) return 'it must have no comma, which has two meanings';
  const { characters }: ValueKind = valueKinds[name];
  const wrong =
    characters === undefined ? undefined : [...text.normalize('NFC')].find((each) => !characters.test(each));
  if (wrong === undefined) return null;
  const shown = /^\s$/.test(wrong) ? 'a space' : JSON.stringify(wrong);
  return `${shown} is not possible there`;
}

/** The names of these settings contain the unit (`holdSeconds`, `days`), so a number alone is clear. */
function numberOr(parse: (text: string) => number): (text: string) => number {
  return (text) => (/^\s*\d+(\.\d+)?\s*$/.test(text) ? Number(text) : parse(text));
}
