// Compares the bricks of a set with find, getfattr and sha256sum. It shares no code with Mortar, and changes nothing: no mount is involved,
// so no lookup heals what it looks for.
import type { Server } from '../servers/server.ts';

export interface PlacedBrick {
  readonly server: Server;
  readonly path: string;
}

/** The last brick of an `arbiter` set has no content. `disperse` is 2+1. */
export type SetKind = 'replica' | 'arbiter' | 'disperse';

/** What a brick has under each name, by aspect. Names start with `.`, and have `%XX` for each unusual byte. */
export type BrickListing = Map<string, Record<string, string>>;

/** Prints fields that end with a zero byte, and then the attributes. */
const listScript = `
  cd "$1"
  entries() { find . \\( -path ./.glusterfs -o -path './.glusterfs-anonymous-inode-*' \\) -prune -o "$@"; }
  { entries -printf 'kind\\0%p\\0%y %m %U %G %l\\0'
    entries ! -type d -printf 'links\\0%p\\0%n\\0'
    entries -type f -printf 'size\\0%p\\0%s\\0'
    printf 'end\\0\\0\\0'
    entries -type f -print0 | xargs -0r sha256sum -z
    printf '\\0'
    entries -print0 | xargs -0r getfattr -h -d -e hex --absolute-names \\
      -m '^(user\\.|system\\.posix_acl|trusted\\.(gfid$|mortar|ec\\.(size|version)|glusterfs\\.shard))'
  } | base64 -w0`;

export async function listBrick({ server, path }: PlacedBrick): Promise<BrickListing> {
  const output = await server.sh(`set -- '${path}'; ${listScript}`, { timeoutMs: 300_000 });
  const fields = Buffer.from(output, 'base64').toString('latin1').split('\0').values();
  const next = (): string => fields.next().value ?? '';
  const listing: BrickListing = new Map();
  const note = (raw: string, aspect: string, value: string): void => {
    const name = raw.replace(/[^ -$&-~]/g, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`);
    listing.set(name, { ...listing.get(name), [aspect]: value });
  };
  for (let aspect = next(); aspect !== 'end' && aspect !== ''; aspect = next()) note(next(), aspect, next());
  next();
  next();
  for (let line = next(); line !== ''; line = next()) note(line.slice(66), 'content', line.slice(0, 64));
  for (const [header = '', ...lines] of next().trimEnd().split('\n\n').map(linesOf)) {
    const quoted = header.slice('# file: '.length);
    const name = quoted.replace(/\\(\d{3})/g, (_, octal) => String.fromCharCode(Number.parseInt(octal, 8)));
    for (const [key = '', value = ''] of lines.map((line) => line.split('='))) note(name, key, value);
  }
  return listing;
}

/** Returns one line for each name in which the bricks differ. Nothing may write to them meanwhile. */
export async function compareBricks(bricks: readonly PlacedBrick[], kind: SetKind): Promise<string[]> {
  const listings = await Promise.all(bricks.map(listBrick));
  const names = new Set(listings.flatMap((listing) => [...listing.keys()]));
  const differences = [...names].flatMap((name) => {
    const copies = listings.map((listing) => listing.get(name) ?? {});
    const aspects = [...new Set(copies.flatMap(Object.keys))];
    const aspect = aspects.find((each) => new Set(valuesOf(each, copies, kind)).size > 1);
    return aspect === undefined
      ? []
      : `${name}: ${aspect} is ${copies.map((copy) => copy[aspect] ?? 'missing').join(', ')}`;
  });
  return kind === 'disperse' ? [...differences, ...(await findWrongParity(bricks))] : differences;
}

function valuesOf(aspect: string, copies: readonly Record<string, string>[], kind: SetKind): unknown[] {
  const values = copies.map((copy) => copy[aspect]);
  // A link file has no content, and its next lookup heals it.
  if (aspect === 'trusted.ec.version' && copies.every((copy) => copy.kind?.startsWith('f 1000 '))) return [];
  // A heal does not write a size or a version of zero, and GlusterFS reads a missing one as zero.
  if (aspect.startsWith('trusted.ec.')) return values.map((value) => BigInt(value ?? 0));
  if (kind === 'arbiter' && (aspect === 'content' || aspect === 'size')) return values.slice(0, -1);
  return kind === 'disperse' && aspect === 'content' ? [] : values;
}

function linesOf(text: string): string[] {
  return text.split('\n');
}

/**
 * Fragment n of 2+1 is n * a + b in the field of 256 elements, in chunks of eight planes of 64 bytes. So the sum of the first two is 3a,
 * that of the last two is a, and that of the outer ones is 2a.
 */
async function findWrongParity(bricks: readonly PlacedBrick[]): Promise<string[]> {
  const script = `find . -path ./.glusterfs -prune -o -type f -printf '%p\\0' -exec base64 -w0 {} \\; -printf '\\0'`;
  const [first, second, third] = await Promise.all(
    bricks.map(async ({ server, path }) => {
      const fields = (await server.sh(`cd '${path}'; ${script}`, { timeoutMs: 300_000 })).split('\0');
      const files = fields.flatMap((name, at) => (at % 2 === 0 ? [[name, fields[at + 1] ?? '']] : []));
      return new Map(files.map(([name = '', text = '']) => [name, Buffer.from(text, 'base64')]));
    }),
  );
  return [...(first ?? [])].flatMap(([name, one]) => {
    const [two, three] = [second?.get(name), third?.get(name)];
    if (two?.length !== one.length || three?.length !== one.length) return [];
    const a = (at: number): number => (two[at] ?? 0) ^ (three[at] ?? 0);
    const isRight = one.every((byte, at) => {
      const plane = (at >> 6) & 7;
      const carry = (0x1d >> plane) & 1 ? a(at + (7 - plane) * 64) : 0;
      return (byte ^ (three[at] ?? 0)) === ((plane === 0 ? 0 : a(at - 64)) ^ carry);
    });
    return isRight ? [] : `${name}: the fragments do not fit together`;
  });
}
