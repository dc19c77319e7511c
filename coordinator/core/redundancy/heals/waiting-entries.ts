// The inspected entries of a volume that wait for a heal, each with its reason.
import { compareText } from '../../../../shared/lib/compare-text.ts';
import { type EntryName, entryKey } from '../../../../shared/model/report/heal-entries.ts';
import { type HealReason, isNameSplit, isSplitBrain } from '../../../../shared/model/report/heal-reasons.ts';
import { isUnavailable } from '../../cluster/brick-port.ts';
import type { ClusterVolume, Subvolume } from '../../cluster/cluster.ts';
import { isHealingOff, lacksHealDaemon } from '../heal-daemons.ts';
import { type Answer, answersAbout, inspectionOf, ownTime } from './compared-entries.ts';
import { type FaultyEntry, faultsOfSet } from './faulty-entries.ts';

export interface WaitingEntry extends EntryName {
  readonly subvolume: number;
  readonly reason: HealReason;
  /** When an agent first saw it, by the coordinator's clock. */
  readonly since: number;
}

/** Split-brain first, then the oldest. The marks that temporary files leave behind come last. */
export function waitingEntries(volume: ClusterVolume): WaitingEntry[] {
  return volume.subvolumes
    .flatMap((set) => entriesOfSet(volume, set))
    .sort(
      (a, b) =>
        Number(isSplitBrain(b.reason)) - Number(isSplitBrain(a.reason)) ||
        Number(a.reason === 'deleted') - Number(b.reason === 'deleted') ||
        a.since - b.since ||
        compareText(entryKey(a), entryKey(b)),
    );
}

function entriesOfSet(volume: ClusterVolume, set: Subvolume): WaitingEntry[] {
  const faults = faultsOfSet(volume, set);
  const isFaulty = ({ gfid, path }: EntryName): boolean =>
    faults.some((each) => (isNameSplit(each.fault) ? each.path === path : each.gfid === gfid));
  const marked = set.bricks
    .flatMap((member) => (member.seen?.pendingHeals ? (inspectionOf(member)?.entries ?? []) : []))
    .filter((entry) => entry.markedSince !== null && !isFaulty(entry));
  const describe = ({ gfid, path }: EntryName, reasonOf: (answers: Answer[]) => HealReason): WaitingEntry => {
    const answers = answersAbout({ gfid, path }, set.bricks);
    const times = answers.map(({ member, markedSince, sameSince }) =>
      ownTime(member, markedSince ?? sameSince.path),
    );
    return { gfid, path, subvolume: set.index, reason: reasonOf(answers), since: Math.min(...times) };
  };
  const ofSet = reasonOfSet(volume, set);
  return [
    ...faults.map((entry) => describe(entry, () => reasonOfFault(entry) ?? ofSet ?? 'not-compared')),
    ...[...new Map(marked.map((entry) => [entry.gfid, entry])).values()].map((entry) =>
      describe(entry, (answers) => ofSet ?? reasonOfEntry(entry, answers, set, faults)),
    ),
  ];
}

function reasonOfSet({ volume }: ClusterVolume, { bricks }: Subvolume): HealReason | null {
  if (bricks.some((member) => isUnavailable(member) || member.isUp === null)) return 'brick-down';
  if (isHealingOff(volume)) return 'healing-off';
  return bricks.some((member) => lacksHealDaemon(member) && member.seen?.pendingHeals) ? 'daemon-down' : null;
}

function reasonOfFault({ fault, isProven }: FaultyEntry): HealReason | null {
  if (isProven) return fault;
  return fault === 'stale-mark' ? 'deleted' : null;
}

function reasonOfEntry(
  { path }: EntryName,
  answers: readonly Answer[],
  { bricks }: Subvolume,
  faults: readonly FaultyEntry[],
): HealReason {
  if (answers.length < bricks.length) return 'not-compared';
  const disputed = faults.flatMap((each) =>
    each.isProven && isNameSplit(each.fault) ? (each.path ?? []) : [],
  );
  if (disputed.some((name) => (name.split('/').slice(0, -1).join('/') || '.') === path)) return 'holds-split';
  return answers.some(({ copy }) => copy === null) && answers.some(({ isBelowHeal }) => isBelowHeal)
    ? 'directory-first'
    : 'queued';
}
