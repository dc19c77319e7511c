// Runs a repair as an operator does: `mortar repair`, then the approval that it prints.
import { expect } from 'vitest';
import { MortarError } from '../../../shared/lib/errors.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import type { MortarLab } from '../mortar.ts';

/** Repeats `mortar repair WORDS` until the finding is there and has a plan, and expects the plan to succeed. Returns the preview. */
export async function runRepair(
  mortar: MortarLab,
  words: readonly string[],
  findsWithinMs = 120_000,
): Promise<string> {
  const { url } = mortar;
  const succeed = async (line: readonly string[]): Promise<string> => {
    const { code, stdout, stderr } = await runMortar([...line], { url });
    if (code !== 0) throw new MortarError('command-failed', `mortar ${line.join(' ')}: ${stdout}${stderr}`);
    return stdout;
  };
  // Servers report one after the other, so the fault may look different at the approval.
  const { preview, id } = await mortar.until(
    `the repair of ${words.join(' ')}`,
    async () => {
      const preview = await succeed(['repair', ...words]);
      const [, id = '', hash = ''] = /mortar plan approve (\S+) --hash (\S+)/.exec(preview) ?? [];
      await succeed(['plan', 'approve', id, '--hash', hash]);
      return { preview, id };
    },
    findsWithinMs,
  );
  const { code } = await runMortar(['wait', id], { url });
  expect(code, await succeed(['plan', 'show', id])).toBe(0);
  return preview;
}
