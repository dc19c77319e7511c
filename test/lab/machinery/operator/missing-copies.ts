// The repair of the guide for copies that a power cut has lost. The self-heal daemon alone never restores them.
import { present } from '../../../../shared/lib/assert.ts';
import type { Answer } from '../../../support/runtime/coordinator-process.ts';
import { type MortarLab, planLimitMs } from '../../mortar.ts';
import { codeUnder } from './read-guide.ts';

/** Longer than a heal of a few files takes on a busy machine. */
const usualHealMs = 30_000;

/** The script for the replicated volume `films`, to run on the server of an intact brick. */
export const lookupScript = (brickPath: string): string =>
  codeUnder('recovery.md', 'If clients only create files').replace(/^brick=.*/, `brick=${brickPath}`);

/** Resolves when `films` has `count` bricks, all up and healed. Follows the guide if a heal does not end. */
export async function healFilms(mortar: MortarLab, count: number): Promise<void> {
  let waitingSince = performance.now();
  const checkOrRepair = async () => {
    const bricks: Answer[] = (await mortar.get('/v1/bricks?volume=films')).items;
    if (bricks.length !== count || !bricks.every(({ isUp }) => isUp)) waitingSince = performance.now();
    else if (bricks.every(({ pendingHeals }) => pendingHeals === 0)) return true;
    else if (performance.now() - waitingSince > usualHealMs) {
      for (const brick of bricks) if (brick.pendingHeals > 0) await lookUpFiles(mortar, brick);
      waitingSince = performance.now();
    }
    throw new Error(bricks.map(describeBrick).join('\n'));
  };
  await mortar.until(`${count} healed bricks`, checkOrRepair, planLimitMs);
}

async function lookUpFiles({ lab }: MortarLab, brick: Answer): Promise<void> {
  process.stderr.write(`${describeBrick(brick)}: looking up its files\n`);
  const server = lab.servers.find(({ name }) => name === brick.host);
  await present(server, brick.host).sh(lookupScript(brick.path));
}

const describeBrick = ({ host, path, isUp, pendingHeals }: Answer): string =>
  `${host}:${path} ${isUp ? `has ${pendingHeals} pending heals` : 'is down'}`;
