// Creates the worst conditions for an order in flight. Either its server is too busy for it while an operator changes the volume, or the
// clock that dated it is corrected and its outcome is lost.
import { hourMs } from '../../shared/lib/time.ts';
import type { Order } from '../../shared/model/plan/order.ts';
import type { FaultEdges } from './fault.ts';
import type { FaultKind } from './fault-kinds.ts';
import { coordinatorMachine } from './simulated-cluster.ts';

/** Called for each saved order; uses `strike` to cause faults of the given `kinds`. */
export function createMeddling(
  { cluster, scheduler, history, random }: FaultEdges,
  kinds: readonly FaultKind[],
  strike: (kind: FaultKind, aim?: string) => void,
): (order: Order) => void {
  const clock = cluster.machines.get(coordinatorMachine);

  function setRight(): void {
    if (clock === undefined || clock.offsetMs === 0) return;
    clock.offsetMs = 0;
    history.tell({ kind: 'note', text: `the clock of ${clock.name} is set right` });
  }

  return ({ server, step }) => {
    const privileged = cluster.privileged.get(server)?.current();
    if (kinds.includes('add-by-hand') && step.kind === 'add-brick' && random.chance(0.5)) {
      privileged?.freeze(random.between(3_000, 15_000));
      strike('add-by-hand');
    }
    if (!kinds.includes('set-clock')) return;
    if ((clock?.offsetMs ?? 0) < hourMs) {
      if (random.chance(0.4))
        scheduler.after(random.between(0, 3_000), () => strike('set-clock', coordinatorMachine));
      return;
    }
    privileged?.killAt({ left: 1, when: 'after', word: 'appending' });
    scheduler.after(random.between(100, 2_000), setRight);
  };
}
