// Checks of users' files. Their failures are `DamagedData`, which fails the run without a repeat.
import { describeError, MortarError } from '../../../../shared/lib/errors.ts';
import { recordDamage } from '../../../support/runner/damaged-data.ts';

/**
 * Runs `check`, which reads or compares files. A failed assertion or command in it is damage; a command that timed out proves nothing. To
 * wait for a heal, put the whole `expect.poll` inside.
 */
export async function expectIntact(check: () => unknown): Promise<void> {
  try {
    await check();
  } catch (error) {
    if (error instanceof MortarError && error.code === 'command-timed-out') throw error;
    throw recordDamage(describeError(error), error);
  }
}

/** Takes the output of `verify` of writer.ts or busy-client.ts. */
export async function expectVerified(output: string | Promise<string>): Promise<void> {
  const { files, wrong, examples } = JSON.parse(await output);
  if (wrong !== 0) throw recordDamage(`${wrong} of ${files} files are wrong: ${examples.join('; ')}`);
}
