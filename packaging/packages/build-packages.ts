// Builds the Debian packages of Mortar from two source trees: mortar-runtime, which only changes with Node and SQLite, and the programs,
// which are the same for every architecture. Each tree is created in a separate directory from packaging/debian and the staged files.
import { cp, mkdir, mkdtempDisposable, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Architecture, type BuildOptions, buildDebianTree, ownArchitecture } from './debhelper.ts';
import { stagePrograms } from './stage-programs.ts';
import { stageRuntime } from './stage-runtime.ts';

type Compression = BuildOptions['compression'];

/** Builds mortar-runtime for `architecture` in `outDirectory` and returns the path of the package. */
export function buildRuntime(
  outDirectory: string,
  {
    architecture = ownArchitecture,
    compression = 'xz',
  }: { architecture?: Architecture; compression?: Compression } = {},
): Promise<string[]> {
  const stage = (tree: string) => stageRuntime(tree, architecture);
  return build('runtime', { architecture, outDirectory, compression }, stage);
}

/**
 * Builds mortar-agent, mortar-coordinator and mortar-cli in `outDirectory` and returns their paths. Their version is the newest in the
 * changelog, followed by `suffix`.
 */
export function buildPrograms(
  outDirectory: string,
  { suffix = '', compression = 'xz' }: { suffix?: string; compression?: Compression } = {},
): Promise<string[]> {
  return build('mortar', { architecture: ownArchitecture, outDirectory, compression }, async (tree) => {
    const changelog = join(tree, 'debian/changelog');
    await writeFile(changelog, (await readFile(changelog, 'utf8')).replace(')', `${suffix})`));
    await stagePrograms(tree, suffix);
  });
}

async function build(
  source: 'runtime' | 'mortar',
  options: BuildOptions,
  stage: (tree: string) => Promise<void>,
): Promise<string[]> {
  await mkdir(options.outDirectory, { recursive: true });
  await using scratch = await mkdtempDisposable(join(options.outDirectory, `.${source}.`));
  const tree = join(scratch.path, source);
  await cp(join(import.meta.dirname, '../debian', source), join(tree, 'debian'), { recursive: true });
  await stage(tree);
  return await buildDebianTree(tree, options);
}
