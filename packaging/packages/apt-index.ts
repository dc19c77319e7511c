// Turns a directory of packages into a flat apt repository, which works as it is or from any web server. Earlier builds in the directory
// stay in the index, so that users can go back to them.
import { execFile } from 'node:child_process';
import { hash } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { MortarError } from '../../shared/lib/errors.ts';

const run = promisify(execFile);
/** Enough for ten thousand packages. */
const maxBuffer = 16 * 1024 ** 2;

/** Writes the index of `directory`, signed with the GnuPG key `key` if there is one. Throws before it changes a file if it cannot sign. */
export async function writeAptIndex(directory: string, key?: string): Promise<void> {
  const { stdout: packages } = await run('dpkg-scanpackages', ['--multiversion', '.'], {
    cwd: directory,
    maxBuffer,
  });
  const release = `Origin: Mortar
Date: ${new Date().toUTCString()}
SHA256:
 ${hash('sha256', packages)} ${Buffer.byteLength(packages)} Packages
`;
  const files = {
    Packages: packages,
    Release: release,
    InRelease: key === undefined ? null : await sign(release, key),
    'mortar.asc': key === undefined ? null : (await run('gpg', ['--armor', '--export', '--', key])).stdout,
  };
  for (const [name, text] of Object.entries(files)) {
    const path = join(directory, name);
    await (text === null ? rm(path, { force: true }) : writeFile(path, text));
  }
}

/** Returns `text` with its signature. Throws MortarError. */
export async function sign(text: string, key: string): Promise<string> {
  const signing = run('gpg', ['--batch', `--local-user=${key}`, '--digest-algo=SHA256', '--clearsign']);
  // Without the key, gpg ends before it reads.
  signing.child.stdin?.on('error', () => {}).end(text);
  try {
    return (await signing).stdout;
  } catch (cause) {
    const sentence = `cannot sign with "${key}": install gpg, and choose a key from gpg --list-secret-keys`;
    throw new MortarError('bad-input', sentence, { cause });
  }
}
