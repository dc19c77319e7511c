// The house rules besides the import law: format, names, locations, purity, and no unused or untested code. Each rule returns the
// violations in the tree, one line each.

import { findBrokenLinks } from './broken-links.ts';
import { findImportCycles } from './import-cycles.ts';
import { findForbiddenImports } from './import-law.ts';
import { findModuleState, findOtherCaches } from './module-state.ts';
import { findUnplainWording } from './plain-wording.ts';
import { isPackage, reach, type Source, type SourceTree } from './source-tree.ts';

export type Rule = { name: string; find: (tree: SourceTree) => string[] };

const folders = ['agent', 'coordinator', 'shared', 'packaging', 'test'];
const rootFiles = [
  'package.json',
  'README.md',
  'LICENSE',
  'package-lock.json',
  'tsconfig.json',
  'biome.json',
];
const vitestConfig = 'vitest.config.ts';

const maxLines = 400;
const bannedNames = 'index utils util helpers helper common manager service base misc'.split(' ');

/** Sources of time, randomness or I/O, which pure modules must not use. */
const impure = [
  ...['Date.now', 'new Date()', 'performance', 'setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask'],
  ...['Math.random', 'randomBytes', 'randomInt', 'randomUUID', 'crypto'],
  ...['console', 'process', 'fetch', 'globalThis'],
];

// Split up, so that this file does not violate its own rule.
const unfinished = /\b(TOD[O]|FIXM[E]|XX[X])\b/;
const someonesMachine = /(?<![\w.}~-])\/(home|Users|root|work)\/[\w.]/;

const behindEdges = /^(coordinator\/(core|loop|api|cli|dashboard)|shared\/model)\//;
const prose = String.raw`\b(message|sentence|remedy|reason|summary|problem)\b`;
const wordSearch = new RegExp(
  String.raw`\.(test|exec)\([\w.?]*${prose}|${prose}\??\.(includes|startsWith|endsWith|indexOf|match)\(\W`,
);

export const rules: Rule[] = [
  { name: 'every import is allowed by the import law', find: findForbiddenImports },
  { name: 'no imports form a cycle, not even those of types', find: findImportCycles },
  {
    name: 'only the edges search sentences for words',
    find: eachSource(({ path, text }) =>
      behindEdges.test(path) ? (wordSearch.exec(text)?.[0] ?? null) : null,
    ),
  },
  { name: 'every imported package is named in package.json', find: findUnnamedPackages },
  {
    name: 'the core is pure: no clock, no chance, no await, no output',
    find: (tree) => findUses(tree, ['coordinator/core'], ['await', ...impure]),
  },
  { name: 'the modules of the core have no mutable state', find: findModuleState },
  { name: 'the core caches only with memoize', find: findOtherCaches },
  {
    name: 'model, protocol and lib are pure too',
    find: (tree) => findUses(tree, ['shared/model', 'shared/protocol', 'shared/lib'], impure),
  },
  {
    name: `no file is longer than ${maxLines} lines`,
    find: eachSource(({ text }) => (countLines(text) > maxLines ? `has ${countLines(text)} lines` : null)),
  },
  {
    name: 'every file opens with a comment',
    find: eachScript((text) => (opensWithComment(text) ? null : 'does not')),
  },
  {
    name: 'there are no default exports',
    find: eachSource(({ path, hasDefaultExport }) =>
      hasDefaultExport && path !== vitestConfig ? 'has one' : null,
    ),
  },
  { name: 'no name says nothing', find: eachName((name) => bannedNames.includes(name.split('.')[0] ?? '')) },
  { name: 'names are kebab-case', find: eachName((name) => !/^[a-z0-9]+(-[a-z0-9]+)*(\.\w+)*$/.test(name)) },
  { name: 'nothing is left to do in comments', find: eachText((text) => unfinished.exec(text)?.[0] ?? null) },
  {
    name: "no text names a place on someone's machine",
    find: eachText((text) => someonesMachine.exec(text)?.[0] ?? null),
  },
  { name: 'texts use plain wording', find: findUnplainWording },
  { name: 'the top level has what the design says, and no more', find: findStrangersAtTop },
  { name: 'each folder at the top has a README.md', find: findMissingReadmes },
  { name: 'every link in a text leads to a file or a heading that there is', find: findBrokenLinks },
  {
    name: 'no file is dead: a program reaches it, or for what is under test/ a test does',
    find: findDead,
  },
  { name: 'every source has a test at its mirrored path, or is reached by one', find: findUntested },
];

