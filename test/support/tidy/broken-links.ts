// Checks links between the Markdown files of the tree: `path`, `path#heading` and `#heading`, relative to the file's folder.
import { posix } from 'node:path';
import type { SourceTree } from './source-tree.ts';

/** Returns the broken links of all Markdown files, one line each. URLs are not checked. */
export function findBrokenLinks({ texts }: Pick<SourceTree, 'texts'>): string[] {
  const folders = new Set(
    [...texts.keys()].flatMap((path) => path.split('/').map((_, at, all) => all.slice(0, at).join('/'))),
  );
  return [...texts].flatMap(([path, text]) => {
    if (!path.endsWith('.md')) return [];
    const links = [...text.matchAll(/\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]+))?\)/g)];
    return links.flatMap(([link, to = '', heading]) => {
      const target = to === '' ? path : posix.join(posix.dirname(path), to);
      const found = texts.get(target);
      const leads =
        heading === undefined
          ? found !== undefined || folders.has(target)
          : headingsOf(found ?? '').has(heading);
      return leads ? [] : [`${path}: ${link.slice(1)}`];
    });
  });
}

/** Returns the anchors that GitHub generates from the headings of a Markdown text. */
export function headingsOf(text: string): Set<string> {
  const headings = text.match(/^#+ .*$/gm) ?? [];
  return new Set(
    headings.map((line) =>
      line
        .replace(/^#+ /, '')
        .toLowerCase()
        .replace(/[^\p{L}\p{N} -]/gu, '')
        .replaceAll(' ', '-'),
    ),
  );
}
