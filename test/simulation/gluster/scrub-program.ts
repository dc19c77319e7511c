// The tasks of a scrub on a simulated machine. Its bricks have no files, so their copies are equal.
import { readerProgram } from '../../../agent/privileged/brick/run-reader.ts';
import type { ScrubTask } from '../../../agent/privileged/work/scrub/program/workspace.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { ScrubResult } from '../../../shared/model/report/scrub.ts';
import { type Answer, plainText } from './answer.ts';

/** Null for other commands. */
export function answerToScrub(args: readonly string[]): Answer | null {
  const [task, ...input] = args.includes(readerProgram) ? args.slice(args.indexOf(readerProgram) + 1) : [];
  if (!task?.startsWith('scrub-')) return null;
  if (task === 'scrub-list') return plainText('{"entries":1,"bytes":0}');
  if (task !== 'scrub-compare') return plainText('null');
  const { brick, scope }: ScrubTask = JSON.parse(input.join(''));
  const none = { count: 0, examples: [] };
  const result: ScrubResult = {
    ...{ round: scope.round, names: 1, bytes: 0, suspects: 0, differing: 0, differences: [] },
    ...{ busy: none, healing: none, unreadable: none },
    report: `${brick}/.glusterfs/mortar-scrub/differences.txt` as AbsolutePath,
  };
  return plainText(JSON.stringify(result));
}
