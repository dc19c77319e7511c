// Reads the commands of a guide page, so that a test can run them as a reader would.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { present } from '../../../../shared/lib/assert.ts';

const guide = join(import.meta.dirname, '../../../../packaging/documentation/guide');

/** One code block of a page. */
export interface GuideBlock {
  /** The heading above it. */
  readonly section: string;
  /** Where to run it, by the last `on …` of the paragraph above it: `each server`, or the name of one. */
  readonly on: string;
  /** In order. Without a prompt in the block, it is one script without an expected output. */
  readonly commands: readonly { readonly script: string; readonly output: string | null }[];
}

/** Returns the code blocks of `page`, or those under one `heading`. Throws an Error if the text above one does not say where to run it. */
export function readGuide(page: string, heading?: string): GuideBlock[] {
  const text = readFileSync(join(guide, page), 'utf8');
  const blocks = text.matchAll(/^(.+)\n\n((?: {4}.*\n)+)/gm);
  return [...blocks].flatMap(({ index, 1: above = '', 2: code = '' }) => {
    const headings = text.slice(0, index + above.length).match(/(?<=^##+ ).*/gm);
    const section = headings?.at(-1) ?? '';
    if (heading !== undefined && section !== heading) return [];
    const on = [...above.matchAll(/\bon (each server|[a-z]+\d)\b/gi)].at(-1)?.[1];
    if (on === undefined) throw new Error(`${page} does not say where to run:\n${code}`);
    return [{ section, on, commands: commandsIn(code.replaceAll(/^ {4}/gm, '')) }];
  });
}

export function readQuickStart(): GuideBlock[] {
  return readGuide('../../../README.md', 'Quick start');
}

/** Returns all scripts under a heading of `page`. Throws an Error if it has none. */
export function scriptsUnder(page: string, heading: string): string[] {
  const scripts = readGuide(page, heading).flatMap(({ commands }) => commands.map(({ script }) => script));
  if (scripts.length === 0) throw new Error(`${page} has no code under "${heading}"`);
  return scripts;
}

/** Returns the first of them. */
export function codeUnder(page: string, heading: string): string {
  return present(scriptsUnder(page, heading)[0], `the code under "${heading}" in ${page}`);
}

function commandsIn(code: string): GuideBlock['commands'] {
  if (!code.startsWith('$ ')) return [{ script: code, output: null }];
  return code
    .split(/^\$ /m)
    .slice(1)
    .map((part) => {
      const end = part.indexOf('\n') + 1;
      return { script: part.slice(0, end), output: part.slice(end) };
    });
}
