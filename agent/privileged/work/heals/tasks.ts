// The rows of this folder in the reader's table.
import { countFiles } from '../../brick/count-files.ts';
import { inspectEntries } from './inspect-entries.ts';
import { levelTimes } from './level-times.ts';

export const healTasks = {
  'inspect-heals': inspectEntries,
  'count-files': ({ brick, top }: { brick: string; top: string }) => countFiles(brick, top),
  'level-times': levelTimes,
};
