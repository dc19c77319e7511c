// Packs what a host needs: the agent of this very build, the newest runtimes for it, and the script that installs them. apt fetches the packages on
// this host and checks them against its index, so the other hosts need neither a source nor a key.
import { existsSync } from 'node:fs';
import { mkdtempDisposable, readdir, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import { archiveScript } from './host-scripts.ts';
import { runProgram } from './run-on-host.ts';

const usualIndex = '/opt/dist/Packages';
/** The agent needs the same major version of Node as this command. */
const runtime = `${Number.parseInt(process.versions.node, 10)}.*`;
const cpus = ['amd64', 'arm64'];
/** apt must not keep a cache that has the other CPU. */
const aptOptions = [
  ...cpus.map((cpu) => `APT::Architectures::=${cpu}`),
  ...['Dir::Cache::pkgcache=', 'Dir::Cache::srcpkgcache='],
].flatMap((option) => ['-o', option]);
/** The same packages give the same archive, so a line that was printed earlier stays valid. */
const tarOptions = ['--mtime=@0', '--owner=0', '--group=0', '--numeric-owner', '--mode=644'];

/** Returns a tar archive. `directory` is one that `npm run packages` has written. Throws MortarError. */
export async function packPackages(version: string, directory?: string): Promise<Buffer> {
  await using scratch = await mkdtempDisposable(join(tmpdir(), 'mortar-packages-'));
  const cwd = scratch.path;
  await download(version, sourcesFor(directory), cwd);
  await writeFile(join(cwd, 'install'), archiveScript);
  await runProgram('tar', ['-cf', 'archive', ...tarOptions, ...(await readdir(cwd)).sort()], { cwd });
  return await readFile(join(cwd, 'archive'));
}

/** Returns options of apt, the preferred first. */
function sourcesFor(directory: string | undefined): string[][] {
  if (directory === undefined) return existsSync(usualIndex) ? [[], onlyFrom(usualIndex)] : [[]];
  const index = resolve(directory, 'Packages');
  if (existsSync(index)) return [onlyFrom(index)];
  throw new MortarError('bad-input', `${index} is missing: --packages takes the dist of npm run packages`);
}

function onlyFrom(index: string): string[] {
  return [
    '--with-source',
    index,
    '-o',
    'Dir::Etc::sourcelist=/dev/null',
    '-o',
    'Dir::Etc::sourceparts=/dev/null',
  ];
}

async function download(version: string, sources: readonly string[][], cwd: string): Promise<void> {
  let failure: unknown;
  for (const source of sources) {
    for (const runtimes of [
      cpus.map((cpu) => `mortar-runtime:${cpu}=${runtime}`),
      [`mortar-runtime=${runtime}`],
    ]) {
      const args = [...aptOptions, ...source, 'download', `mortar-agent=${version}`, ...runtimes];
      try {
        return void (await runProgram('apt-get', args, { cwd }));
      } catch (error) {
        failure = error;
      }
    }
  }
  throw new MortarError(
    'not-found',
    `cannot get mortar-agent ${version} and its runtime: ${describeError(failure)}\nRun apt update, or name the directory with the built packages: --packages DIRECTORY`,
  );
}
