// npm run bundle [-- DIRECTORY]: bundles each program into one file, as in the packages. This uses less memory and starts faster than many
// TypeScript files, and no dependency can be missing. Only SQLite and koffi are not included: they have machine code. The
// `mortar` command has further files for what few commands need (`commandParts`), because each start would have to read them.
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Metafile, type Plugin } from 'esbuild';
import { commandPlugins, residentPlugins } from './bundle-plugins.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

const entryPoints = {
  agent: 'agent/main.ts',
  privileged: 'agent/privileged/main.ts',
  reader: 'agent/privileged/reader/main.ts',
  coordinator: 'coordinator/main.ts',
  mortar: 'coordinator/cli/main.ts',
};

export type ProgramName = keyof typeof entryPoints;

export const programNames = Object.keys(entryPoints) as ProgramName[];

export const agentPrograms: readonly ProgramName[] = ['agent', 'privileged', 'reader'];

/** The directory beside mortar.mjs with the files that it loads when it needs them. */
export const commandParts = 'mortar-parts';

const yamlReader = 'shared/runtime/input/yaml-reader.ts';

/** The threads and processes that a program starts. Each must be beside the code that starts it. */
const helpers: { readonly [Name in ProgramName]?: Readonly<Record<string, string>> } = {
  coordinator: {
    'lease-worker': 'coordinator/standby/lease-worker.ts',
    'upload-reader': 'coordinator/api/uploads/upload-reader.ts',
    'yaml-reader': yamlReader,
  },
  mortar: { [`${commandParts}/yaml-reader`]: yamlReader },
};

const pluginsOf: Readonly<Record<string, Plugin[]>> = {
  agent: residentPlugins,
  privileged: residentPlugins,
  mortar: commandPlugins,
};

/**
 * Writes NAME.mjs and its source map for each program to `outDirectory`, which is created if it is missing, and `commandParts` for `mortar`.
 * `suffix` is appended to their version. Returns the directories of the npm packages in them.
 */
export async function bundlePrograms(
  names: readonly ProgramName[],
  outDirectory: string,
  suffix = '',
): Promise<string[]> {
  const sources = names.flatMap((name) => Object.entries({ [name]: entryPoints[name], ...helpers[name] }));
  const packages = await Promise.all(
    sources.map(([name, source]) => bundle(name, source, outDirectory, suffix)),
  );
  return [...new Set(packages.flat())].sort();
}

async function bundle(name: string, source: string, outDirectory: string, suffix: string): Promise<string[]> {
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: { [name]: source },
    outdir: outDirectory,
    bundle: true,
    splitting: name === 'mortar',
    chunkNames: `${commandParts}/[name]-[hash]`,
    platform: 'node',
    target: 'node26',
    format: 'esm',
    define: { buildSuffix: JSON.stringify(suffix) },
    // The main file of this package hides its imports from a bundler.
    alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
    external: ['better-sqlite3', 'koffi'],
    // pino and nats load parts of themselves with require.
    banner: {
      js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);",
    },
    outExtension: { '.js': '.mjs' },
    sourcemap: true,
    // The engine keeps the source text in memory; without whitespace each process needs 1.6 MiB less. Names are kept, and lines are short
    // enough to be found again.
    minifyWhitespace: true,
    minifySyntax: true,
    lineLimit: 160,
    logLevel: 'error',
    metafile: true,
    plugins: pluginsOf[name] ?? [],
  });
  return packagesIn(metafile);
}

/** Returns the directories of the npm packages in a bundle. */
export function packagesIn({ inputs }: Metafile): string[] {
  const names = Object.keys(inputs).map((path) => /node_modules\/((@[^/]+\/)?[^/]+)/.exec(path)?.[1]);
  return [...new Set(names.filter((name) => name !== undefined))]
    .sort()
    .map((name) => join(root, 'node_modules', name));
}

if (import.meta.main) await bundlePrograms(agentPrograms, resolve(process.argv[2] ?? 'dist'));
