// The repairs of tampered, corrupt and half-moved files. A plan names its files, so it never deletes one that was found after the preview.

import { counted } from '../../../../shared/lib/counted.ts';
import { pathBytes, pathText } from '../../../../shared/lib/path-text.ts';
import type { ChoiceName, Details } from '../../../../shared/model/plan/repair.ts';
import { healAfter, type RepairFiles } from '../../../../shared/model/plan/repair-files.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { type DamagedFile, mostDamagedFiles } from '../../../../shared/model/report/damaged-files.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import { brickBySpec } from '../../cluster/brick-by-spec.ts';
import { brickSpec, type ClusterBrick } from '../../cluster/cluster.ts';
import { listBricks, listed } from '../../cluster/wording.ts';
import { closedFileGates } from '../../gates/file-repair-gates.ts';
import { interruptedMoveOf } from '../../hazards/files-half-moved.ts';
import type { PlanFor } from '../../plans/goal-rule.ts';
import { describeCrashed } from '../../redundancy/crashed-bricks.ts';
import { topOf } from '../../redundancy/heals/related-entries.ts';
import { areOneFile } from './damaged-parts.ts';
import { type Fate, fatesOf } from './file-fates.ts';
import { aboutVersions, joinSteps } from './join-steps.ts';
import type { Draft, NoDraft, Repair } from './repair.ts';
import { placeOf, shardSteps } from './shard-steps.ts';
import { draftForVolume, proofInVolume, type VolumeRepairContext } from './volume-parts.ts';

/** What a brick reports; null if that is unknown. */
type ListFiles = (
  member: ClusterBrick,
  volume: Volume,
) => { files: readonly DamagedFile[]; hasMore: boolean } | null;

interface Case extends Pick<VolumeRepairContext, 'cluster' | 'volume' | 'choices'> {
  readonly member: ClusterBrick;
  /** The other bricks of its subvolume that have data. */
  readonly others: readonly ClusterBrick[];
  readonly files: readonly DamagedFile[];
  stepOn(member: ClusterBrick, stage: RepairFiles['stage'], files?: readonly DamagedFile[]): RepairFiles;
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
  'Restore the files, or bring them into the volume',
  listTampered,
  replaceCopies,
  ['paths', 'discard'],
);
export const healCorrupt: Repair = fileRepair('Heal the corrupt files', listCorrupt, replaceCopies);
export const settleHalfMoved: Repair = fileRepair('Keep one copy of each file', listHalfMoved, endMoves);

function fileRepair(
  summary: string,
  list: ListFiles,
  write: WriteSteps,
  choices: readonly ChoiceName[] = ['paths'],
): Repair {
  return {
    summary,
    choices,
    steps: ['repair-files', 'save-copies'],
    // Moves wait for half-moved files, and replacements for corrupt ones.
    passesPlans: true,
    draft: draftForVolume((context) => draftFor(context, list, write)),
    isPartial: (plan) => stepsOf(plan).some(({ isPartial }) => isPartial),
    whyNotEnded: proofInVolume(({ volume }, plan, cluster) => {
      const { subject } = plan.goal;
      const member = brickBySpec(cluster, subject)?.member;
      const reported = member?.server?.isFresh ? list(member, volume) : null;
      if (reported === null) return `no recent data about the files of ${subject}`;
      const left = commonPaths(
        reported.files,
        stepsOf(plan).flatMap(({ files }) => files),
      );
      return left.length === 0 ? null : `${subject} still reports ${listed(left)}`;
    }),
  };
}

function draftFor(context: VolumeRepairContext, list: ListFiles, write: WriteSteps): Draft | NoDraft {
  const { cluster, volume, finding, choices, on } = context;
  const member = brickBySpec(cluster, finding.subject)?.member;
  const reported = member && list(member, volume.volume);
  if (member === undefined || !reported?.files.length)
    return { refusal: `the agent of ${on.server} does not list the files` };
  const paths = reported.files.map(({ path }) => path);
  const wanted = choices.paths?.map(relativePath) ?? paths;
  const unknown = [...wanted, ...(choices.discard ?? []).map(relativePath)].filter(
    (path) => !paths.includes(path),
  );
  if (unknown.length > 0)
    return { refusal: `${finding.subject} does not report ${listed(unknown)}`, offers: { paths } };
  const set = volume.subvolumes.find(({ bricks }) => bricks.includes(member))?.bricks ?? [];
  const unreported = set.filter(({ server }) => server === null);
  if (unreported.length > 0)
    return { refusal: `no agent reports from the server of ${listBricks(unreported)}` };

  // The files in a foreign directory share its fate.
  const tops = reported.files.map((file) => topOf(file, reported.files));
  const selected = tops.filter((_, at) => wanted.includes(paths[at] ?? ''));
  const files = [...new Set(tops)].filter((top) => selected.some((file) => areOneFile(file, top, member)));
  const isPartial = reported.hasMore || files.length < new Set(tops).size;
  const written = write({
    cluster,
    volume,
    choices,
    member,
    others: set.filter((each) => each !== member && !each.brick.isArbiter),
    files,
    stepOn: (brick, stage, some = files) => ({
      kind: 'repair-files',
      stage,
      ...on,
      ...placeOf(brick, volume),
      files: [...some],
      isPartial,
    }),
  });
  const table = {
    title: 'Files',
    columns: ['Path', 'Sign'],
    rows: files.map(({ path, sign }) => [path, sign]),
  };
  const [first = table, ...rest] = written.details ?? [];
  const title = reported.hasMore ? 'Files (repeat the repair for the rest)' : 'Files';
  return { ...written, details: [{ ...first, title }, ...rest], offers: { ...written.offers, paths } };
}

