// Files whose move to another subvolume was interrupted. Another move can overwrite such a file with its old copy.

import { counted } from '../../../shared/lib/counted.ts';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import type { FoundFiles } from '../../../shared/model/report/brick-walk.ts';
import type { InterruptedMove } from '../../../shared/model/report/gluster.ts';
import { isTaskActive, type Volume } from '../../../shared/model/volume/volume.ts';
import {
  brickSpec,
  bricksOf,
  type ClusterBrick,
  type ClusterVolume,
  type Subvolume,
} from '../cluster/cluster.ts';
import { freshReportsOf, isMovingFiles } from '../cluster/volume-reports.ts';
import { type Hazard, type Symptom, wait } from './hazard.ts';

const advice =
  'follow "Half-moved files" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host';
const repair = wait(({ volume }) => whyHalfMoved(volume));

export const filesHalfMoved: Hazard = {
  id: 'files-half-moved',
  trigger: 'A removal or rebalance without Mortar is interrupted.',
  harm: 'A file can exist twice. The next move can restore old content.',
  response: 'Searches the bricks. Moves wait for the repair.',
  advice: 'Repair the reported files.',
  guide: { page: 'recovery.md', heading: 'Half-moved files' },
  effects: { add: [], layout: [], move: [repair], remove: [repair], commit: [], replace: [] },
  findings: ({ volume }) => [
    ...findHalfMoved(volume),
    ...bricksOf(volume).flatMap((member) => findFailedSearch(volume.volume, member)),
  ],
};

/** Why files of `volume` must be searched for or repaired before others move, in one sentence; null if they need not. */
function whyHalfMoved(volume: ClusterVolume): string | null {
  return describeHalfMoved(volume) ?? unsearchedIn(volume)[0] ?? null;
}

/** The files that an operator must repair, in one sentence; null if none are known. */
function describeHalfMoved(volume: ClusterVolume): string | null {
  const [first] = halfMovedIn(volume);
  return first === undefined
    ? null
    : `${first.sentence}, and another move can restore old content. To repair them: mortar repair files-half-moved ${shellWord(first.spec)}`;
}

function findHalfMoved(volume: ClusterVolume): Symptom[] {
  const { name } = volume.volume;
  return halfMovedIn(volume).map(({ spec, sentence: files }) => {
    const sentence = `${files}: clients of ${name} may read outdated copies`;
    return { code: 'files-half-moved', subject: spec, sentence, details: { VOLUME: name } };
  });
}

function findFailedSearch(volume: Volume, member: ClusterBrick): Symptom[] {
  const { server, brick } = member;
  const move = interruptedMoveOf(member, volume);
  if (server?.isFresh !== true || move?.problem == null) return [];
  const spec = brickSpec(brick);
  const sentence = `the brick ${spec} of ${volume.name} cannot be searched for half-moved files: ${move.problem}`;
  const details = { VOLUME: volume.name, SERVER: server.name, BRICK: spec };
  return [{ code: 'brick-not-searched', subject: spec, sentence, details }];
}

/** All bricks of a subvolume have the same files, so only the first that reports some is listed. */
function halfMovedOn(subvolume: Subvolume, volume: Volume): { spec: string; sentence: string }[] {
  const member = subvolume.bricks.find((each) => halfMovedOf(each, volume));
  const files = member && halfMovedOf(member, volume);
  if (member === undefined || files === undefined || isMoving(volume, subvolume)) return [];
  const spec = brickSpec(member.brick);
  const sentence = `the brick ${spec} has ${counted(files.count, 'half-moved file')}, such as ${files.examples.join(', ')}`;
  return [{ spec, sentence }];
}

function halfMovedIn({ volume, subvolumes }: ClusterVolume): ReturnType<typeof halfMovedOn> {
  return subvolumes.flatMap((subvolume) => halfMovedOn(subvolume, volume));
}

function unsearchedIn({ volume, subvolumes }: ClusterVolume): string[] {
  return subvolumes.flatMap(({ bricks }) =>
    bricks.flatMap((member) => {
      const move = interruptedMoveOf(member, volume);
      if (move?.halfMoved !== null) return [];
      const search = `a move was interrupted, and the search of ${brickSpec(member.brick)} for half-moved files`;
      return move.problem === null
        ? `${search} has not ended yet`
        : `${search} has failed (${move.problem}): ${advice}`;
    }),
  );
}

/** What the search after an interrupted move has found, or else the regular scan. */
function halfMovedOf(member: ClusterBrick, volume: Volume): FoundFiles | undefined {
  if (member.server?.isFresh !== true) return undefined;
  return interruptedMoveOf(member, volume)?.halfMoved ?? member.seen?.walk?.halfMoved;
}

export function interruptedMoveOf(
  { server, brick }: ClusterBrick,
  { id }: Volume,
): InterruptedMove | undefined {
  return server?.gluster?.interruptedMoves?.find(
    ({ volumeId, path }) => volumeId === id && path === brick.path,
  );
}

/** A file is moved by one of the servers that have it. */
export function isMoving(volume: Volume, { bricks }: Subvolume): boolean {
  const servers = bricks.flatMap(({ server }) => server ?? []);
  return freshReportsOf(servers, volume).some(
    ({ server, volume: { rebalance } }) =>
      (isTaskActive(rebalance.status) && !rebalance.isProcessGone) || isMovingFiles(server, volume.id),
  );
}
