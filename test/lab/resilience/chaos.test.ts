// Causes faults in the middle of changes while a client keeps writing. Each plan must end without manual work, no acknowledged write may be
// lost, and the next change must start from a healthy cluster. `npm run bench -- chaos` runs every fault in every change.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type ChaosLab, startChaosLab } from '../machinery/chaos/chaos-lab.ts';
import type { FaultName } from '../machinery/chaos/faults.ts';
import { type ChangeName, rowOf, suffer } from '../machinery/chaos/suffer.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';

/** One fault per component, of those that end within half a minute; all faults take half an hour. */
const cases: { change: ChangeName; fault: FaultName }[] = [
  { change: 'replace', fault: 'privileged' },
  { change: 'growth', fault: 'power cut' },
  { change: 'growth', fault: 'nats-server' },
  { change: 'rebalance', fault: 'coordinator' },
];

describeLab('a cluster that is written to', () => {
  let lab: ChaosLab;

  beforeAll(async () => {
    lab = await startChaosLab({ name: 'chaos', changes: cases.length });
  });
  afterAll(async () => {
    await lab?.stop();
  });

  test.each(cases)(
    'ends its $change, or says why not, and is whole after this fault: $fault',
    async (each) => {
      const outcome = await suffer(lab, each.change, each.fault);
      process.stderr.write(`${rowOf(outcome)}\n`);
      if (outcome.status !== 'done')
        expect(outcome).toMatchObject({ status: 'failed', message: expect.any(String) });
    },
  );

  test('has lost nothing of what was written meanwhile, and always had room for it', async () => {
    const { written, error } = await lab.writer.stop();
    const verified = await lab.writer.verify();
    await expectIntact(() => expect(verified).toMatchObject({ wrong: 0, examples: [] }));
    expect(error).toBeNull();
    expect(written).toBeGreaterThan(0);
  });
});
