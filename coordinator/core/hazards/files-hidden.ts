// Each command that moves files marks the new layout of a directory as complete. With cluster.lookup-optimize, which is on by default, clients
// then search for a file only where the layout says. They miss those that were written during the move, or not moved. A fix-layout is enough
// for clients that mount a directory (clients/directory-mounts.ts), and for an older file that is renamed into a newer directory: the rename
// relies on a link file, which a file that is known from a listing may lack.

import { memoize } from '../../../shared/lib/memoize.ts';
import { isOptionOn, lookupOption, type Volume } from '../../../shared/model/volume/volume.ts';
import { hasDirectoryMounts } from '../clients/directory-mounts.ts';
import { asDeclared } from '../cluster/declared-options.ts';
import { membersAmong, type ReportingMember } from '../cluster/members.ts';
import { type Hazard, refuse, type Situation, type Symptom, setFirst, setsOption, warn } from './hazard.ts';

const off = { option: lookupOption, value: 'off' };

const onMove = [
  refuse(whyMovedFilesHidden),
  setFirst(
    {
      ...off,
      note: `${lookupOption} is turned off first and stays off: while it is on, clients do not find some of the files that have moved`,
    },
    isOn,
  ),
];

const onLayout = [
  refuse(whyOlderFilesHidden),
  setFirst(
    {
      ...off,
      note: `${lookupOption} is turned off and stays off: clients could otherwise miss older files`,
    },
    (situation) => isOn(situation) && !isDeclaredOn(situation),
  ),
  warn('older-files-hidden', warnOfOlderFiles),
];

export const filesHidden: Hazard = {
  id: 'files-hidden',
  appliesTo: (situation) => isOn(situation) || isDeclaredOn(situation),
  trigger: 'Files move or the layout changes while cluster.lookup-optimize is on.',
  harm: 'Clients can miss some intact files.',
  response: 'Turns the option off first. If it is declared as on, moves no files.',
  advice: 'Leave it off.',
  effects: { add: [], layout: onLayout, move: onMove, remove: onMove, commit: [], replace: [] },
  findings: findHiddenFiles,
};

export function areFilesHidden(volume: Volume): boolean {
  return isOptionOn(volume, lookupOption, true);
}

function isOn({ volume }: Situation): boolean {
  return areFilesHidden(volume.volume);
}

/** It would then be turned on again. */
function isDeclaredOn({ state, volume: { volume } }: Situation): boolean {
  return isOptionOn(asDeclared(state.declaration?.cluster ?? null, volume.name), lookupOption, false);
}

/** False without steps, because a plan that is still to be written can turn it off. */
function staysOn({ volume, steps }: Situation): boolean {
  return areFilesHidden(volume.volume) && steps?.some((step) => setsOption(step, off)) === false;
}

function isMountedInPart({ cluster, volume }: Situation): boolean {
  return hasDirectoryMounts(cluster, volume.volume);
}

function whyMovedFilesHidden(situation: Situation): string | null {
  const { name } = situation.volume.volume;
  const harm = 'clients would not find some of the moved files';
  if (isDeclaredOn(situation))
    return `${lookupOption} of ${name} is declared as on, so ${harm}; declare it as off first`;
  return staysOn(situation)
    ? `${lookupOption} of ${name} is on, so ${harm}. To turn it off for good: gluster volume set ${name} ${lookupOption} off`
    : null;
}

/** If the option is declared, the plan only warns. */
function whyOlderFilesHidden(situation: Situation): string | null {
  return staysOn(situation) && isMountedInPart(situation) && !isDeclaredOn(situation)
    ? `clients mount a directory of ${situation.volume.volume.name}, so ${lookupOption} must be turned off first`
    : null;
}

function warnOfOlderFiles(situation: Situation): string | null {
  if (!staysOn(situation)) return null;
  return `${lookupOption} stays on, so clients that mount a directory ${isMountedInPart(situation) ? 'will' : 'would'} miss older files, and all clients can miss renamed ones`;
}

function findHiddenFiles({ cluster, volume: { volume, subvolumes } }: Situation): Symptom[] {
  if (subvolumes.length < 2 || !areFilesHidden(volume)) return [];
  if (withMovedFiles(membersAmong(cluster.servers)).has(volume.id)) {
    const sentence = `files of ${volume.name} were moved, and ${lookupOption} is on: clients may not find some of them`;
    return [{ code: 'files-hidden', subject: volume.name, sentence }];
  }
  // A replacement of a brick erases the task.
  const isChanged =
    volume.rebalance.taskId !== null ||
    subvolumes.some(({ bricks }) => bricks.some(({ seen }) => seen?.hasCommitHash));
  if (!isChanged || !hasDirectoryMounts(cluster, volume)) return [];
  const sentence = `the layout of ${volume.name} has changed, and ${lookupOption} is on: clients that mount one of its directories may not find older files`;
  return [{ code: 'files-hidden', subject: volume.name, sentence, details: { as: 'in-directory' } }];
}

/** The volumes whose last rebalance or removal has moved files. */
const withMovedFiles = memoize(
  (members: readonly ReportingMember[]) =>
    new Set(
      members.flatMap(({ gluster }) =>
        gluster.volumes.flatMap(({ id, rebalance }) => (hasMovedFiles(rebalance) ? [id] : [])),
      ),
    ),
);

/** The replacement of a brick erases the number of moved files, but they stay hidden. */
function hasMovedFiles({ files, isReset = false }: Volume['rebalance']): boolean {
  return files === undefined ? isReset : files > 0;
}
