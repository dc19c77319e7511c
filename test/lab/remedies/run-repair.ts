// Runs a repair as an operator does: `mortar repair`, then the approval that it prints.
import { expect } from 'vitest';
import { MortarError } from '../../../shared/lib/errors.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import type { MortarLab } from '../mortar.ts';

/** Repeats `mortar repair WORDS` until the finding is there and has a plan, and expects the plan to succeed. Returns the preview. */
export async function runRepair(
  mortar: MortarLab,
  words: readonly string[],
  findsWithinMs?: number,
): Promise<string> {
  const { preview, id } = await startRepair(mortar, words, findsWithinMs);
  await expectDone(mortar, id);
  return preview;
}

/** Only approves the plan. */
export function startRepair(
  mortar: MortarLab,
  words: readonly string[],
  findsWithinMs = 120_000,
): Promise<{ preview: string; id: string }> {
  // Servers report one after the other, so the fault may look different at the approval.
  return mortar.until(
    `the repair of ${words.join(' ')}`,
    async () => {
      const preview = await succeed(mortar, ['repair', ...words]);
      const [, id = '', hash = ''] = /mortar plan approve (\S+) --hash (\S+)/.exec(preview) ?? [];
      await succeed(mortar, ['plan', 'approve', id, '--hash', hash]);
      return { preview, id };
    },
    findsWithinMs,
  );
}

export async function expectDone(mortar: MortarLab, id: string): Promise<void> {
  const { code } = await runMortar(['wait', id], { url: mortar.url });
  expect(code, await succeed(mortar, ['plan', 'show', id])).toBe(0);
}

async function succeed({ url }: MortarLab, line: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await runMortar([...line], { url });
  if (code !== 0) throw new MortarError('command-failed', `mortar ${line.join(' ')}: ${stdout}${stderr}`);
  return stdout;
}
