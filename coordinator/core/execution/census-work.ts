// Derives from the reports what is left of a census. It has rounds, and each begins when all bricks have finished the one before: a client's
// rename is logged on one subvolume but can delete a name on another, so no changelog may be read before the last list is complete.
import type { CensusSource } from '../../../shared/model/plan/census-steps.ts';
import type { StepOf, StepWith } from '../../../shared/model/plan/step.ts';
import type { Verification } from '../../../shared/model/plan/verification.ts';
import { type BrickCensus, type CensusTask, censusLists } from '../../../shared/model/report/census.ts';
import { hasOwnChangelog } from '../../../shared/model/volume/changelog.ts';
import {
  brickSpec,
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
} from '../cluster/cluster.ts';
import { allMembersAmong } from '../cluster/members.ts';
import { sessionsOf } from '../cluster/volume-sessions.ts';
import { listBricks } from '../cluster/wording.ts';
import { isOutdated } from '../gates/outdated-brick.ts';
import { running, type StepObservation, unknown } from './step-rule.ts';

type CensusStep = StepWith<'isOfCensus'>;

export type CensusWork =
  | { readonly kind: 'left'; readonly due: StepOf<'take-census'>[]; readonly observed: StepObservation }
  /** The result is null if the files were recorded. */
  | { readonly kind: 'ended'; readonly result: Verification | null };

interface Member extends ClusterBrick {
  readonly subvolume: number;
  readonly census: BrickCensus | undefined;
  readonly isFit: boolean;
}

interface Round {
  readonly task: CensusTask;
  readonly activity: string;
  /** One brick of each group does the task. */
  groups(sets: Member[][]): Member[][];
}

const eachBrick: Round['groups'] = (sets) => sets.flat().map((member) => [{ ...member, isFit: true }]);
const emptiestFirst = (members: Member[]): Member[] =>
  members.toSorted((a, b) => (b.freeBytes ?? 0) - (a.freeBytes ?? 0));

const rounds: { readonly [K in CensusStep['kind']]: readonly Round[] } = {
  'record-files': [
    { task: 'open', activity: 'checking the changelog', groups: eachBrick },
    { task: 'before', activity: 'listing the files', groups: (sets) => sets },
  ],
  'verify-files': [
    { task: 'after', activity: 'listing the files', groups: (sets) => sets },
    // A brick that was down lacks records.
    { task: 'changes', activity: 'reading the changelog', groups: eachBrick },
    { task: 'compare', activity: 'comparing the lists', groups: (sets) => [emptiestFirst(sets.flat())] },
  ],
};

/** `step` is as it is ordered. `isSent` tells whether a brick has an order for a task that its report may not show yet. */
export function censusWork(
  step: CensusStep,
  volume: ClusterVolume,
  cluster: Cluster,
  isSent: (chore: StepOf<'take-census'>) => boolean = () => false,
): CensusWork {
  const silent = bricksOf(volume).find(({ server }) => server?.isFresh !== true || server.gluster === null);
  if (silent !== undefined)
    return { kind: 'left', due: [], observed: unknown(`no recent data about ${brickSpec(silent.brick)}`) };
  const sets = setsOf(step, volume);
  const problem =
    whyFailed(sets) ?? (step.kind === 'verify-files' ? whyIncomplete(step, sets, cluster) : null);
  if (problem !== null) return { kind: 'ended', result: { kind: 'failed', problem } };
  for (const { task, activity, groups } of rounds[step.kind]) {
    const open = groups(sets).filter((group) => !group.some((member) => hasDone(member, task)));
    if (open.length === 0) continue;
    const isBusy = ({ census }: Member): boolean => census?.running === task;
    const sources = task === 'compare' ? { sources: sets.flat().flatMap(sourceOf) } : {};
    const due = open.flatMap((group) => {
      const chores = group.flatMap((member) => choreFor(member, step, task));
      return group.some(isBusy) || chores.some(isSent) ? [] : chores.slice(0, 1);
    });
    const busy = open.flat().filter(isBusy);
    const observed =
      busy.length > 0
        ? running(`${activity} on ${listBricks(busy)}`)
        : unknown(
            `${activity} ${due.length > 0 ? 'is about to begin' : `needs a brick that is up and healed: ${listBricks(open.flat())}`}`,
          );
    return { kind: 'left', due: due.map((chore) => ({ ...chore, ...sources })), observed };
  }
  const [result = null] = sets
    .flat()
    .flatMap(({ census, server }): Verification[] =>
      census?.comparison && server ? [{ ...census.comparison, kind: 'compared', server: server.name }] : [],
    );
  return { kind: 'ended', result };
}

/** Whether Mortar has turned the changelog on, and no geo-replication has come to need it. */
export function mustStopChangelog(volume: ClusterVolume): boolean {
  return hasOwnChangelog(volume.volume) && sessionsOf(volume).length === 0;
}

function setsOf({ census: id }: CensusStep, { volume, subvolumes }: ClusterVolume): Member[][] {
  return subvolumes.map(({ bricks, index }) =>
    bricks.map((member) => ({
      ...member,
      subvolume: index,
      census: member.server?.gluster?.censuses?.find(
        (each) => each.id === id && each.path === member.brick.path,
      ),
      isFit: !member.brick.isArbiter && !isOutdated(member, bricks, volume.kind),
    })),
  );
}

function whyFailed(sets: Member[][]): string | null {
  const failed = sets.flat().find(({ census }) => census?.problem != null);
  return failed === undefined ? null : `${brickSpec(failed.brick)}: ${failed.census?.problem}`;
}

function whyIncomplete(step: CensusStep, sets: Member[][], { servers }: Cluster): string | null {
  const unlisted = sets.flatMap((set) =>
    set.some((member) => hasDone(member, 'before')) ? set.filter((member) => !hasDone(member, 'open')) : set,
  );
  if (unlisted.length > 0) return `there is no record of ${listBricks(unlisted)} from before the move`;
  const all = allMembersAmong(servers).flatMap(({ gluster }) => gluster.censuses ?? []);
  const hasShrunk = all.filter(({ id }) => id === step.census).length > sets.flat().length;
  return hasShrunk ? `bricks have left ${step.volume} before the comparison` : null;
}

function hasDone({ census }: Member, task: CensusTask): boolean {
  return census?.done.includes(task) === true;
}

function choreFor(
  { server, brick: { path }, isUp, isFit }: Member,
  { volume, volumeId, census }: CensusStep,
  task: CensusTask,
): StepOf<'take-census'>[] {
  if (server === null || census === undefined || isUp !== true || !isFit) return [];
  return [{ kind: 'take-census', server: server.name, volume, volumeId, census, path, task }];
}

function sourceOf(member: Member): CensusSource[] {
  const { census, subvolume, brick } = member;
  const { host, path, isLeaving = false } = brick;
  const lists = censusLists.filter((list) => hasDone(member, list));
  return census === undefined ? [] : [{ host, path, isLeaving, subvolume, key: census.key, lists }];
}
