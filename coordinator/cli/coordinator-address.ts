// Finds the coordinator that a command talks to: the one that is named on the command line, in the environment or in the configuration of
// the user, else the one on this host. The credentials always come from the same place as the address, so no other host receives them.
import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { didYouMean } from '../../shared/lib/did-you-mean.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { shellWord } from '../../shared/lib/shell-word.ts';
import { splitAddresses } from './read-access.ts';

/** The coordinator's socket on this host. It needs no token. */
const ownSocket = 'unix:/run/mortar-coordinator/api.sock';
const ownPort = 'http://127.0.0.1:7480';

export interface Coordinator {
  /** A list has the coordinators of a group. */
  readonly url: string | readonly string[];
  readonly fingerprint?: string | undefined;
  readonly token?: string | undefined;
}

export interface Contexts {
  readonly path: string;
  /** The one that is used without `--context`. */
  readonly current: string | null;
  readonly contexts: ReadonlyMap<string, Coordinator>;
}

interface Wanted {
  readonly url?: string | undefined;
  readonly fingerprint?: string | undefined;
  readonly context?: string | undefined;
  /** Whether an option is an argument and not from the environment. */
  readonly isTyped: (option: 'url' | 'fingerprint') => boolean;
}

interface Found extends Coordinator {
  /** Whether the fingerprint is from MORTAR_FINGERPRINT, which a script may set for several addresses. */
  readonly isFingerprintShared?: boolean;
  /** Why it is the one on this host, if another one may be meant. To be named if there is none. */
  readonly absence?: string | undefined;
}

/** Returns the coordinator to use. Throws MortarError('bad-input') for an unknown context or an invalid configuration. */
export async function findCoordinator({ url, fingerprint, context, isTyped }: Wanted): Promise<Found> {
  // The token is not an option, because all users of a host can read the arguments of its processes.
  const { MORTAR_TOKEN: token, MORTAR_CONTEXT: usual } = process.env;
  if (context !== undefined && isTyped('url'))
    throw new MortarError('bad-input', 'use --url or --context, not both');
  if (context?.trim() === '')
    throw new MortarError('bad-input', '--context is empty; to use the current context, leave it out');
  if (isTyped('fingerprint') && fingerprint?.trim() === '')
    throw new MortarError(
      'bad-input',
      '--fingerprint is empty; without it, a trusted CA must have signed the certificate',
    );
  const given = { fingerprint, isFingerprintShared: !isTyped('fingerprint') };
  // An empty line in an environment file means that a variable is not set.
  const isNamed = url !== undefined && (isTyped('url') || url.trim() !== '');
  if (context === undefined && isNamed) return { url: splitAddresses(url), token, ...given };
  const known = await readContexts();
  const name = context ?? (usual?.trim() || known.current);
  if (!name) {
    if (existsSync(ownSocket.slice('unix:'.length))) return { url: ownSocket, token, ...given };
    return { url: ownPort, token, ...given, absence: explainAbsence(url !== undefined, known) };
  }
  const found = contextIn(known, name);
  // MORTAR_FINGERPRINT belongs to MORTAR_URL, or without that to every address that has no fingerprint of its own.
  const isForIt =
    isTyped('fingerprint') || (found.fingerprint === undefined && !isNamed && fingerprint?.trim());
  return isForIt ? { ...found, ...given } : found;
}

/** Returns why no coordinator was named, or undefined if that is usual on this host. */
export function explainAbsence(
  isUrlEmpty: boolean,
  { path, contexts }: Pick<Contexts, 'path' | 'contexts'>,
): string | undefined {
  const [first] = contexts.keys();
  const causes = [
    ...(isUrlEmpty ? ['MORTAR_URL is empty'] : []),
    ...(first === undefined ? [] : [`no context is selected in ${path}`]),
  ];
  if (causes.length === 0) return undefined;
  const remedy =
    first === undefined
      ? 'set it to an address such as https://gluster1:7480'
      : `to select one: mortar contexts use ${shellWord(first)}`;
  return `${causes.join(', ')}, and there is no coordinator on this host; ${remedy}`;
}

/** Makes `name` the context that is used without `--context`, and returns it. Throws MortarError as `findCoordinator` does. */
export async function useContext(name: string): Promise<Coordinator> {
  const known = await readContexts();
  const found = contextIn(known, name);
  const { writeCurrentContext } = await import('./contexts-file.ts');
  await writeCurrentContext(known.path, name);
  return found;
}

function contextIn({ path, contexts }: Contexts, name: string): Coordinator {
  const found = contexts.get(name);
  if (found !== undefined) return found;
  throw new MortarError(
    'bad-input',
    `no context "${name}" in ${path}${didYouMean(name, [...contexts.keys()])}`,
  );
}

/** Returns the contexts in the user's configuration, none if there is no such file. Throws MortarError if it is invalid. */
export async function readContexts(): Promise<Contexts> {
  const path = join(process.env.XDG_CONFIG_HOME || join(homedir(), '.config'), 'mortar/config.toml');
  const found = await stat(path).catch(() => null);
  if (found === null) return { path, current: null, contexts: new Map() };
  // Imported here because its schema takes longer to load than most commands to run.
  const { readContextsFile } = await import('./contexts-file.ts');
  const { context = null, contexts } = await readContextsFile(path);
  const hasToken = Object.values(contexts).some(({ token }) => token !== undefined);
  if (hasToken && (found.mode & 0o077) !== 0) {
    throw new MortarError(
      'bad-input',
      `${path} has a token, but other users can read it; run: chmod 600 ${shellWord(path)}`,
    );
  }
  return { path, current: context, contexts: new Map(Object.entries(contexts)) };
}
