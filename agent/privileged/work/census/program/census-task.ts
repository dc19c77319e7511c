// One task of a census on one brick, as the reader runs it (../README.md). The files on the brick have the format of version 0.2, so a
// census continues through an upgrade, and servers of both versions read each other's lists.
import type { CensusTask, Comparison } from '../../../../../shared/model/report/census.ts';
import { isDiskFull, tooFull } from '../../../brick/list-store.ts';
import { requireBrick } from '../../../brick/tree.ts';
import { readChanges } from './changelog.ts';
import { compareLists, type Source } from './compare-lists.ts';
import { listNames } from './list-names.ts';
import { changesList, namesList } from './lists.ts';
import { closeWorkspace, openWorkspace, publish, readStart, requireWholeChangelog } from './workspace.ts';

export interface CensusInput {
  readonly task: CensusTask;
  readonly brick: string;
  readonly volumeId: string;
  readonly key: string;
  readonly ownsChangelog: boolean;
  readonly volfile: string;
  /** The file for all paths. */
  readonly report: string;
  readonly sources: readonly Source[];
}

export function takeCensusTask(input: CensusInput): Comparison | null {
  const { task, brick } = input;
  requireBrick(brick, input.volumeId);
  try {
    if (task === 'compare') return compareLists(brick, input.sources, input);
    if (task === 'open') openWorkspace(brick, input.key, input.ownsChangelog);
    else if (task === 'close') closeWorkspace(brick);
    else if (task === 'changes') {
      requireWholeChangelog(brick);
      publish(brick, task, changesList, readChanges(brick, readStart(brick).time));
    } else publish(brick, task, namesList, listNames(brick));
    return null;
  } catch (error) {
    throw isDiskFull(error) ? tooFull() : error;
  }
}
