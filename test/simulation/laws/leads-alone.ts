// In a group, only the coordinator that was elected last writes and instructs servers, and only while its database has the whole log. A
// leader whose lease was ended early cannot know that, and is excused for the rest of the lease.
import { leaseMs } from '../../../coordinator/standby/change-log.ts';
import type { LawMaker } from './law.ts';

export const leadsAlone: LawMaker = ({ now }) => {
  const excusedUntil = new Map<string, number>();
  return {
    number: 'leader',
    name: 'only the leader acts, and it knows every change',
    judge(happening) {
      if (happening.kind === 'revoked') excusedUntil.set(happening.process, now() + leaseMs);
      if (happening.kind !== 'overreach') return null;
      const { process, what, isElected, lag } = happening;
      if (isElected) return `${process} ${what} although it lacks ${lag} entries of the log`;
      return now() < (excusedUntil.get(process) ?? 0) ? null : `${process} ${what} although it does not lead`;
    },
  };
};
