// Waits for the heals after a power cut, which include those that Mortar starts for a crashed brick.
import type { Answer } from '../../../support/runtime/coordinator-process.ts';
import { type MortarLab, planLimitMs } from '../../mortar.ts';

/** Resolves when `volume` has `count` bricks, all up, healed and without an open crash. */
export async function untilHealed(mortar: MortarLab, volume: string, count: number): Promise<void> {
  const check = async () => {
    const bricks: Answer[] = (await mortar.get(`/v1/bricks?volume=${volume}`)).items;
    const { items } = await mortar.get(`/v1/findings?code=brick-crashed&subject=${volume}`);
    const isHealed = bricks.every(({ isUp, pendingHeals }) => isUp && pendingHeals === 0);
    if (bricks.length === count && isHealed && items.length === 0) return true;
    throw new Error(
      [...bricks.map(describeBrick), ...items.map(({ sentence }: Answer) => sentence)].join('\n'),
    );
  };
  await mortar.until(`${count} healed bricks`, check, planLimitMs);
}

const describeBrick = ({ host, path, isUp, pendingHeals }: Answer): string =>
  `${host}:${path} ${isUp ? `has ${pendingHeals} pending heals` : 'is down'}`;
