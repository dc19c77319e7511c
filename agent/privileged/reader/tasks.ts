// What the reader can be asked to do. A task takes one value and returns one, both as JSON. It may be killed at any line and run again.

import { describeEntries } from '../brick/describe-entries.ts';
import { findFormerBricks } from '../observers/find-former-bricks.ts';
import { compareAcls } from '../work/acls/compare-acls.ts';
import type { Repair } from '../work/copies/run-repair.ts';
import type { MendInput } from '../work/crash/program/mend-brick.ts';
import { findMarked } from '../work/half-moved/marked-files.ts';
import { healTasks } from '../work/heals/tasks.ts';
import { holdTasks } from '../work/hold/program/tasks.ts';
import { listLocks } from '../work/locks/list-locks.ts';
import { moveTasks } from '../work/moves/program/tasks.ts';
import { tryVolume } from '../work/proof/try-volume.ts';
import { compareFiles } from '../work/replication/compare-files.ts';
import { savedTasks } from '../work/saved/tasks.ts';
import { scanTasks } from '../work/scan/tasks.ts';
import { compareLists } from '../work/scrub/program/compare-lists.ts';
import { listBrick } from '../work/scrub/program/list-brick.ts';
import { fetchSuspects, lookAgain } from '../work/scrub/program/look-again.ts';
import { closeWorkspace } from '../work/scrub/program/workspace.ts';
import { shareTasks } from '../work/shares/share-tasks.ts';
import { leavingTasks } from '../work/volumes/leaving-brick.ts';
import { wasteTasks } from '../work/waste/tasks.ts';

export const tasks = {
  describe: describeEntries,
  repair: async (input: Repair) => (await import('../work/copies/run-repair.ts')).runRepair(input),
  'half-moved': findMarked,
  'find-former-bricks': findFormerBricks,
  'list-locks': listLocks,
  'mend-brick': async (input: MendInput) =>
    (await import('../work/crash/program/mend-brick.ts')).mendBrick(input),
  'scrub-close': closeWorkspace,
  'scrub-compare': compareLists,
  'scrub-fetch': fetchSuspects,
  'scrub-list': listBrick,
  'scrub-look': lookAgain,
  ...scanTasks,
  'compare-acls': compareAcls,
  'compare-files': compareFiles,
  'try-volume': tryVolume,
  ...holdTasks,
  ...moveTasks,
  ...savedTasks,
  ...shareTasks,
  ...healTasks,
  ...leavingTasks,
  ...wasteTasks,
} satisfies Record<string, (input: never) => unknown>;

type Table = typeof tasks;

// This gives `runTask` the types of all tasks, without an import from above.
declare module '../brick/run-task.ts' {
  interface Tasks extends Table {}
}
