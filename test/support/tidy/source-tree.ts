// The source tree as data for the house rules: the text of every file, and the imports and identifiers of every source (.ts, .tsx). It uses
// vitest's own parser, so imports are recognised reliably.
import { readdir, readFile } from 'node:fs/promises';
import { dirname, join, normalize } from 'node:path';
import { parseAst } from 'vitest/node';

/** `to` is a path of the tree (`shared/lib/errors.ts`), a built-in (`node:fs`) or a package (`@fastify/swagger`). */
export type Import = { to: string; isType: boolean };

/** `mentions` are the string literals, which may name programs and workers; `uses` are global names and `await`. */
export type Source = {
  path: string;
  text: string;
  imports: Import[];
  mentions: string[];
  uses: Set<string>;
  hasDefaultExport: boolean;
};

/** All paths are relative to the root and use slashes. */
export type SourceTree = { texts: Map<string, string>; sources: Map<string, Source> };

/** Returns the files under `root` with their text, without generated, downloaded or recorded files. */
export async function readTexts(root: string): Promise<Record<string, string>> {
  const isLeftOut = /^(\.git|\.cache|node_modules|test\/fixtures)$|(^|\/)dist$|\.log$/;
  const texts: Record<string, string> = {};
  const walk = async (folder: string): Promise<void> => {
    for (const entry of await readdir(join(root, folder), { withFileTypes: true })) {
      const path = join(folder, entry.name);
      if (isLeftOut.test(path)) continue;
      if (entry.isDirectory()) await walk(path);
      // A picture, a link or a socket has no text, but is included.
      else
        texts[path] =
          entry.isFile() && !path.endsWith('.png') ? await readFile(join(root, path), 'utf8') : '';
    }
  };
  await walk('');
  return texts;
}

/** Parses the sources among `texts` (path to text). Throws a SyntaxError with the name of an invalid file. */
export function parseTree(texts: Record<string, string>): SourceTree {
  const all = Object.entries(texts);
  const sources = all.filter(([path]) => isSource(path)).map(([path, text]) => parseSource(path, text));
  return { texts: new Map(all), sources: new Map(sources.map((source) => [source.path, source])) };
}

/** Returns the paths that are reachable from the entries by imports of any kind or by file names in strings, including the entries. */
export function reach(tree: SourceTree, entries: Iterable<string>): Set<string> {
  const reached = new Set<string>();
  const open = [...entries];
  for (let path = open.pop(); path !== undefined; path = open.pop()) {
    const source = tree.sources.get(path);
    if (source === undefined || reached.has(path)) continue;
    reached.add(path);
    open.push(...source.imports.map(({ to }) => to), ...filesNamedIn(source));
  }
  return reached;
}

/** Whether a file is TypeScript, with or without JSX. */
export function isSource(path: string): boolean {
  return /\.tsx?$/.test(path);
}

/** A string may name a file relative to its own location, as in `new URL('./worker.ts', …)`, or relative to the root. */
function filesNamedIn({ path, mentions }: Source): string[] {
  const names = mentions.filter(isSource);
  return names.flatMap((name) => [normalize(join(dirname(path), name)), normalize(name)]);
}

/** Whether an import's target is a package. A file of the tree has an extension, and a built-in starts with `node:`. */
export function isPackage(target: string): boolean {
  return !target.startsWith('node:') && !/\.(tsx?|json)$/.test(target);
}

type Node = { type: string; [key: string]: unknown };

function parseSource(path: string, text: string): Source {
  const source: Source = { path, text, imports: [], mentions: [], uses: new Set(), hasDefaultExport: false };
  try {
    visit(parseAst(text, { lang: path.endsWith('x') ? 'tsx' : 'ts' }) as unknown as Node, source);
  } catch (cause) {
    throw new SyntaxError(`${path} does not parse`, { cause });
  }
  return source;
}

function visit(node: Node, source: Source): void {
  note(node, source);
  // The tree has a million nodes, so no list of entries is made for each.
  for (const key in node) {
    const value = node[key];
    if (typeof value !== 'object' || isName(node, key)) continue;
    if (isNode(value)) visit(value, source);
    else if (Array.isArray(value)) for (const child of value) if (isNode(child)) visit(child, source);
  }
}

function note(node: Node, source: Source): void {
  const from = literalOf(node.source);
  if (from !== null) source.imports.push(importOf(node, source.path, from));
  if (node.type === 'ExportDefaultDeclaration' || nameOf(node.exported) === 'default') {
    source.hasDefaultExport = true;
  }
  if (typeof node.value === 'string' && from === null) source.mentions.push(node.value);
  if (node.type === 'AwaitExpression' || node.await === true) source.uses.add('await');
  if (node.type === 'Identifier') source.uses.add(String(node.name));
  if (node.type === 'NewExpression' && (node.arguments as unknown[]).length === 0)
    source.uses.add(`new ${nameOf(node.callee)}()`);
  if (node.type === 'MemberExpression') source.uses.add(`${nameOf(node.object)}.${nameOf(node.property)}`);
}

function importOf(node: Node, path: string, from: string): Import {
  const specifiers = Array.isArray(node.specifiers) ? node.specifiers : [];
  return {
    to: from.startsWith('.') ? normalize(join(dirname(path), from)) : packageOf(from),
    isType: isTypeOnly(node) || (specifiers.length > 0 && specifiers.every(isTypeOnly)),
  };
}

function isTypeOnly({ type, importKind, exportKind }: Node): boolean {
  return type === 'TSImportType' || importKind === 'type' || exportKind === 'type';
}

/** `typebox/value` belongs to the package typebox, and `@fastify/swagger/x` to @fastify/swagger. */
function packageOf(specifier: string): string {
  if (specifier.startsWith('node:')) return specifier;
  return specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/');
}

/** Whether the identifier under `key` is only a name, such as `now` in `x.now` or in `{ now: 1 }`, and not a variable. */
function isName(node: Node, key: string): boolean {
  return (key === 'property' || key === 'key') && node.computed !== true;
}

function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && 'type' in value;
}

function literalOf(value: unknown): string | null {
  return isNode(value) && typeof value.value === 'string' ? value.value : null;
}

function nameOf(value: unknown): string | null {
  return isNode(value) && typeof value.name === 'string' ? value.name : null;
}
