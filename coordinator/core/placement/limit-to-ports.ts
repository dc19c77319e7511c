// Leaves a server only as many usable slots as it has free ports, so that all bricks of a plan can start.
import { describePortShortage } from '../pool/free-ports.ts';
import type { BrickRole, SlotVerdict } from './slot-verdict.ts';

/** `verdicts` about the slots of a server with `free` ports. Free space does not decide which stay usable: it changes with every beat. */
export function limitToPorts(verdicts: SlotVerdict[], free: number): SlotVerdict[] {
  return limitArbiters(free >= verdicts.length ? verdicts : limitSlots(verdicts, free), free);
}

/** Further arbiters on a slot get the ports that are left when each usable slot has one. At most one slot for data takes several. */
function limitArbiters(verdicts: SlotVerdict[], free: number): SlotVerdict[] {
  let spare = free - verdicts.filter(({ fits }) => fits !== 'nothing').length;
  const limit =
    (role: BrickRole) =>
    (verdict: SlotVerdict): SlotVerdict => {
      if (verdict.fits !== role || verdict.arbiterRoom === undefined) return verdict;
      const further = Math.max(0, Math.min(verdict.arbiterRoom - 1, spare));
      if (role === 'arbiter') spare -= further;
      return { ...verdict, arbiterRoom: 1 + further };
    };
  return verdicts.map(limit('arbiter')).map(limit('data'));
}

function limitSlots(verdicts: SlotVerdict[], free: number): SlotVerdict[] {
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
