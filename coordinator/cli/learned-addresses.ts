// Remembers the members of a group that its coordinators have named, so the command finds a standby that was added after its token was printed.
// A learned address has no credentials of its own: it must pass the same check of its certificate as the configured ones.
import { mkdir, open, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Coordinator } from './coordinator-address.ts';
import { mostAddresses, readAddress } from './read-access.ts';

export interface Learned {
  /** Without the configured ones. */
  readonly urls: readonly string[];
  /** Replaces them for later commands. Never rejects: the home directory may be read-only. */
  readonly learn?: (urls: readonly string[]) => Promise<void>;
}

/** Without TLS, nothing shows who has named an address, so nothing is learned. */
export async function recallAddresses({ url, fingerprint }: Coordinator): Promise<Learned> {
  const configured = [url].flat().map((address) => readAddress(address));
  if (!configured.some(({ protocol }) => protocol === 'https:')) return { urls: [] };
  // Loaded here, because the coordinator's own host needs neither.
  const { sha256Hex } = await import('../../shared/lib/hash.ts');
  const directory = process.env.XDG_STATE_HOME || join(homedir(), '.local/state');
  const key = sha256Hex(JSON.stringify([configured, fingerprint ?? ''])).slice(0, 32);
  const path = join(directory, 'mortar', `coordinators-${key}`);
  const newAmong = (urls: readonly string[]): string[] =>
    urls
      .filter((each) => /^https:\/\/[\w.:[\]-]{1,260}$/.test(each) && URL.canParse(each))
      .filter((each) => !configured.some(({ href }) => href === new URL(each).href))
      .slice(0, mostAddresses);
  let known = newAmong(await readOwn(path).catch(() => []));
  return {
    urls: known,
    async learn(urls) {
      const named = newAmong(urls);
      if (named.join() === known.join()) return;
      known = named;
      await keep(path, named).catch(() => {});
    },
  };
}

/** With a CA instead of a fingerprint, a line of another user could name a host of theirs. */
async function readOwn(path: string): Promise<string[]> {
  await using file = await open(path);
  const { uid, mode } = await file.stat();
  return uid === process.geteuid?.() && (mode & 0o022) === 0 ? (await file.readFile('utf8')).split('\n') : [];
}

async function keep(path: string, urls: readonly string[]): Promise<void> {
  if (urls.length === 0) return await rm(path, { force: true });
  const { writeFileDurably } = await import('../../shared/runtime/files.ts');
  const { systemFilesystem } = await import('../../shared/runtime/filesystem.ts');
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  await writeFileDurably(systemFilesystem, path, `${urls.join('\n')}\n`, { mode: 0o600 });
}
