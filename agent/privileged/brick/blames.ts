// The attributes in which a brick of a replica set counts the changes that the others have missed. Each is named after a brick's ID, which
// differs from its position once bricks were removed, and has three counters of 32 bits.
import { join } from 'node:path';
import type { Copy } from '../../../shared/model/report/heal-entries.ts';
import { readTextFile } from '../../../shared/runtime/files.ts';
import { parseServedBricks } from '../gluster/parse-client-volfile.ts';
import type { HostEdges } from '../host/host-edges.ts';
import type { EntryAttributes } from './entries/entry-attributes.ts';

type Aspect = keyof Copy['blames'];
/** The brick, as HOST:PATH, for the name of each attribute. */
export type BlameKeys = ReadonlyMap<string, string>;

const counterOrder: readonly Aspect[] = ['data', 'metadata', 'names'];
const zero = '00000000';
/** The volfile of 1,000 bricks has 600 KiB. */
const maxVolfileBytes = 4 * 1024 * 1024;

export async function readBlameKeys(
  volume: string,
  { filesystem, storeDirectory }: Pick<HostEdges, 'filesystem' | 'storeDirectory'>,
): Promise<BlameKeys> {
  const path = join(storeDirectory, 'vols', volume, `trusted-${volume}.tcp-fuse.vol`);
  const paragraphs = (await readTextFile(filesystem, path, { maxBytes: maxVolfileBytes })).split(/^volume /m);
  const pairs = paragraphs.flatMap((text) =>
    parseServedBricks(text).map((brick) => [`trusted.afr.${text.split('\n', 1)[0]}`, brick] as const),
  );
  // Without the copy, the names would keep the whole text in memory.
  return new Map(structuredClone(pairs));
}

export function blamesIn(attributes: EntryAttributes, keys: BlameKeys): Copy['blames'] {
  const blamedFor = (aspect: Aspect): string[] =>
    Object.entries(attributes).flatMap(([name, hex]) => {
      const brick = keys.get(name);
      return brick !== undefined && withoutBlame(hex, [aspect]) !== hex ? [brick] : [];
    });
  return { data: blamedFor('data'), metadata: blamedFor('metadata'), names: blamedFor('names') };
}

/** The value of an attribute with the counters of `aspects` reset. */
export function withoutBlame(hex: string, aspects: readonly Aspect[]): string {
  const offsets = aspects.map((aspect) => counterOrder.indexOf(aspect) * zero.length);
  return hex.replace(/.{8}/g, (counter, offset: number) => (offsets.includes(offset) ? zero : counter));
}
