// The repairs of tampered, corrupt and half-moved files. A plan names its files, so it never deletes one that was found after the preview.

import { present } from '../../../../shared/lib/assert.ts';
import { pathBytes, pathText } from '../../../../shared/lib/path-text.ts';
import { healAfter, type RepairFiles } from '../../../../shared/model/plan/repair-files.ts';
import { type DamagedFile, mostDamagedFiles } from '../../../../shared/model/report/damaged-files.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import { brickBySpec } from '../../cluster/brick-by-spec.ts';
import { brickSpec, bricksOf, type ClusterBrick, type ClusterVolume } from '../../cluster/cluster.ts';
import { listBricks, listed } from '../../cluster/wording.ts';
import { closedFileGates } from '../../gates/file-repair-gates.ts';
import { interruptedMoveOf } from '../../hazards/files-half-moved.ts';
import type { PlanFor } from '../../plans/goal-rule.ts';
import type { Draft, NoDraft, Repair } from './repair.ts';
import { draftForVolume, proofInVolume, type VolumeRepairContext } from './volume-parts.ts';

/** What a brick reports; null if that is unknown. */
type ListFiles = (
  member: ClusterBrick,
  volume: Volume,
) => { files: readonly DamagedFile[]; hasMore: boolean } | null;

interface Case extends Pick<VolumeRepairContext, 'cluster' | 'volume'> {
  readonly member: ClusterBrick;
  /** The other bricks of its subvolume that have data. */
  readonly others: readonly ClusterBrick[];
  readonly files: readonly DamagedFile[];
  stepOn(member: ClusterBrick, stage: RepairFiles['stage']): RepairFiles;
}

type WriteSteps = (found: Case) => Draft | NoDraft;

const guide = 'see /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host';

const listTampered: ListFiles = ({ seen }) => {
  if (seen?.walk == null) return null;
  const { damaged = [], tampered, hasMore } = seen.walk;
  const files = damaged.filter(({ sign }) => sign !== 'half-moved');
  return { files, hasMore: hasMore || tampered.reduce((sum, { count }) => sum + count, 0) > files.length };
};

const listCorrupt: ListFiles = ({ seen }) =>
  seen?.hasVolumeId
    ? { files: seen.corruptFiles ?? [], hasMore: seen.corruptFiles?.length === mostDamagedFiles }
    : null;

const listHalfMoved: ListFiles = (member, volume) => {
  if (member.seen === null) return null;
  const move = interruptedMoveOf(member, volume);
  const { damaged = [], halfMoved } = (move?.halfMoved ? move : member.seen.walk) ?? {};
  const files = damaged.filter(({ sign }) => sign === 'half-moved');
  return { files, hasMore: (halfMoved?.count ?? 0) > files.length };
};

export const healTampered: Repair = fileRepair(
  'Restore the files from the other bricks',
  listTampered,
  replaceCopies,
);
export const healCorrupt: Repair = fileRepair('Heal the corrupt files', listCorrupt, replaceCopies);
export const settleHalfMoved: Repair = fileRepair('Keep one copy of each file', listHalfMoved, endMoves);

function fileRepair(summary: string, list: ListFiles, write: WriteSteps): Repair {
  return {
    summary,
    choices: ['paths'],
    steps: ['repair-files'],
    // Moves wait for half-moved files, and replacements for corrupt ones.
    passesPlans: true,
    draft: draftForVolume((context) => draftFor(context, list, write)),
    isPartial: (plan) => stepOf(plan)?.isPartial === true,
    whyNotEnded: proofInVolume(({ volume }, plan, cluster) => {
      const { subject } = plan.goal;
      const member = brickBySpec(cluster, subject)?.member;
      const reported = member?.server?.isFresh ? list(member, volume) : null;
      if (reported === null) return `no recent data about the files of ${subject}`;
      const left = commonPaths(reported.files, stepOf(plan)?.files);
      return left.length === 0 ? null : `${subject} still reports ${listed(left)}`;
    }),
  };
}

