// `mortar-agent join TOKEN`: creates this server's key, sends the token to the coordinator named in it, and stores the response. Runs as
// root, because only root may install the key that verifies orders.

import { existsSync } from 'node:fs';
import { lstat, mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { type AgentConfig, agentConfigPath } from '../../shared/protocol/agent-config.ts';
import { parseJoinToken } from '../../shared/protocol/joining.ts';
import { type AskCoordinator, askCoordinator } from '../../shared/runtime/ask-coordinator.ts';
import { writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { readToken } from '../../shared/runtime/input/read-token.ts';
import { createNkey } from '../../shared/runtime/nkey.ts';
import { readAgentConfig } from '../../shared/runtime/read-agent-config.ts';
import { identityOf, identityPathOf, writeIdentity } from './identity.ts';
import { configWithOffers, replaceConfig } from './offer-slots.ts';

/** More than the identity and the key take. */
const neededBytes = 16 * 1024;

/** Runs the command with `args` and prints the result. Returns the exit code. */
export async function runJoin(args: string[]): Promise<number> {
  try {
    const options = {
      config: { type: 'string', default: agentConfigPath },
      slot: { type: 'string', multiple: true },
      'root-slot': { type: 'string' },
    } as const;
    const { positionals, values } = parseArgs({ args, allowPositionals: true, options });
    const [token] = positionals;
    if (token === undefined || positionals.length > 1)
      throw new MortarError(
        'bad-input',
        'usage: mortar-agent join TOKEN | - [--slot DIRECTORY]... [--root-slot DIRECTORY] [--config FILE]',
      );
    const config = await readAgentConfig(values.config);
    const text = await configWithOffers(values.config, config, {
      slots: values.slot ?? [],
      rootSlot: values['root-slot'],
    });
    const isRunning = existsSync(config.socket);
    await joinCluster(config, await readToken(token), askCoordinator, async () => {
      if (text !== null) await replaceConfig(values.config, text);
    });
    process.stdout.write(`${config.name} has joined. Its agent connects within a second.\n`);
    if (text !== null && isRunning)
      process.stdout.write('To use the new slots: systemctl restart mortar-privileged mortar-agent\n');
    return 0;
  } catch (error) {
    process.stderr.write(`mortar-agent: ${describeError(error)}\n`);
    return 1;
  }
}

/**
 * Joins the server of `config` to the cluster of `token`. On failure it throws MortarError with the reason and leaves the server unchanged.
 * `configure` runs after the admission, and before systemd starts the agent because the key has appeared.
 */
export async function joinCluster(
  config: AgentConfig,
  token: string,
  ask: AskCoordinator = askCoordinator,
  configure?: () => Promise<void>,
): Promise<void> {
  const parsed = parseJoinToken(token);
  if (parsed === null)
    throw new MortarError('bad-input', 'invalid or incomplete join token: paste the whole line');
  const { door, secret } = parsed;
  const directory = dirname(identityPathOf(config));
  await prepare(directory, dirname(config.coordinatorPublicKey));

  const { seed, publicKey } = createNkey('User');
  const admission = await ask(door, '/join', { server: config.name, publicKey, secret });
  await configure?.();
  // The identity is written last: the agent accepts orders once it exists, and needs the key to verify them.
  await writeFileDurably(systemFilesystem, config.coordinatorPublicKey, admission.orderKey, { mode: 0o644 });
  const identity = identityOf(admission, { server: config.name, seed, door }, Date.now());
  await asOwnerOf(directory, () => writeIdentity(identityPathOf(config), identity));
}

/**
 * Creates the agent's `directory` and checks that it and `keyDirectory` are writable and not full. This happens before the request,
 * because the coordinator issues the credential only once, which also invalidates the server's previous identity.
 */
async function prepare(directory: string, keyDirectory: string): Promise<void> {
  try {
    await mkdir(dirname(directory), { recursive: true, mode: 0o755 });
    // systemd changes the owner to the agent's user when the agent starts.
    await mkdir(directory, { recursive: true, mode: 0o700 });
    await tryToWrite(keyDirectory);
    await asOwnerOf(directory, () => tryToWrite(directory));
  } catch (cause) {
    const sentence =
      'cannot write the identity of this server, so it has not joined; run this as root, and check that the disk is not full';
    throw new MortarError('forbidden', sentence, { cause });
  }
}

async function tryToWrite(directory: string): Promise<void> {
  const path = join(directory, '.join-test');
  await writeFileDurably(systemFilesystem, path, Buffer.alloc(neededBytes), { mode: 0o600 });
  await systemFilesystem.rm(path, { force: true });
}

/** Runs `act` as the owner of `directory`, so root does not follow symbolic links planted there and the agent owns the file. */
async function asOwnerOf(directory: string, act: () => Promise<void>): Promise<void> {
  const { uid, gid } = await lstat(directory);
  if (uid === process.geteuid?.()) return act();
  process.setegid?.(gid);
  process.seteuid?.(uid);
  try {
    await act();
  } finally {
    process.seteuid?.(0);
    process.setegid?.(0);
  }
}
