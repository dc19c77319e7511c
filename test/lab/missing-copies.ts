// The repair of the guide for copies that a power cut has lost. The self-heal daemon alone never restores them.
import type { Answer } from '../support/coordinator-process.ts';
import { type MortarLab, planLimitMs } from './mortar.ts';
import { codeUnder } from './read-guide.ts';

/** Longer than a heal of a few files takes on a busy machine. */
const usualHealMs = 30_000;

/** The script for the replicated volume `films`, to run on the server of an intact brick. */
export const lookUpFilesOf = (brickPath: string): string =>
  codeUnder('missing-copies.md', 'Replicated volumes').replace(/^brick=.*/, `brick=${brickPath}`);

/** Resolves when `films` has `count` bricks, all up and healed. Follows the guide if a heal does not end. */
export async function healFilms(mortar: MortarLab, count: number): Promise<void> {
  const wholeVolume = async (): Promise<Answer[] | null> => {
    const { items } = await mortar.get('/v1/bricks?volume=films');
    return items.length === count && items.every((brick: Answer) => brick.isUp) ? items : null;
  };
  let repairAt = performance.now() + usualHealMs;
  const isHealed = async () => {
    const waiting = (await wholeVolume())?.filter((brick) => brick.pendingHeals !== 0);
    if (waiting === undefined) throw new Error('a brick is missing or down');
    if (waiting.length === 0) return true;
    if (performance.now() > repairAt) {
      for (const { host, path } of waiting)
        await mortar.lab.servers.find(({ name }) => name === host)?.run(['sh', '-c', lookUpFilesOf(path)]);
      repairAt = performance.now() + usualHealMs;
    }
    throw new Error(`heals are pending on ${waiting.map(({ host, path }) => `${host}:${path}`).join(', ')}`);
  };
  await mortar.until(`${count} healed bricks`, isHealed, planLimitMs);
}
