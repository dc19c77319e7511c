// The gates of a rebalance, in addition to those of every change: other subvolumes must exist, and Gluster must not damage or hide files
// while they move.

import { sortedByText } from '../../../shared/lib/compare-text.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { losesDataInRebalance } from '../../../shared/model/report/gluster.ts';
import { isOptionOn, isSharded, type Volume } from '../../../shared/model/volume/volume.ts';
import { hasDirectoryMounts } from '../clients/directory-mounts.ts';
import type { Cluster, ClusterServer, ClusterVolume } from '../cluster/cluster.ts';
import { asDeclared } from '../cluster/declared-options.ts';
import { listed } from '../cluster/wording.ts';
import { closedOf, type GateName, type Gates, gateTable } from './gate-table.ts';
import { whyHalfMoved } from './half-moved.ts';
import { whyNoInodesToBalance } from './inode-room.ts';
import { spreadEvenly } from './spread-evenly.ts';
import { whyOptionBreaksLayout, whyOptionBreaksMoves } from './unsafe-options.ts';
import { whyUnsupported } from './unsupported-volume.ts';
import { type GateInput, questionOf, type VolumeQuestion } from './volume-gates.ts';

export const lookupOption = 'cluster.lookup-optimize';

interface Question extends VolumeQuestion {
  /** The declaration. Its options are set again if they are changed. */
  readonly declared: DeclaredCluster | null;
}

const rebalanceGates: Gates<GateName<'rebalance'>, Question> = {
  'several-subvolumes': ({ volume: { volume, subvolumes } }) =>
    subvolumes.length > 1 ? null : `${volume.name} has only one subvolume`,

  'layout-may-change': ({ volume: { volume }, declared }) => whyOptionBreaksLayout(volume, declared),

  'files-may-move': ({ volume, declared }) => whyFilesStay(volume, declared) ?? whyHalfMoved(volume),

  'not-sharded': ({ volume: { volume } }) => whySharded(volume),

  'space-known': ({ volume: { volume, subvolumes } }) =>
    spreadEvenly(subvolumes) === null
      ? `the free space of some subvolumes of ${volume.name} is unknown`
      : null,

  'inodes-suffice': ({ volume: { subvolumes } }) => whyNoInodesToBalance(subvolumes),
};

/** Why files of `volume` must not move to another subvolume, in one sentence; null if they may. */
export function whyFilesStay(volume: ClusterVolume, declared: DeclaredCluster | null): string | null {
  return (
    whyVersionUnsafe(volume) ??
    whyOptionBreaksMoves(volume.volume, declared) ??
    whyOptionStays(volume.volume, declared)
  );
}

/** Why a rebalance moves no files of `volume`, however long it waits, in one sentence; null if it may. */
export function whyNeverMoved(volume: ClusterVolume, declared: DeclaredCluster | null): string | null {
  return whyFilesStay(volume, declared) ?? whySharded(volume.volume);
}

/** The same for a rebalance among the present bricks. */
export function whyUnmovable(volume: ClusterVolume, declared: DeclaredCluster | null): string | null {
  return whyNeverMoved(volume, declared) ?? whyNoInodesToBalance(volume.subvolumes);
}

/** A plan first turns the option off. If it is declared as on, it would be turned on again. */
export function whyOptionStays(volume: Volume, declared: DeclaredCluster | null): string | null {
  return isOptionOn(asDeclared(declared, volume.name), lookupOption, false)
    ? `cluster.lookup-optimize of ${volume.name} is declared as on, so clients would not find some of the moved files; declare it as off first`
    : null;
}

/** Moving files of sharded volumes was seen to corrupt them if a removal of bricks had been stopped before, which cannot be detected. */
export function whySharded(volume: Volume): string | null {
  return isSharded(volume)
    ? `${volume.name} is sharded, and moving its files can corrupt them if a removal of bricks was ever stopped`
    : null;
}

/** The sentences of all closed gates for a rebalance; empty if it is useful and safe. With `isLayoutOnly` no files move. */
export function closedRebalanceGates(
  input: GateInput,
  { declared, isLayoutOnly }: { declared: DeclaredCluster | null; isLayoutOnly: boolean },
): string[] {
  const never = whyUnsupported(input.volume.volume);
  if (never !== null) return [never];
  const question = { ...questionOf(input), declared };
  const names = isLayoutOnly ? (['several-subvolumes', 'layout-may-change'] as const) : undefined;
  return closedOf(gateTable.rebalance, rebalanceGates, question, names);
}

/** Why the Gluster version of a server makes moving files of `volume` unsafe, in one sentence; null if all versions are safe. */
function whyVersionUnsafe(volume: ClusterVolume): string | null {
  const unsafe = sortedByText(new Set(unsafeServersIn(volume)), ({ name }) => name);
  if (unsafe.length === 0) return null;
  const versions = unsafe.map(
    ({ name, gluster }) => `${name} runs Gluster ${gluster?.version ?? 'of unknown version'}`,
  );
  return `${listed(versions)}, and a full rebalance on 11.0 can delete files`;
}

function unsafeServersIn({ subvolumes }: ClusterVolume): ClusterServer[] {
  return subvolumes.flatMap(({ bricks }) =>
    bricks.flatMap(({ server }) =>
      server !== null && (server.gluster === null || losesDataInRebalance(server.gluster.version))
        ? [server]
        : [],
    ),
  );
}

/**
 * Whether clients would not find some files of `volume` after files have moved. Each command that moves files marks the new layout of a
 * directory as complete. With this option, which is on by default, clients then search for a file only where the layout says. On Gluster
 * 10.3, a new mount did not find 2 of 70 files that were written during a full rebalance, and 8 of 55 that a removal had not moved. They
 * were intact on their bricks, but on another subvolume than the layout says.
 */
export function areFilesHidden(volume: Volume): boolean {
  return isOptionOn(volume, lookupOption, true);
}

/** Why a fix-layout would hide files from known clients; null if it would not, or if the option is declared, which is a risk of the plan. */
export function whyOlderFilesHidden(
  cluster: Cluster,
  volume: Volume,
  declared: DeclaredCluster | null,
): string | null {
  return areFilesHidden(volume) &&
    hasDirectoryMounts(cluster, volume) &&
    whyOptionStays(volume, declared) === null
    ? `clients mount a directory of ${volume.name}, so ${lookupOption} must be turned off first`
    : null;
}

/** Not a gate, because a plan turns the option off before files move. */
export function whyFilesHidden(volume: Volume): string | null {
  if (!areFilesHidden(volume)) return null;
  const { name } = volume;
  return `cluster.lookup-optimize of ${name} is on, so clients would not find some of the moved files. To turn it off for good: gluster volume set ${name} cluster.lookup-optimize off`;
}
