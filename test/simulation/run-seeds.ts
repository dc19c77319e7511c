// Runs many seeds in worker processes. The seeds are independent, so the order of the results has no meaning.
import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Seed } from './seed-lists.ts';
import type { Run } from './simulation.ts';
import type { WorkerAnswer } from './worker.ts';

export interface SeedsToRun {
  readonly seeds: readonly Seed[];
  readonly workers: number;
  /** The bug to plant; null runs Mortar unchanged. */
  readonly mutation: string | null;
  /** Called with each run; returns whether to continue. */
  readonly onRun: (run: Run) => boolean;
}

/** Few enough that the workers end at about the same time. */
const atOnce = 4;

/** Resolves when all have run, or when `onRun` returns false. Rejects if a worker dies. */
export async function runSeeds(options: SeedsToRun): Promise<void> {
  const { mutation, onRun } = options;
  const left = [...options.seeds];
  let isEnough = false;

  const take = (): Seed[] => left.splice(0, isEnough ? 0 : atOnce);

  const work = () =>
    new Promise<void>((resolve, reject) => {
      const child = fork(
        fileURLToPath(new URL('./worker.ts', import.meta.url)),
        mutation === null ? [] : [mutation],
      );
      child.on('error', reject);
      child.on('exit', (code, signal) =>
        isEnough || code === 0 ? resolve() : reject(new Error(`a worker ended with ${signal ?? code}`)),
      );
      child.on('message', (answer: WorkerAnswer) => {
        if (answer.kind === 'run') {
          if (!isEnough && !onRun(answer.run)) isEnough = true;
          if (isEnough) child.kill();
          return;
        }
        const seeds = take();
        if (seeds.length > 0) child.send(seeds);
        else child.disconnect();
      });
    });
  await Promise.all(Array.from({ length: options.workers }, work));
}
