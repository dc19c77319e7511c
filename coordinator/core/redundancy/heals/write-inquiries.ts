// Decides what each server inspects next. All bricks of a set are asked about the samples of the others, so the few marks of one brick reveal
// a split-brain behind any backlog of its partner. A cluster without pending heals or tampered files gets no inquiries.
import type { ServerName } from '../../../../shared/model/names.ts';
import {
  askedPerSampled,
  type EntryName,
  firstEntries,
  type HealInquiry,
  mostInspectedBricks,
  mostSampled,
} from '../../../../shared/model/report/heal-entries.ts';
import type { Cluster, ClusterBrick, ClusterServer, ClusterVolume } from '../../cluster/cluster.ts';
import { inspectionOf } from './compared-entries.ts';
import { faultsOfSet } from './faulty-entries.ts';
import { relatedEntries } from './related-entries.ts';

type Member = ClusterBrick & { readonly server: ClusterServer };

interface WaitingSet {
  readonly members: readonly Member[];
  /** Whether all its bricks can answer. */
  readonly isWhole: boolean;
  readonly suspects: readonly EntryName[];
  readonly counted: ReadonlySet<string | null>;
}

export function writeInquiries({ volumes }: Cluster): Map<ServerName, HealInquiry> {
  const loads = new Map<ServerName, number>();
  const loadOf = ({ server }: Member): number => loads.get(server.name) ?? 0;
  const chosen: WaitingSet[] = [];
  for (const set of volumes.flatMap(waitingSets).sort((a, b) => urgencyOf(b) - urgencyOf(a))) {
    const neededOn = ({ server }: Member): number =>
      set.members.filter((each) => each.server === server).length;
    if (set.members.some((member) => loadOf(member) + neededOn(member) > mostInspectedBricks)) continue;
    for (const member of set.members) loads.set(member.server.name, loadOf(member) + 1);
    chosen.push(set);
  }
  const inquiries = new Map<ServerName, HealInquiry>([...loads.keys()].map((name) => [name, { bricks: [] }]));
  for (const set of chosen) {
    const sampleSize = Math.floor(mostSampled / Math.max(1, ...set.members.map(loadOf)));
    const asked = set.isWhole ? entriesToAsk(set, sampleSize * askedPerSampled) : [];
    const counted = [
      ...new Set(asked.flatMap(({ path }) => (path !== null && set.counted.has(path) ? path : []))),
    ];
    for (const { server, brick } of set.members)
      inquiries
        .get(server.name)
        ?.bricks.push({ path: brick.path, sampleSize, asked, ...(counted.length > 0 && { counted }) });
  }
  return inquiries;
}

function waitingSets(whole: ClusterVolume): WaitingSet[] {
  const { kind, status } = whole.volume;
  if (status !== 'started') return [];
  const { asked, counted } = relatedEntries(whole);
  if (kind === 'distribute' && asked.length === 0) return [];
  // A dispersed set also marks the files that are being written.
  const isWaiting = ({ seen }: ClusterBrick): boolean =>
    Boolean(kind === 'disperse' ? seen?.lingeringHeals && !seen.isOnlyBusy : seen?.pendingHeals);
  return whole.subvolumes.flatMap((set) => {
    const suspects = [...asked, ...faultsOfSet(whole, set)];
    if (suspects.length === 0 && !set.bricks.some(isWaiting)) return [];
    const members = set.bricks.filter(canAnswer);
    return [{ members, suspects, counted, isWhole: members.length === set.bricks.length }];
  });
}

function canAnswer(member: ClusterBrick): member is Member {
  return member.server?.isFresh === true;
}

/** After an ordinary outage, the brick that was down has no marks. */
function urgencyOf({ members, isWhole, suspects }: WaitingSet): number {
  if (!isWhole) return 0;
  return suspects.length > 0 ? 2 : members.filter(({ seen }) => seen?.pendingHeals).length / members.length;
}

/** Suspects get at most half of the places, and the shortest samples come next. */
function entriesToAsk({ members, suspects }: WaitingSet, most: number): EntryName[] {
  const samples = members
    .map((member) => inspectionOf(member)?.entries.filter(({ isSampled }) => isSampled) ?? [])
    .sort((a, b) => a.length - b.length);
  const entries = firstEntries([...firstEntries(suspects, most / 2), ...samples.flat()], most);
  return entries.map(({ gfid, path }) => ({ gfid, path }));
}
