// Leaves a server only as many usable slots as it has free ports, so that all bricks of a plan can start.
import { describePortShortage } from '../pool/free-ports.ts';
import type { SlotVerdict } from './slot-verdict.ts';

/** `verdicts` about the slots of a server with `free` ports. Free space does not decide which stay usable: it changes with every beat. */
export function limitToPorts(verdicts: SlotVerdict[], free: number): SlotVerdict[] {
  if (free >= verdicts.length) return verdicts;
  const surplus = new Set(
    verdicts
      .filter(({ fits }) => fits !== 'nothing')
      .sort(bestFirst)
      .slice(free),
  );
  return verdicts.map((verdict) =>
    surplus.has(verdict)
      ? {
          ...verdict,
          fits: 'nothing',
          reason: describePortShortage(verdict.slot.server, free),
          lacksPort: true,
        }
      : verdict,
  );
}

function bestFirst(a: SlotVerdict, b: SlotVerdict): number {
  return Number(b.fits === 'data') - Number(a.fits === 'data') || a.slot.bricks.length - b.slot.bricks.length;
}
