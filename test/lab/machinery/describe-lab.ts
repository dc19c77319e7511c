// A `describe` for tests that boot servers. On machines that cannot run a lab they are skipped and counted as skipped. With
// MORTAR_REQUIRE_LAB=1, which is for machines that must run them, a failing test names the missing requirement instead.
import { describe, test } from 'vitest';
import { missingForLab } from './host/requirements.ts';

/** Declares a suite like vitest's `describe`; if it is skipped, its title contains the reason. */
export function describeLab(name: string, body: () => void): void {
  const missing = missingForLab();
  const fate = fateOfLabTests(missing, process.env);
  if (fate === 'run') describe(name, body);
  if (fate === 'skip') describe.skip(`${name} (${missing})`, body);
  if (fate === 'fail') {
    describe(name, () => {
      test('a lab can run here', () => {
        throw new Error(`${missing}`);
      });
    });
  }
}

/** Decides what to do with tests that need a lab, from the missing requirement and the environment. */
export function fateOfLabTests(
  missing: string | null,
  environment: Record<string, string | undefined>,
): 'run' | 'skip' | 'fail' {
  if (missing === null) return 'run';
  return environment.MORTAR_REQUIRE_LAB === '1' ? 'fail' : 'skip';
}
