// Orders without a plan need no approval, so they have limits instead: only harmless kinds of steps, in the modes that allow them, during
// a freeze only to stop moves, and each only after its entry in the journal is saved.
import type { JournalEntry } from '../../../coordinator/store/store.ts';
import type { StepKind } from '../../../shared/model/plan/step.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { LawMaker } from './law.ts';

const modesOf: { readonly [K in StepKind]?: readonly Policy['mode'][] } = {
  'reclaim-space': ['plan', 'auto'],
  'resume-heals': ['plan', 'auto'],
  'create-snapshot': ['plan', 'auto'],
  'delete-snapshot': ['plan', 'auto'],
  'stop-moves': ['off', 'plan', 'auto'],
  'scrub-brick': ['off', 'plan', 'auto'],
  'trim-thin-pool': ['plan', 'auto'],
  'extend-thin-pool': ['auto'],
};

export const limitsChores: LawMaker = ({ stored }) => {
  const journal: JournalEntry[] = [];
  return {
    number: 'chores',
    name: 'an order without a plan is harmless, allowed and in the journal',
    judge(happening) {
      if (happening.kind === 'saved') journal.push(...happening.change.journal);
      if (happening.kind !== 'chore') return null;
      const { id, step, server, issuedAt } = happening.order;
      const { intent, policies } = stored();
      if (intent.isFrozen && step.kind !== 'stop-moves')
        return `${id} was ordered while everything is frozen`;
      const { mode } = ('volume' in step ? policies.get(step.volume) : undefined) ?? intent.defaults;
      if (!modesOf[step.kind]?.includes(mode))
        return `${id} is a ${step.kind} without a plan, in mode ${mode}`;
      const isSaved = journal.some((entry) => entry.at === issuedAt && entry.server === server);
      return isSaved ? null : `${id} is not in the journal`;
    },
  };
};
