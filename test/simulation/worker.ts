// A worker process that runs seeds: each message is a list of seeds, each response is one run. If started with the name of a mutation, it
// plants that bug in Mortar first.
import { loadSimulation } from './plant-mutation.ts';
import type { Run } from './simulation.ts';

const { runSimulation } = await loadSimulation(process.argv[2]);

const answer = (message: WorkerAnswer) => process.send?.(message);

process.on('message', async (seeds: number[]) => {
  for (const seed of seeds) answer({ kind: 'run', run: await runSimulation(seed) });
  answer({ kind: 'ready' });
});
answer({ kind: 'ready' });

export type WorkerAnswer = { kind: 'ready' } | { kind: 'run'; run: Run };
