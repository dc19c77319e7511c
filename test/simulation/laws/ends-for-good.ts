// Law 12: an ended plan starts nothing on any server, however late an order arrives. Judged by the actions of the servers, not by the
// coordinator's saved state.
import type { Order } from '../../../shared/model/plan/order.ts';
import type { LawMaker } from './law.ts';

export const endsForGood: LawMaker = ({ plans }) => {
  /** Orders issued before the database was lost. The plan may have ended in the backup, and no coordinator knows these orders. */
  const orphans = new Set<string>();
  const given = new Set<string>();
  return {
    number: '12',
    name: 'a plan that has ended begins nothing any more',
    judge(happening) {
      if (happening.kind === 'saved') for (const { id } of happening.change.orders) given.add(id);
      if (happening.kind === 'restored') for (const id of given) orphans.add(id);
      if (happening.kind !== 'begun' && happening.kind !== 'command' && happening.kind !== 'directory')
        return null;
      const { server, order } = happening;
      return order === null || orphans.has(order.id) ? null : judgeDeed(server, order);
    },
  };

  function judgeDeed(server: string, { id, plan }: Order): string | null {
    const record = plans.get(plan);
    if (record === undefined || record.endedAt === null) return null;
    return `${server} acts for ${id}, and its plan is ${record.status}`;
  }
};
