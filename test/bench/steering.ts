// Compares the steering of new files with a fix-layout alone. It must do no worse on a version before core/growth/steering.ts lists that one.
import type { Shape } from '../lab/machinery/cluster/volume.ts';
import { type Distribution, distributions } from '../lab/machinery/host/lab-record.ts';
import { createLab } from '../lab/machinery/lab.ts';
import { type Bench, type BenchRow, medianOf, withoutGoals } from './bench.ts';
import { type Expanded, expandThrice } from './steering/expand-thrice.ts';

const testedShapes: readonly Shape[] = ['distribute', 'replica 3', 'arbiter', 'disperse 2+1'];

export const steering: Bench = {
  name: 'steering',
  question: 'Do steered files fare better than with a fix-layout alone?',
  isOnlyByName: true,
  async run(say, isShort) {
    // The damage is too rare for a single case to be compared with the baseline.
    if (isShort) return withoutGoals((await compare('trixie', 'distribute', say)).slice(-1));
    const rows: BenchRow[] = [];
    for (const shape of testedShapes)
      for (const distribution of distributions) rows.push(...(await compare(distribution, shape, say)));
    return rows;
  },
};

async function compare(
  distribution: Distribution,
  shape: Shape,
  say: (line: string) => void,
): Promise<BenchRow[]> {
  const host = new URL('steering/racers.py', import.meta.url).pathname;
  const lab = createLab({
    ...{ name: 'bench-steering', distribution, servers: 1, disks: 8, diskSizeBytes: 320 * 1024 ** 2 },
    binds: [{ host, server: '/opt/racers.py', readOnly: true }],
  });
  await lab.start();
  try {
    await lab.startGluster();
    const server = lab.server(1);
    for (let disk = 0; disk < 8; disk += 1)
      await server.formatDisk(disk + 1, `/bricks/${disk < 4 ? 'steered' : 'fixed'}${disk % 4}`);
    const [steered, fixed] = await Promise.all([
      expandThrice(server, shape, 'steered'),
      expandThrice(server, shape, 'fixed'),
    ]);
    const group = `${shape} on ${distribution}`;
    say(`  ${group}\n    steered: ${describe(steered)}\n    fix-layout: ${describe(fixed)}`);
    return rowsOf(group, steered, fixed);
  } finally {
    await lab.stop();
  }
}

function describe({ races, errors, damage, freePercents }: Expanded): string {
  const problems = [...Map.groupBy([...errors.map((text) => `call: ${text}`), ...damage], String)];
  const free = `${freePercents.map(Math.round).join('/')}% free`;
  return [`${races} races`, free, ...problems.map(([text, all]) => `${all.length} × ${text}`)].join(', ');
}

function rowsOf(group: string, steered: Expanded, fixed: Expanded): BenchRow[] {
  const row = (
    what: string,
    unit: string,
    valuesOf: (one: Expanded) => readonly number[],
    isHigherBetter = false,
  ): BenchRow => {
    const [samples, other] = [
      { unit, values: valuesOf(steered) },
      { unit, values: valuesOf(fixed) },
    ];
    const gain = (medianOf(samples) - medianOf(other)) * (isHigherBetter ? 1 : -1);
    const goal = { sentence: 'no worse', isMet: gain >= 0 };
    return { group, what, samples, isHigherBetter, besides: { what: 'fix-layout', samples: other }, goal };
  };
  return [
    row('damaged files and failed calls', 'in 1,000 races', ({ damage, errors, races }) => [
      (1_000 * (damage.length + errors.length)) / races,
    ]),
    row('room in old subvolumes', '%', ({ freePercents }) => freePercents, true),
  ];
}
