// The answers to the tasks that compare files. All simulated copies are equal.
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { TaskAnswers } from './task-answer.ts';

const none = { count: 0, examples: [] };

export const comparingTasks = {
  'scrub-list': () => ({ entries: 1, bytes: 0, foreign: [] }),
  'scrub-fetch': () => {},
  'scrub-look': () => {},
  'scrub-close': () => {},
  'scrub-compare': ({ brick, scope }) => ({
    ...{ round: scope.round, names: 1, bytes: 0, suspects: 0, differing: 0, differences: [] },
    ...{ busy: none, healing: none, unreadable: none },
    report: `${brick}/.glusterfs/mortar-scrub/differences.txt` as AbsolutePath,
  }),
} satisfies TaskAnswers;
