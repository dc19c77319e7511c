// Five minutes of the endurance test. `npm run endure` runs longer ones.
import { expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { endure } from '../machinery/endurance/endure.ts';

describeLab('a cluster under random faults', () => {
  test('keeps every promise for five minutes, and recovers', { timeout: 1_800_000 }, async () => {
    const lines: string[] = [];
    const result = await endure({ seed: 20, minutes: 5, say: (line) => lines.push(line) });
    const timeline = lines.join('\n');
    await expectIntact(() => expect(result.wrongFiles, timeline).toBe(0));
    expect(result.failure, timeline).toBeNull();
    expect(result.faults).toBeGreaterThan(1);
    expect(result.refusedMounts).toBeGreaterThan(5);
    expect(result.changes).toBeGreaterThan(500);
  });
});
