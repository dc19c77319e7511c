// The answers to the tasks that search or empty a brick.
import type { TaskAnswers } from './task-answer.ts';

export const brickTasks: TaskAnswers = {
  'half-moved': () => [],
  'list-changes': () => ({ changes: [], next: null }),
};
