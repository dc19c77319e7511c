// Every fault in the middle of every change, while a client keeps writing: how long until the plan has ended and the cluster
// is whole again, beside the same change that nothing disturbs. Three labs, one after the other; it takes half an hour.
import { type ChaosLab, startChaosLab } from '../lab/machinery/chaos/chaos-lab.ts';
import { type FaultName, faultNames } from '../lab/machinery/chaos/faults.ts';
import { type ChangeName, changes, rowOf, type Suffering, suffer } from '../lab/machinery/chaos/suffer.ts';
import type { Bench, BenchRow } from './bench.ts';

interface Cases {
  readonly changeNames: readonly ChangeName[];
  readonly faults: readonly FaultName[];
}

const full: Cases = { changeNames: Object.keys(changes) as ChangeName[], faults: faultNames };
const short: Cases = { changeNames: ['growth'], faults: ['coordinator'] };

export const chaos: Bench = {
  name: 'chaos',
  question: 'How long is a change, and the cluster, not whole after a fault in the middle of it?',
  isOnlyByName: true,
  async run(say, isShort) {
    const rows: BenchRow[] = [];
    const { changeNames, faults } = isShort ? short : full;
    for (const change of changeNames) {
      const lab = await startChaosLab({ name: `bench-chaos-${change}`, changes: faults.length + 1, say });
      try {
        rows.push(...(await sufferAll(lab, change, faults, say)));
      } finally {
        await lab.stop();
      }
    }
    return rows;
  },
};

async function sufferAll(
  lab: ChaosLab,
  change: ChangeName,
  faults: readonly FaultName[],
  say: (line: string) => void,
): Promise<BenchRow[]> {
  const outcomes: Suffering[] = [];
  for (const fault of [null, ...faults]) {
    const outcome = await suffer(lab, change, fault);
    say(`  ${rowOf(outcome)}`);
    outcomes.push(outcome);
  }
  const { error } = await lab.writer.stop();
  const { wrong, files, examples } = await lab.writer.verify();
  say(`  ${change}: ${files} files written, ${wrong} of them wrong, ${error ?? 'no error'}`);
  for (const example of examples) say(`    ${example}`);
  const [undisturbed, ...disturbed] = outcomes;
  return disturbed.map((outcome) => ({
    what: `${change}, ${outcome.fault}: until whole`,
    samples: { unit: 'ms', values: [outcome.wholeMs] },
    besides: {
      what: 'without a fault',
      samples: { unit: 'ms', values: [undisturbed?.wholeMs ?? Number.NaN] },
    },
    goal: {
      sentence: 'the plan ends with its reason, the writer sees no error, no checksum is wrong',
      isMet: error === null && wrong === 0 && (outcome.status === 'done' || outcome.message !== null),
    },
  }));
}
