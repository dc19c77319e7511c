// A fake nft with the features that Mortar uses: one table that is replaced in transactions and lost at a reboot. Like the real versions,
// it prints the table slightly differently from its input. The tables of other programs are constant texts.
import { MortarError } from '../../../shared/lib/errors.ts';
import type { CommandResult, RunCommand } from '../../../shared/runtime/run-command.ts';

export interface FakeNft {
  readonly runCommand: RunCommand;
  /** Returns Mortar's table as printed; null if it does not exist. */
  listing(): string | null;
  /** Simulates a manual edit; null deletes the table. */
  edit(text: string | null): void;
  /**
   * null: nft works. `missing`: it is not installed. `slow`: the next transaction succeeds but hangs. Any other text: the error of each
   * transaction.
   */
  setTrouble(trouble: string | null): void;
  /** Number of runs. */
  runs(): number;
}

export function createFakeNft(name = 'inet mortar'): FakeNft {
  const begin = `add table ${name}\ndelete table ${name}\n`;
  let table: string | null = null;
  let trouble: string | null = null;
  let runs = 0;

  const answer = (code: number, stdout: string, stderr = ''): CommandResult => ({
    ...{ code, signal: null, stdout, stderr, isTimedOut: false, durationMs: 1 },
  });

  async function runCommand({ file, args, input = '' }: Parameters<RunCommand>[0]): Promise<CommandResult> {
    const words = [file, ...args].join(' ');
    runs += 1;
    if (trouble === 'missing') {
      throw new MortarError('command-failed', `cannot run ${words}`, { cause: new Error('ENOENT') });
    }
    if (words === `nft --stateless list table ${name}`) {
      return table === null ? answer(1, '', 'Error: No such file or directory') : answer(0, table);
    }
    // No other program has rules here, and Mortar's own rules are tested elsewhere.
    if (words === 'nft -j list ruleset') return answer(0, '{"nftables": []}\n');
    if (words !== 'nft -f -' || !input.startsWith(begin)) throw new Error(`the fake knows no "${words}"`);
    const isSlow = trouble === 'slow';
    if (trouble !== null && !isSlow) return answer(1, '', `Error: ${trouble}`);
    const text = input.slice(begin.length);
    table =
      text === ''
        ? null
        : text.replace('tcp flags & (fin | syn | rst | ack) == syn', 'tcp flags syn / fin,syn,rst,ack');
    if (!isSlow) return answer(0, '');
    trouble = null;
    return { ...answer(0, ''), code: null, isTimedOut: true };
  }

  return {
    runCommand,
    listing: () => table,
    edit(text) {
      table = text;
    },
    setTrouble(next) {
      trouble = next;
    },
    runs: () => runs,
  };
}
