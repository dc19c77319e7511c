// Files that were deleted or replaced while a client has them open. They take space that `du` does not show. When the bricks of their volume
// change, the client cannot open them again, unless the agents keep them (agent/privileged/work/hold).

import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { type DeletedFiles, mostDeletedFiles } from '../../../shared/model/report/brick.ts';
import { dataBricksPerSubvolume } from '../../../shared/model/volume/volume.ts';
import { bricksOf, type ClusterVolume, type Subvolume } from '../cluster/cluster.ts';
import { type Hazard, warn } from './hazard.ts';

/** An add-brick also waits unless this risk was approved (execution/protect-clients.ts). */
const ofReplaced = warn('deleted-open-files', ({ volume }) => whyReplacedFilesLost(volume));
const ofAll = warn('deleted-open-files', ({ volume }) => whyOpenFilesLost(volume));

export const deletedOpenFiles: Hazard = {
  id: 'deleted-open-files',
  trigger: 'Bricks change while a deleted or replaced file is open.',
  harm: 'Its program loses the file.',
  response: 'Keeps such files usable, except in a shrink. If it cannot keep one, waits for it or names it.',
  advice: 'Close the files that a plan names.',
  guide: { page: 'risks.md', heading: 'Clients during an expansion' },
  effects: { add: [ofReplaced], layout: [], move: [], remove: [ofAll], commit: [], replace: [ofReplaced] },
  findings({ volume }) {
    const { name } = volume.volume;
    const files = describeDeletedFiles(volume);
    return files === null
      ? []
      : [{ code: 'deleted-open-files', subject: name, sentence: `${name} has ${files}` }];
  },
};

/** `2 deleted files (1.5 GiB) that clients still have open`; null if none is reported. */
export function describeDeletedFiles(volume: ClusterVolume): string | null {
  const parts = volume.subvolumes.flatMap((subvolume) => deletedIn(subvolume, volume) ?? []);
  if (parts.length === 0) return null;
  const sum = (key: keyof DeletedFiles): number => parts.reduce((total, part) => total + part[key], 0);
  const atLeast = parts.some(({ count }) => count >= mostDeletedFiles) ? 'at least ' : '';
  return `${atLeast}${counted(sum('count'), 'deleted file')} (${formatBytes(sum('bytes'))}) that clients still have open`;
}

/** Why any change of the bricks would destroy open files of `volume`, in one sentence; null if it would not. */
export function whyReplacedFilesLost(volume: ClusterVolume): string | null {
  const names = new Set(bricksOf(volume).flatMap(({ seen }) => seen?.replacedFiles ?? []));
  return names.size === 0
    ? null
    : `a change of the bricks of ${volume.volume.name} can destroy the replaced files that programs still write to: ${[...names].slice(0, 5).join(', ')}`;
}

function whyOpenFilesLost(volume: ClusterVolume): string | null {
  const { name } = volume.volume;
  const files = describeDeletedFiles(volume);
  if (files !== null) return `${name} has ${files}, and a removal destroys such files`;
  const isUnread = volume.subvolumes.some(({ bricks }) =>
    bricks.every(({ seen }) => seen?.deletedFiles === null),
  );
  return isUnread
    ? `${name} could not be searched for deleted files that are still open, which a removal destroys`
    : whyReplacedFilesLost(volume);
}

function deletedIn({ bricks }: Subvolume, { volume }: ClusterVolume): DeletedFiles | null {
  // A brick that is down keeps its old entries until it starts.
  const reported = bricks.flatMap(({ seen, isUp }) => (isUp === true ? (seen?.deletedFiles ?? []) : []));
  if (reported.length === 0) return null;
  const most = (key: keyof DeletedFiles): number => Math.max(...reported.map((files) => files[key]));
  return { count: most('count'), bytes: most('bytes') * dataBricksPerSubvolume(volume) };
}
