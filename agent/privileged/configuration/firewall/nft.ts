// Runs nft for one of Mortar's own tables. Its listing is kept as text, because each version of nft prints the same rules slightly differently.
import { describeError, MortarError } from '../../../../shared/lib/errors.ts';
import type { CommandResult, RunCommand } from '../../../../shared/runtime/run-command.ts';
import { tableName, transactionOf } from './firewall-rules.ts';

export interface Nft {
  /** Returns Mortar's table as printed by nft; null if it does not exist. Throws MortarError: 'command-failed', 'command-timed-out'. */
  list(): Promise<string | null>;
  /** Replaces the table with that of `text` in one transaction. Throws as `list` does; after 'command-failed' the old table remains. */
  replace(text: string): Promise<void>;
  remove(): Promise<void>;
}

/** Four thousand addresses take about 100 ms. */
const timeoutMs = 10_000;
const maxOutputBytes = 1024 * 1024;

export function createNft(runCommand: RunCommand, table = tableName): Nft {
  async function run(args: readonly string[], input?: string): Promise<CommandResult> {
    const limits = { timeoutMs, maxOutputBytes };
    try {
      return await runCommand({ file: 'nft', args, ...limits, ...(input === undefined ? {} : { input }) });
    } catch (cause) {
      if (!(cause instanceof MortarError) || cause.code !== 'command-failed') throw cause;
      const message = 'cannot run nft: install the package nftables';
      throw new MortarError('command-failed', `${message} (${describeError(cause)})`, { cause });
    }
  }

  async function apply(text: string): Promise<void> {
    const result = await run(['-f', '-'], text);
    if (result.code !== 0) throw failed('load the rules', result);
  }

  return {
    async list() {
      // Without counters, whose values change constantly.
      const result = await run(['--stateless', 'list', 'table', ...table.split(' ')]);
      if (result.code === 0) return result.stdout;
      if (/No such file or directory/.test(result.stderr) && !result.isTimedOut) return null;
      throw failed('list the rules', result);
    },
    replace: (text) => apply(transactionOf(text, table)),
    remove: () => apply(transactionOf('', table)),
  };
}

function failed(what: string, { code, stderr, isTimedOut }: CommandResult): MortarError {
  const why = isTimedOut ? `it was stopped after ${timeoutMs / 1000}s` : stderr.trim().slice(0, 500);
  return new MortarError(
    isTimedOut ? 'command-timed-out' : 'command-failed',
    `nft could not ${what}: ${why || `it ended with ${code}`}`,
  );
}