function findUnnamedPackages({ texts, sources }: SourceTree): string[] {
  const { dependencies, devDependencies } = JSON.parse(texts.get('package.json') ?? '{}');
  const named = { ...dependencies, ...devDependencies };
  return [...sources.values()].flatMap(({ path, imports }) =>
    imports.filter(({ to }) => isPackage(to) && !(to in named)).map(({ to }) => `${path}: ${to}`),
  );
}

function findUses({ sources }: SourceTree, where: string[], banned: string[]): string[] {
  const inside = [...sources.values()].filter(({ path }) =>
    where.some((folder) => path.startsWith(`${folder}/`)),
  );
  return inside.flatMap(({ path, uses }) =>
    banned.filter((name) => uses.has(name)).map((name) => `${path}: uses ${name}`),
  );
}

function findStrangersAtTop({ texts }: SourceTree): string[] {
  const top = new Set(
    [...texts.keys()].map((path) => (path.includes('/') ? `${path.split('/')[0]}/` : path)),
  );
  const known = [...folders.map((folder) => `${folder}/`), ...rootFiles, vitestConfig];
  return [...top].filter((name) => !name.startsWith('.') && !known.includes(name));
}

function findMissingReadmes({ texts }: SourceTree): string[] {
  return folders.map((folder) => `${folder}/README.md`).filter((path) => !texts.has(path));
}

function findDead(tree: SourceTree): string[] {
  const programs = programsOf(tree);
  const live = reach(tree, programs);
  const liveInTest = reach(tree, [...programs, ...testsOf(tree)]);
  return modulesOf(tree).filter((path) => !(path.startsWith('test/') ? liveInTest : live).has(path));
}

function findUntested(tree: SourceTree): string[] {
  const tested = reach(tree, testsOf(tree));
  const isMirrored = (path: string): boolean =>
    tree.sources.has(`test/${path.replace(/\.tsx?$/, '.test.ts')}`);
  const owed = modulesOf(tree).filter((path) => path.includes('/') && !path.startsWith('test/'));
  return owed.filter((path) => !tested.has(path) && !isMirrored(path));
}

/** The sources that run. A .d.ts only informs the compiler about a package and is never imported. */
function modulesOf({ sources }: SourceTree): string[] {
  return [...sources.keys()].filter((path) => !path.endsWith('.d.ts'));
}

/** The entry points: each main.ts, the files named in package.json, and vitest's configuration. */
function programsOf({ texts, sources }: SourceTree): string[] {
  const named = texts.get('package.json')?.match(/[\w./-]+\.ts\b/g) ?? [];
  const mains = [...sources.keys()].filter((path) => /(^|\/)main\.tsx?$/.test(path));
  return [...named, ...mains, vitestConfig];
}

function testsOf({ sources }: SourceTree): string[] {
  return [...sources.keys()].filter((path) => path.startsWith('test/') && path.endsWith('.test.ts'));
}

function countLines(text: string): number {
  return text.split('\n').length - (text.endsWith('\n') ? 1 : 0);
}

function opensWithComment(text: string): boolean {
  return /^(\/\/|\/\*|#)/.test(text.replace(/^#!.*\n/, ''));
}

function eachSource(judge: (source: Source) => string | null): Rule['find'] {
  return ({ sources }) => [...sources.values()].flatMap((source) => line(source.path, judge(source)));
}

/** The format rules also apply to programs in other languages: all files ending in .ts, .tsx or .sh. */
function eachScript(judge: (text: string) => string | null): Rule['find'] {
  return ({ texts }) =>
    [...texts]
      .filter(([path]) => /\.(tsx?|sh)$/.test(path))
      .flatMap(([path, text]) => line(path, judge(text)));
}

/** All texts except the generated lock file. */
function eachText(judge: (text: string) => string | null): Rule['find'] {
  return ({ texts }) =>
    [...texts]
      .filter(([path]) => path !== 'package-lock.json')
      .flatMap(([path, text]) => line(path, judge(text)));
}

/** Folders and scripts; the names of other files are fixed by convention (README.md, LICENSE), and the path of a Python stub by its module. */
function eachName(isBad: (name: string) => boolean): Rule['find'] {
  const namesIn = (path: string): string[] =>
    path.split('/').filter((name, at, all) => at < all.length - 1 || /\.(tsx?|sh)$/.test(name));
  return ({ texts }) =>
    [...texts.keys()].filter((path) => !/^\.|\.pyi$/.test(path) && namesIn(path).some(isBad));
}

function line(path: string, judgement: string | null): string[] {
  return judgement === null ? [] : [`${path}: ${judgement}`];
}
