// Reads the table of contents of an archive that GNU tar has written in the POSIX format. tar itself can neither merge archives, nor join
// shards, nor leave out link files. Names are texts of `pathText`.

import { constants } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { attribute, clientAttributes, moveBits, msOf, timesIn } from '../../brick/attributes.ts';
import { type Attributes, type Facts, textOf } from '../../brick/entry.ts';

export type OpenSource = () => Promise<FileHandle>;

/** `length` bytes that belong at `offset` of a file, and are at `at` in `source`. */
export interface Extent {
  readonly source: OpenSource;
  readonly at: number;
  readonly offset: number;
  readonly length: number;
}

export interface Metadata {
  readonly uid: number;
  readonly gid: number;
  readonly mode: number;
  readonly modifiedSeconds: number;
  readonly attributes: Attributes;
}

const kinds = ['file', 'hard-link', 'symlink', 'character', 'block', 'directory', 'pipe'] as const;

export interface Member extends Metadata {
  readonly path: string;
  readonly kind: (typeof kinds)[number];
  readonly sizeBytes: number;
  readonly extents: readonly Extent[];
  /** The target of a link. */
  readonly link: string;
  /** The major and minor number of a device. */
  readonly device: readonly [number, number];
}

const blockBytes = 512;
const mostHeaderBytes = 16 * 1024 ** 2;
const attributePrefix = 'SCHILY.xattr.';

/** Throws MortarError('bad-input') where the archive `name` is damaged or cut off. */
export async function* readArchive(source: OpenSource, name: string): AsyncGenerator<Member> {
  const file = await source();
  let at = 0;
  const damaged = (): MortarError => new MortarError('bad-input', `${name} is damaged at byte ${at}`);
  const count = (value: number): number => {
    if (!Number.isSafeInteger(value) || value < 0) throw damaged();
    return value;
  };
  /** Reads whole blocks, as a text with a letter for each byte. */
  async function take(length: number): Promise<string> {
    if (length > mostHeaderBytes) throw damaged();
    const buffer = Buffer.alloc(inBlocks(length));
    if ((await file.read(buffer, 0, buffer.length, at)).bytesRead < buffer.length) throw damaged();
    at += buffer.length;
    return buffer.toString('latin1', 0, length);
  }
  /** The data of a sparse file follows a list: the number of extents, and the offset and length of each. */
  async function takeExtents(): Promise<Extent[]> {
    const numbers: number[] = [];
    for (let rest = ''; numbers.length <= 2 * (numbers[0] ?? 0);) {
      const lines = (rest + (await take(blockBytes))).split('\n');
      rest = lines.pop() ?? '';
      if (lines.length === 0) throw damaged();
      numbers.push(...lines.map((line) => count(Number(line))));
    }
    let next = at;
    return Array.from({ length: numbers[0] ?? 0 }, (_, index) => {
      const [offset = 0, length = 0] = numbers.slice(1 + 2 * index, 3 + 2 * index);
      next += length;
      return { source, at: next - length, offset, length };
    });
  }

  try {
    let extended = new Map<string, string>();
    for (let header = await take(blockBytes); /[^\0]/.test(header); header = await take(blockBytes)) {
      const field = (start: number, length: number): string =>
        header.slice(start, start + length).replace(/\0.*/s, '');
      const octal = (start: number, length: number): number => Number.parseInt(field(start, length), 8) || 0;
      const number = (key: string, start: number, length: number): number =>
        Number(extended.get(key) ?? octal(start, length));
      if (octal(148, 8) !== checksumOf(header)) throw damaged();
      if (header[156] === 'x') {
        extended = parseRecords(await take(octal(124, 12)));
        continue;
      }
      const kind = kinds[Number(header[156])];
      if (kind === undefined) throw damaged();
      const storedBytes = count(number('size', 124, 12));
      const end = at + inBlocks(storedBytes);
      const realSize = extended.get('GNU.sparse.realsize');
      yield {
        path: textOf(extended.get('GNU.sparse.name') ?? extended.get('path') ?? field(0, 100)).replace(
          /\/$/,
          '',
        ),
        kind,
        uid: count(number('uid', 108, 8)),
        gid: count(number('gid', 116, 8)),
        mode: octal(100, 8) & 0o7777,
        modifiedSeconds: number('mtime', 136, 12),
        attributes: attributesIn(extended),
        sizeBytes: count(Number(realSize ?? storedBytes)),
        extents:
          realSize === undefined ? [{ source, at, offset: 0, length: storedBytes }] : await takeExtents(),
        link: textOf(extended.get('linkpath') ?? field(157, 100)),
        device: [octal(329, 8), octal(337, 8)],
      };
      at = end;
      extended = new Map();
    }
  } finally {
    await file.close();
  }
}

function inBlocks(length: number): number {
  return Math.ceil(length / blockBytes) * blockBytes;
}

/** The sum of all bytes, with spaces instead of the sum itself. */
function checksumOf(header: string): number {
  const bytes = Buffer.from(`${header.slice(0, 148)}        ${header.slice(156)}`, 'latin1');
  return bytes.reduce((sum, byte) => sum + byte, 0);
}

/** Each record is `LENGTH KEY=VALUE\n`, and its value can have any bytes. */
function parseRecords(text: string): Map<string, string> {
  const records = new Map<string, string>();
  for (let rest = text; rest !== '';) {
    const length = Number.parseInt(rest, 10);
    const [, key, value] = /^\d+ ([^=]+)=(.*)\n$/s.exec(rest.slice(0, length)) ?? [];
    if (key === undefined || value === undefined)
      throw new MortarError('bad-input', 'an archive has a damaged header');
    records.set(key, value);
    rest = rest.slice(length);
  }
  return records;
}

function attributesIn(records: ReadonlyMap<string, string>): Attributes {
  const found = [...records].filter(([key]) => key.startsWith(attributePrefix));
  return Object.fromEntries(
    found.map(([key, value]) => [
      textOf(key.slice(attributePrefix.length).replace(/%25|%3D/g, decodeURIComponent)),
      Buffer.from(value, 'latin1').toString('hex'),
    ]),
  );
}

/** For the decoders of attributes, which only tell files from other entries. */
export function factsOf({ kind, mode, sizeBytes, attributes }: Member): Facts {
  return { status: { mode: kind === 'file' ? mode | constants.S_IFREG : mode, size: sizeBytes }, attributes };
}

/** What the metadata of an entry on a brick means for its clients. */
export function asClientsSee({ uid, gid, mode, modifiedSeconds, attributes }: Metadata): Metadata {
  const isMoving = attribute.linkTo in attributes && (mode & moveBits) === moveBits;
  const notedMs = msOf(timesIn(attributes)?.mtime ?? '');
  return {
    uid,
    gid,
    mode: isMoving ? mode & ~moveBits : mode,
    modifiedSeconds: notedMs === 0 ? modifiedSeconds : notedMs / 1_000,
    attributes: clientAttributes(attributes),
  };
}
