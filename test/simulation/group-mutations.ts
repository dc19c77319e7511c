// The planted bugs about a group of coordinators. They are part of the list in mutations.ts.
import type { Mutation } from './mutation.ts';

export const groupMutations: readonly Mutation[] = [
  {
    name: 'a write that timed out counts as not written',
    file: 'coordinator/standby/replica.ts',
    find: "depose('no majority confirmed a change');",
    replace: "throw new MortarError('store-unavailable', 'no majority confirmed a change');",
    laws: ['leader'],
    foundBy: { seed: 1, focus: 'standby' },
  },
  {
    name: 'a leader that writes nothing outlasts its lease',
    file: 'coordinator/standby/replica.ts',
    find: "depose('the lease may have ended');",
    replace: 'return true;',
    laws: ['leader'],
    foundBy: { seed: 6, focus: 'standby' },
  },
  {
    name: 'a follower leaves out the journal',
    file: 'coordinator/standby/replica.ts',
    find: 'decodeEntry(bytes));',
    replace: '((write) => ({ ...write, change: { ...write.change, journal: [] } }))(decodeEntry(bytes)));',
    laws: ['equal'],
    foundBy: { seed: 1, focus: 'standby' },
  },
];
