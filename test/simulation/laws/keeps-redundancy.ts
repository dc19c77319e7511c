// Law 10: Mortar never reduces redundancy. Its commands only remove bricks from a volume if an order replaces or removes them. In the end,
// every acknowledged file must be readable, whatever happened.

import { brickSpec } from '../../../coordinator/core/cluster/cluster.ts';
import type { Order } from '../../../shared/model/plan/order.ts';
import { lastingVolumes } from '../scenario.ts';
import type { LawMaker } from './law.ts';

export const keepsRedundancy: LawMaker = ({ truth, scenario }) => {
  const before = new Map<string, readonly string[]>();
  /** Bricks that an order removed. If the order was reported as failed, the store may still show its effect later. */
  const wanted = new Set<string>();
  return {
    number: '10',
    name: 'redundancy never drops by our doing',
    judge(happening) {
      if (happening.kind !== 'command' && happening.kind !== 'command-ended') return null;
      const goners = bricksThatGo(happening.order);
      for (const brick of goners) wanted.add(brick);
      const isOver = happening.kind === 'command-ended' && goners.length > 0;
      return findLostBrick() ?? (isOver ? findLostFile() : null);
    },
    judgeEnd: findLostFile,
  };

  function findLostBrick(): string | null {
    for (const { name: server } of scenario.servers) {
      for (const volume of truth.volumesOf(server)) {
        const key = `${server} ${volume.id}`;
        const bricks = volume.bricks.map(brickSpec);
        const lost = before.get(key)?.find((brick) => !bricks.includes(brick) && !wanted.has(brick));
        before.set(key, bricks);
        if (lost !== undefined) return `${volume.name} has lost ${lost} on ${server}`;
      }
    }
    return null;
  }

  function findLostFile(): string | null {
    for (const { name } of lastingVolumes(scenario)) {
      const lost = truth.filesOf(name).find(({ copies, needed }) => copies < needed);
      if (lost !== undefined) {
        return `the file ${lost.file} of ${name} has ${lost.copies} copies, and ${lost.needed} are needed`;
      }
    }
    return null;
  }
};

/** Returns the bricks that the command of an order removes. */
function bricksThatGo(order: Order | null): string[] {
  if (order?.step.kind === 'replace-brick') return [brickSpec(order.step.old)];
  return order?.step.kind === 'remove-brick-commit' ? order.step.bricks.map(brickSpec) : [];
}
