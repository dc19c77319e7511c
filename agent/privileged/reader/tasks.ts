// What the reader can be asked to do. A task takes one value and returns one, both as JSON. It may be killed at any line and run again.

import { takeCensusTask } from '../census/program/census-task.ts';
import { compareLists } from '../scrub/program/compare-lists.ts';
import { listBrick } from '../scrub/program/list-brick.ts';
import { fetchSuspects, lookAgain } from '../scrub/program/look-again.ts';
import { closeWorkspace } from '../scrub/program/workspace.ts';
import { countUsage } from '../walk/count-usage.ts';
import { listChanges } from './list-changes.ts';

export const tasks = {
  census: takeCensusTask,
  'list-changes': listChanges,
  'scrub-close': closeWorkspace,
  'scrub-compare': compareLists,
  'scrub-fetch': fetchSuspects,
  'scrub-list': listBrick,
  'scrub-look': lookAgain,
  usage: countUsage,
} satisfies Record<string, (input: never) => unknown>;

export type TaskName = keyof typeof tasks;
export type InputOf<Name extends TaskName> = Parameters<(typeof tasks)[Name]>[0];
export type ResultOf<Name extends TaskName> = Awaited<ReturnType<(typeof tasks)[Name]>>;
