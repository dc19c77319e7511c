// A worker process that runs seeds: each message has a list of seeds, each response is one run. If started with the name of a mutation, it
// plants that bug in Mortar first.

import { loadSimulation } from './plant-mutation.ts';
import type { Seed } from './seed-lists.ts';
import type { Run } from './simulation.ts';

const { runSimulation } = await loadSimulation(process.argv[2]);

const answer = (message: WorkerAnswer) => process.send?.(message);

process.on('message', async (seeds: Seed[]) => {
  for (const { seed, focus } of seeds) answer({ kind: 'run', run: await runSimulation(seed, { focus }) });
  answer({ kind: 'ready' });
});
answer({ kind: 'ready' });

export type WorkerAnswer = { kind: 'ready' } | { kind: 'run'; run: Run };
