// Unpacks a program of a Debian package into a cache of this tree. It is not installed, because that would need root, and would start and
// enable its service. Shared libraries are added if the machine lacks them.
import { execFile } from 'node:child_process';
import { mkdir, mkdtempDisposable, readdir, rename, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** Maximum number of libraries whose dependencies are checked; more than any program here has. */
const mostPackages = 40;
const debianKeys = '/usr/share/keyrings/debian-archive-keyring.gpg';

/** A package, and whether to include the shared libraries that it needs. */
export interface DebianPackage {
  readonly packageName: string;
  readonly withLibraries: boolean;
  /** A release of Debian, such as `trixie`, instead of the sources of this machine. */
  readonly release?: string | undefined;
}

/**
 * Downloads the package with apt-get, using separate package lists, and moves the unpacked files to the directory `target`. They are moved
 * in the last step, so parallel or interrupted runs do no harm. Throws the errors of apt-get and dpkg-deb.
 */
export async function unpackDebianPackage(wanted: DebianPackage, target: string): Promise<void> {
  await mkdir(dirname(target), { recursive: true });
  await using scratch = await mkdtempDisposable(`${target}.`);
  const root = join(scratch.path, 'root');
  await mkdir(root);
  await downloadInto(root, scratch.path, wanted);
  // A parallel run has already moved the same files in.
  await rename(root, target).catch(async (error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOTEMPTY' && error.code !== 'EEXIST') throw error;
  });
}

async function downloadInto(root: string, scratch: string, wanted: DebianPackage): Promise<void> {
  const own = ['-o', `Dir::State=${join(scratch, 'state')}`, '-o', `Dir::Cache=${join(scratch, 'cache')}`];
  await mkdir(join(scratch, 'state/lists/partial'), { recursive: true });
  await mkdir(join(scratch, 'cache/archives/partial'), { recursive: true });
  if (wanted.release !== undefined) {
    const list = join(scratch, 'sources.list');
    await writeFile(
      list,
      `deb [signed-by=${debianKeys}] http://deb.debian.org/debian ${wanted.release} main\n`,
    );
    own.push('-o', `Dir::Etc::SourceList=${list}`, '-o', 'Dir::Etc::SourceParts=-');
  }
  await run('apt-get', [...own, '--quiet', 'update'], { cwd: scratch });
  const queue = [wanted.packageName];
  const seen = new Set(queue);
  for (let name = queue.shift(); name !== undefined; name = queue.shift()) {
    const archive = await download(name, own, scratch);
    await run('dpkg-deb', ['--extract', archive, root], { cwd: scratch });
    if (!wanted.withLibraries) break;
    for (const library of await librariesOf(archive, scratch)) {
      if (seen.has(library) || seen.size >= mostPackages || (await isInstalled(library))) continue;
      seen.add(library);
      queue.push(library);
    }
  }
}

async function download(name: string, own: readonly string[], scratch: string): Promise<string> {
  const folder = join(scratch, 'archives', name);
  await mkdir(folder, { recursive: true });
  await run('apt-get', [...own, '--quiet', 'download', name], { cwd: folder });
  const [archive] = (await readdir(folder)).filter((file) => file.endsWith('.deb'));
  return join(folder, archive ?? `${name}.deb`);
}

/** Returns the packages named lib… that an archive depends on; of alternatives, the first. */
async function librariesOf(archive: string, scratch: string): Promise<string[]> {
  const { stdout } = await run('dpkg-deb', ['--field', archive, 'Depends'], { cwd: scratch });
  const names = stdout.split(',').map((part) => part.trim().split(/[\s(|:]/)[0] ?? '');
  return names.filter((name) => name.startsWith('lib'));
}

async function isInstalled(name: string): Promise<boolean> {
  return run('dpkg-query', ['--status', name]).then(
    ({ stdout }) => stdout.includes('\nStatus: install ok installed\n'),
    () => false,
  );
}
