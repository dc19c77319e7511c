// What the repairs of files put at stake. It follows from the steps alone, because their agents refuse copies that differ from them.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import type { LosingCopy } from '../../../../shared/model/plan/copy-steps.ts';
import type { LostEntry } from '../../../../shared/model/plan/repair-files.ts';
import { type Risk, riskOf } from '../../../../shared/model/plan/risk.ts';
import type { Loss, Stake } from '../../../../shared/model/plan/stake.ts';
import type { Step, StepOf } from '../../../../shared/model/plan/step.ts';
import { shardAt } from '../../../../shared/model/report/file-parts.ts';
import { describeEntry } from '../../../../shared/model/report/heal-entries.ts';
import { bricksOf, type Cluster, volumeById } from '../../cluster/cluster.ts';
import { listed } from '../../cluster/wording.ts';

type Discard = StepOf<'discard-copies'>;
type Context = { readonly cluster: Cluster; readonly steps: readonly Step[] };
type LostTree = LostEntry & { readonly examples?: readonly string[]; readonly mayBeMore?: boolean };

const mostNamed = 3;

export function discardStakes(step: Discard, context: Context): Stake[] {
  // Shards belong to the stake of their file.
  if (step.copies.every(({ loses }) => loses.kind === 'shards')) return [];
  const survivors = step.copies.flatMap(
    ({ kept, loses }) => kept?.brick ?? (loses.kind === 'content' ? loses.winner : []),
  );
  const leaving = step.copies.filter(({ tree }) => tree?.files);
  const losses = [
    ...leaving.map((copy) => lossOfTree(wholeTree(copy, context))),
    ...changesLost(
      discardsIn(context.steps).flatMap(({ copies }) => copies.filter(isChosenAgainst).map(describeEntry)),
      'the discarded copies',
    ).filter(() => step.copies.some(isChosenAgainst)),
  ];
  return [
    { subject: `${step.server}:${step.path}`, survivors: [...new Set(survivors)], writers: [], losses },
  ];
}

export function repairStakes({
  stage,
  server,
  path,
  partner,
  files,
  lost = [],
}: StepOf<'repair-files'>): Stake[] {
  if (stage !== 'discard' && stage !== 'settle') return [];
  const subject = `${server}:${path}`;
  const leaving = lost.filter((entry) => entry.files > 0);
  const replaced = files.filter((file) => !leaving.some((entry) => entry.path === file.path));
  const losses = [
    ...leaving.map((entry) => lossOfTree({ ...entry, path: `/${entry.path}` })),
    ...changesLost(
      replaced.map((file) => file.path),
      stage === 'settle' ? `the old copies on ${subject}` : `the copies on ${subject}`,
    ),
  ];
  const survivors =
    partner === undefined || replaced.length === 0 ? [] : [`${partner.server}:${partner.path}`];
  return [{ subject, survivors, writers: [], losses }];
}

/** No repair can undo these heals, and nothing records them. */
export function mixtureRisks(
  own: readonly Discard[],
  _: Cluster,
  __: unknown,
  steps: readonly Step[],
): Risk[] {
  const groups = own.flatMap(({ copies }) =>
    copies.flatMap(({ group, loses, path }) =>
      loses.kind === 'content' || shardAt(path) ? (group ?? []) : [],
    ),
  );
  const saved = steps.flatMap((step) => (step.kind === 'save-copies' ? step.copies : []));
  const files = saved.filter(({ loses, group }) => loses.kind === 'shards' && groups.includes(group ?? ''));
  const names = [...new Set(files.map(describeEntry))];
  const cut = steps
    .flatMap((step) => (step.kind === 'heal-entries' ? (step.chosen ?? []) : []))
    .filter(({ isCut }) => isCut);
  const regrown =
    cut.length > 0
      ? `The plan extends ${firstOf(cut.map(describeEntry))} to the last shard that is left, with zeros for missing ones`
      : 'Those that are left are saved, and "truncate -s" with the old size shows them again';
  const sentence = `${firstOf(names)} can be a mixture that neither side ever had: GlusterFS has already healed the shards that only one side wrote, also into the copy that is saved. Check the content before you use it, or restore a backup. If only one side changed the size, both have that size, and shards that it cut off may be gone. ${regrown}`;
  return riskOf('shards-mixed', names.length > 0 ? sentence : null);
}

function isChosenAgainst({ loses }: LosingCopy): boolean {
  return loses.kind === 'content' || loses.kind === 'name';
}

function discardsIn(steps: readonly Step[]): Discard[] {
  return steps.filter((step) => step.kind === 'discard-copies');
}

/** Each subvolume has a part of a directory. Its bricks may have missed different files, and name only some of theirs. */
function wholeTree(copy: LosingCopy, { cluster, steps }: Context): LostTree {
  const trees = discardsIn(steps).flatMap(({ volumeId, position = 0, copies }) => {
    const volume = volumeById(cluster, volumeId);
    const member = volume && bricksOf(volume)[position];
    const set = volume?.subvolumes.find(({ bricks }) => bricks.some((each) => each === member));
    const isArbiter = member?.brick.isArbiter === true;
    return copies.flatMap(({ gfid, tree }) =>
      gfid === copy.gfid && tree ? { ...tree, set, isArbiter } : [],
    );
  });
  const sets = [...Map.groupBy(trees, ({ set }) => set).values()].map((replicas) => {
    const named = new Set(replicas.flatMap(({ examples }) => examples));
    const files = Math.max(named.size, ...replicas.map((tree) => tree.files));
    const bytes = Math.max(...replicas.map((tree) => tree.bytes));
    const differs = replicas.some((tree) => tree.files < files || (tree.bytes < bytes && !tree.isArbiter));
    return { files, bytes, differs };
  });
  const sum = (key: 'files' | 'bytes'): number => sets.reduce((total, set) => total + set[key], 0);
  const examples = [...new Set(trees.flatMap((tree) => tree.examples))].sort().map((path) => `/${path}`);
  const mayBeMore = sets.some(({ differs }) => differs);
  return { path: describeEntry(copy), files: sum('files'), bytes: sum('bytes'), examples, mayBeMore };
}

function lossOfTree({ path, files, bytes, examples = [], mayBeMore }: LostTree): Loss {
  const such = examples.length > 0 ? `, such as ${listed(examples.slice(0, mostNamed))}` : '';
  const sentence = `${path} leaves the volume with ${mayBeMore ? 'at least ' : ''}${counted(files, 'file')} (${formatBytes(bytes)})${such}; only the saved copy remains`;
  return { code: 'files-deleted', sentence, name: path, files, bytes };
}

export function changesLost(
  paths: readonly string[],
  where: string,
  fate = 'they remain in the saved copies',
): Loss[] {
  const names = [...new Set(paths)];
  const sentence = `changes of ${firstOf(names)} that only ${where} have disappear from the volume; ${fate}`;
  return names.length === 0
    ? []
    : [{ code: 'copies-discarded', sentence, name: where, files: names.length, bytes: null }];
}

function firstOf(names: readonly string[]): string {
  const more = names.length > mostNamed ? [`${names.length - mostNamed} more`] : [];
  return listed([...names.slice(0, mostNamed), ...more]);
}
