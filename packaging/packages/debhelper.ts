// Builds Debian packages with debhelper. If the machine lacks debhelper, it is unpacked into the cache of this tree, so the build needs no
// root and does not change the machine.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readdir, rename } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { MortarError } from '../../shared/lib/errors.ts';
import { unpackDebianPackage } from '../debian-package.ts';

const run = promisify(execFile);
const cached = join(import.meta.dirname, '../../.cache/debian/debhelper');
/** make, debhelper and dpkg print some kilobytes per package. */
const maxBuffer = 16 * 1024 * 1024;

/** The programs that must be installed, with their Debian packages. */
const buildTools: Readonly<Record<string, string>> = {
  'dpkg-buildpackage': 'dpkg-dev',
  make: 'make',
  man: 'man-db',
};

export const architectures = ['amd64', 'arm64'] as const;
export type Architecture = (typeof architectures)[number];
export const ownArchitecture: Architecture = process.arch === 'arm64' ? 'arm64' : 'amd64';

export interface BuildOptions {
  architecture: Architecture;
  /** An existing directory on the same filesystem as the tree, to which the packages are moved. */
  outDirectory: string;
  /** `none` for packages that are only tested, because xz needs a minute for Node. */
  compression: 'xz' | 'none';
}

/** Returns one sentence with the command that installs the missing `buildTools`; null if none is missing. */
export function missingForBuild(directory = '/usr/bin'): string | null {
  const missing = Object.entries(buildTools).filter(([program]) => !existsSync(join(directory, program)));
  if (missing.length === 0) return null;
  return `Programs that build packages are missing: apt install ${missing.map(([, name]) => name).join(' ')}`;
}

/**
 * Builds the packages of the source tree at `tree`, which contains debian/. Returns their paths; throws `command-failed` with the last
 * lines of output.
 */
export async function buildDebianTree(tree: string, options: BuildOptions): Promise<string[]> {
  const { architecture, outDirectory, compression } = options;
  const words = ['--build=binary', '--no-sign', '--no-check-builddeps', `--host-arch=${architecture}`];
  const fixed = { LC_ALL: 'C.UTF-8', TZ: 'UTC', MORTAR_COMPRESSION: compression };
  const env = { ...(await debhelperEnvironment()), ...fixed };
  try {
    await run('dpkg-buildpackage', words, { cwd: tree, env, maxBuffer });
  } catch (error) {
    throw new MortarError('command-failed', `no package was built: ${lastWords(error)}`);
  }
  const packages = (await readdir(dirname(tree))).filter((name) => name.endsWith('.deb')).sort();
  for (const name of packages) await rename(join(dirname(tree), name), join(outDirectory, name));
  return packages.map((name) => join(outDirectory, name));
}

/** Returns the environment in which dh and its Perl modules are found. */
async function debhelperEnvironment(): Promise<NodeJS.ProcessEnv> {
  const { PATH = '/usr/bin:/bin' } = process.env;
  if (existsSync('/usr/bin/dh')) return { ...process.env, PATH };
  if (!existsSync(cached)) {
    await unpackDebianPackage({ packageName: 'debhelper', withLibraries: true }, cached);
  }
  return {
    ...process.env,
    PATH: [join(cached, 'usr/bin'), PATH].join(delimiter),
    PERL5LIB: join(cached, 'usr/share/perl5'),
    DH_DATAFILES: join(cached, 'usr/share/debhelper'),
  };
}

function lastWords(error: unknown): string {
  const { stdout = '', stderr = '', message = '' } = error as Record<string, string>;
  const said = `${stdout}\n${stderr}`.trim() || message;
  return said.split('\n').slice(-12).join('\n');
}
