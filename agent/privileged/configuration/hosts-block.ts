// Mortar's block in a hosts file. PURE. Text is handled as bytes (latin1), so everything outside of the block is preserved. The block is at
// the start of the file. The end of the file then does not matter, and the first line for an address determines its name (gethostbyaddr).
import type { HostsEntry } from '../../../shared/model/configuration/bundle.ts';

const begin = '# BEGIN mortar: the declared cluster; do not edit, see: mortar config SERVER';
const end = '# END mortar';
/** Recognises the marker of every version, whatever text follows. */
const isBegin = (line: string) => /^\s*# BEGIN mortar\b/.test(line);
const isEnd = (line: string) => /^\s*# END mortar\b/.test(line);

/** The parts of a hosts file; `before + (block ?? '') + after` is the whole text. */
export interface HostsTable {
  readonly before: string;
  /** Includes the markers; null if there is no block. */
  readonly block: string | null;
  readonly after: string;
}

export type SplitTable =
  ({ readonly kind: 'split' } & HostsTable) | { readonly kind: 'refused'; readonly sentence: string };

/** Finds the block in `text`. Refuses a text whose markers form more than one block or an incomplete one. */
export function splitHosts(text: string): SplitTable {
  const lines = text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
  const begins = lines.flatMap((line, index) => (isBegin(line) ? [index] : []));
  const ends = lines.flatMap((line, index) => (isEnd(line) ? [index] : []));
  const [from, to] = [begins[0], ends[0]];
  if (from === undefined && to === undefined) return { kind: 'split', before: '', block: null, after: text };
  if (begins.length > 1) return refused(`a second block of Mortar begins in line ${lineOf(begins[1])}`);
  if (ends.length > 1) return refused(`a second block of Mortar ends in line ${lineOf(ends[1])}`);
  if (to === undefined)
    return refused(`the block of Mortar that begins in line ${lineOf(from)} has lost its end`);
  if (from === undefined || from > to)
    return refused(`the block of Mortar that ends in line ${lineOf(to)} has lost its beginning`);
  return {
    kind: 'split',
    before: lines.slice(0, from).join(''),
    block: lines.slice(from, to + 1).join(''),
    after: lines.slice(to + 1).join(''),
  };
}

/** Returns `table` with its block replaced by that of `entries`; without entries the block is removed. */
export function joinHosts({ before, after }: HostsTable, entries: readonly HostsEntry[]): string {
  return before + renderBlock(entries) + after;
}

/** Returns the block with one line per entry, canonical name first; empty without entries. */
export function renderBlock(entries: readonly HostsEntry[]): string {
  if (entries.length === 0) return '';
  const lines = entries.map(({ address, names }) => `${address}\t${names.join(' ')}`);
  return [begin, ...lines, end].map((line) => `${line}\n`).join('');
}

/** Whether the block of `table` equals that of `entries`, byte for byte. */
export function isAsDeclared({ block }: HostsTable, entries: readonly HostsEntry[]): boolean {
  return (block ?? '') === renderBlock(entries);
}

function refused(what: string): SplitTable {
  const sentence = `${what}: nothing is written until the lines with "# BEGIN mortar" and "# END mortar", and all lines between them, are removed`;
  return { kind: 'refused', sentence };
}

function lineOf(index: number | undefined): number {
  return (index ?? 0) + 1;
}