function draftFor(context: VolumeRepairContext, list: ListFiles, write: WriteSteps): Draft | NoDraft {
  const { cluster, volume, finding, choices, on } = context;
  const member = brickBySpec(cluster, finding.subject)?.member;
  const reported = member && list(member, volume.volume);
  if (member === undefined || !reported?.files.length)
    return { refusal: `the agent of ${on.server} does not list the files; upgrade it` };
  const paths = reported.files.map(({ path }) => path);
  const wanted = choices.paths?.map((path) => pathText(pathBytes(path.replace(/^\//, '')))) ?? paths;
  const unknown = wanted.filter((path) => !paths.includes(path));
  if (unknown.length > 0)
    return { refusal: `${finding.subject} does not report ${listed(unknown)}`, offers: { paths } };
  const set = volume.subvolumes.find(({ bricks }) => bricks.includes(member))?.bricks ?? [];
  const unreported = set.filter(({ server }) => server === null);
  if (unreported.length > 0)
    return { refusal: `no agent reports from the server of ${listBricks(unreported)}` };

  const files = reported.files.filter(({ path }) => wanted.includes(path));
  const isPartial = reported.hasMore || files.length < paths.length;
  const written = write({
    cluster,
    volume,
    member,
    others: set.filter((each) => each !== member && !each.brick.isArbiter),
    files,
    stepOn: (brick, stage) => ({
      kind: 'repair-files',
      stage,
      ...on,
      ...placeOf(brick, volume),
      files,
      isPartial,
    }),
  });
  const title = reported.hasMore ? 'Files (repeat the repair for the rest)' : 'Files';
  const details = [{ title, columns: ['Path', 'Sign'], rows: files.map(({ path, sign }) => [path, sign]) }];
  return { ...written, details, offers: { paths } };
}

function replaceCopies({ cluster, volume, member, others, files, stepOn }: Case): Draft | NoDraft {
  const [source] = others;
  if (source === undefined)
    return { refusal: `${volume.volume.name} has no other copy of the files; ${guide}` };
  for (const { brick, seen } of others) {
    const both = commonPaths(files, [...(seen?.walk?.damaged ?? []), ...(seen?.corruptFiles ?? [])]);
    if (both.length > 0)
      return {
        refusal: `${brickSpec(brick)} also reports ${listed(both)}; select other files with --path, or ${guide}`,
      };
  }
  const discard = { ...stepOn(member, 'discard'), partner: placeOf(source, volume) };
  return {
    steps: [...others.map((other) => stepOn(other, 'check')), discard, healAfter(discard)],
    reasons: [`what was written directly to ${brickSpec(member.brick)} will only be in the saved copies`],
    obstacles: closedFileGates(cluster, volume, 'discard'),
  };
}

function endMoves({ cluster, volume, member, others, stepOn }: Case): Draft {
  const holder = member.brick.isArbiter ? (others[0] ?? member) : member;
  const saving = volume.volume.kind === 'disperse' ? others : [];
  return {
    steps: [...saving.map((other) => stepOn(other, 'save')), stepOn(holder, 'settle')],
    reasons: ['a file is left as it is if its copies do not show which is correct'],
    obstacles: closedFileGates(cluster, volume, 'settle'),
  };
}

function placeOf(member: ClusterBrick, volume: ClusterVolume): NonNullable<RepairFiles['partner']> {
  const { name } = present(member.server, 'the server of the brick');
  return { server: name, path: member.brick.path, position: bricksOf(volume).indexOf(member) };
}

function stepOf({ steps }: PlanFor<'repair'>): RepairFiles | undefined {
  return steps.find((step) => step.kind === 'repair-files');
}

function commonPaths(files: readonly DamagedFile[], others: readonly DamagedFile[] = []): string[] {
  return files.map(({ path }) => path).filter((path) => others.some((other) => other.path === path));
}