const mostSkipped = 10;

function replaceCopies({ cluster, volume, choices, member, others, files, stepOn }: Case): Draft | NoDraft {
  const leaving = (choices.discard ?? []).map(relativePath);
  const fates = fatesOf(files, member, volume, leaving);
  const filesTo = (...kinds: Fate['kind'][]) =>
    fates.flatMap(({ kind, file }) => (kinds.includes(kind) ? file : []));
  const [deleted, adopted] = [filesTo('heal', 'lose'), filesTo('adopt')];
  const skipped = fates.flatMap((fate) =>
    fate.kind === 'skip' ? `${fate.file.path} is skipped: ${fate.why}` : [],
  );
  const discard = fates.flatMap((fate) =>
    fate.kind === 'adopt' || fate.kind === 'join' || 'mayLeave' in fate ? fate.file.path : [],
  );
  const hints = { details: showFates(fates), offers: { discard } };
  const joins = joinSteps(fates, volume, stepOn);
  if (deleted.length + adopted.length + joins.length === 0)
    return { ...hints, refusal: skipped[0] ?? 'no file is selected' };
  // First, because a heal can delete foreign files.
  const steps: Step[] = [...joins, ...(adopted.length > 0 ? [stepOn(member, 'adopt', adopted)] : [])];
  if (deleted.length > 0) {
    const [source] = others;
    if (source === undefined)
      return { ...hints, refusal: `${volume.volume.name} has no other copy of the files; ${guide}` };
    const healed = filesTo('heal');
    const crashed = healed.length > 0 ? describeCrashed(others) : null;
    if (crashed !== null) return { ...hints, refusal: crashed };
    for (const { brick, seen } of others) {
      const both = commonPaths(healed, [...(seen?.walk?.damaged ?? []), ...(seen?.corruptFiles ?? [])]);
      if (both.length > 0)
        return {
          ...hints,
          refusal: `${brickSpec(brick)} also reports ${listed(both)}; select other files with --path, or ${guide}`,
        };
    }
    const lost = fates.flatMap((fate) => (fate.kind === 'lose' ? fate.lost : []));
    const step = {
      ...stepOn(member, 'discard', deleted),
      partner: placeOf(source, volume),
      ...(lost.length > 0 && { lost }),
    };
    const checked = healed.length > 0 ? others : [];
    const checks = checked.map((other) => stepOn(other, 'check', healed));
    const { saves, discard, sweeps } = shardSteps(fates, step, volume);
    // An adoption starts a heal, which can overwrite a copy that has a mark. And shards must not be saved while their file is open.
    if (steps.length + saves.length > 0) steps.unshift({ ...discard, stage: 'save-bad' }, ...saves);
    steps.push(...checks, discard, healAfter(step), ...sweeps);
  }
  const remarks = fates.flatMap(({ kind, parts }) => (kind === 'skip' ? [] : (parts?.remark ?? [])));
  const only = `only ${brickSpec(member.brick)} has ${counted(adopted.length, 'entry', 'entries')} that this plan brings into the volume`;
  return {
    ...hints,
    steps: steps.map((step) =>
      skipped.length > 0 && step.kind === 'repair-files' ? { ...step, isPartial: true } : step,
    ),
    reasons: [
      ...(adopted.length > 0 ? [only] : []),
      ...(joins.length > 0 ? [aboutVersions] : []),
      ...[...skipped, ...new Set(remarks)].slice(0, mostSkipped),
    ],
    obstacles: closedFileGates(cluster, volume, 'discard'),
  };
}

const fateWords: Record<Fate['kind'], string> = {
  heal: 'save, and replace with the copy of the other bricks',
  adopt: 'only copy: bring into the volume',
  join: 'merge with the other bricks, and keep each version',
  lose: 'only copy: save and delete',
  skip: 'skip',
};

function showFates(fates: readonly Fate[]): Details[] {
  const rows = fates.map(({ file, size, examples, kind, parts }) => {
    const files = size && examples ? ` in ${counted(size.files, 'file')}` : '';
    const path = parts?.label ? `${file.path} (${parts.label})` : file.path;
    return [path, file.sign, size ? `${size.bytes} B${files}` : 'not known yet', fateWords[kind]];
  });
  const leaving = fates.flatMap(({ kind, size, examples = [] }) => {
    const more = (size?.files ?? 0) - examples.length;
    return kind === 'lose' && examples.length > 0
      ? [...examples, ...(more > 0 ? [`and ${more} more`] : [])]
      : [];
  });
  return [
    { title: 'Files', columns: ['Path', 'Sign', 'Size', 'Repair'], rows },
    ...(leaving.length > 0
      ? [{ title: 'Files in deleted directories', columns: ['Path'], rows: leaving.map((path) => [path]) }]
      : []),
  ];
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

function stepsOf({ steps }: PlanFor<'repair'>): RepairFiles[] {
  return steps.filter((step) => step.kind === 'repair-files');
}

function relativePath(typed: string): string {
  return pathText(pathBytes(typed.replace(/^\/|\/$/g, '')));
}

function commonPaths(files: readonly DamagedFile[], others: readonly DamagedFile[] = []): string[] {
  return files.map(({ path }) => path).filter((path) => others.some((other) => other.path === path));
}
