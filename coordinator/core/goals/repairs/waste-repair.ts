// Frees the space and the inodes that no file holds, on all bricks of a volume. It always needs an approval.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import type { Details } from '../../../../shared/model/plan/repair.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { listedWaste, sumWaste, type WasteKind } from '../../../../shared/model/report/waste.ts';
import { removedOn } from '../../chores/count-waste.ts';
import { wasteUsersOf } from '../../clients/waste-users.ts';
import { brickBySpec } from '../../cluster/brick-by-spec.ts';
import { brickSpec, bricksOf, type ClusterBrick } from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import { listBricks } from '../../cluster/wording.ts';
import { brickOfStep } from '../../execution/rules/waste-rules.ts';
import type { PlanFor } from '../../plans/goal-rule.ts';
import type { Draft, NoDraft, Repair } from './repair.ts';
import { draftForVolume, type VolumeRepairContext } from './volume-parts.ts';

const mostNamed = 20;
/** Bricks do not know of a file that a client has opened, but not yet read. */
const mayBeOpen: readonly WasteKind[] = ['orphans', 'shards', 'deleted'];

export const freeWaste: Repair = {
  summary: 'Free the space that no file holds',
  steps: ['check-waste', 'check-open-files', 'free-waste'],
  draft: draftForVolume(draftFreeing),
  // Files may fill the volume as well, and open ones stay.
  isPartial: () => true,
  whyNotEnded({ steps }, cluster) {
    const unfinished = steps.find((step) => {
      if (step.kind !== 'free-waste') return false;
      const { count } = brickOfStep(step, cluster)?.seen?.waste ?? {};
      return count?.list === step.list && listedWaste(count.parts).length > 0;
    });
    return unfinished === undefined ? null : `${unfinished.server} still reports what was to be deleted`;
  },
};

/** Adds the case to the repair of tampered bricks in which no brick can restore the removed files. */
export function orFreeWaste(restore: Repair): Repair {
  const repairOf = ({ steps }: PlanFor<'repair'>): Repair =>
    steps.some(({ kind }) => kind === 'free-waste') ? freeWaste : restore;
  return {
    ...restore,
    steps: [...restore.steps, ...freeWaste.steps],
    draft(context) {
      const own = restore.draft(context);
      const found = brickBySpec(context.cluster, context.finding.subject);
      if (found === undefined || removedOn(found.member) === 0) return own;
      const { member, volume } = found;
      const set = volume.subvolumes.find(({ bricks }) => bricks.includes(member))?.bricks ?? [];
      const isGoneEverywhere = hasOrphans(member) && ('refusal' in own || set.every(hasOrphans));
      if (!isGoneEverywhere) return own;
      if (Object.keys(context.choices).length === 0) return freeWaste.draft(context);
      const hint = `To free the files that no brick has a name for: mortar repair space-wasted ${volume.volume.name}`;
      return 'refusal' in own ? { ...own, refusal: `${own.refusal}. ${hint}` } : own;
    },
    isPartial: (plan) => repairOf(plan).isPartial?.(plan) ?? false,
    whyNotEnded: (plan, cluster, state) => repairOf(plan).whyNotEnded(plan, cluster, state),
  };
}

export function hasOrphans({ seen }: ClusterBrick): boolean {
  return seen?.waste?.count?.parts.some(({ kind }) => kind === 'orphans') ?? false;
}

function draftFreeing({ state, cluster, volume, on }: VolumeRepairContext): Draft | NoDraft {
  const members = bricksOf(volume);
  const unable = members.filter(({ server, seen }) => server === null || seen?.waste === undefined);
  if (unable.length > 0)
    return {
      refusal: `no agent counts the space of ${listBricks(unable)}; start it, and leave brick_walk on`,
    };
  const uncounted = members.filter(({ seen }) => seen?.waste?.count === undefined);
  const failed = uncounted.filter(({ seen }) => seen?.waste?.hasFailed);
  if (failed.length > 0)
    return {
      refusal: `the count of ${listBricks(failed)} has failed; see journalctl -u mortar-privileged there`,
    };
  if (uncounted.length > 0) return { refusal: `the space of ${listBricks(uncounted)} is not counted yet` };

  const repair = sha256Hex(members.map(({ seen }) => seen?.waste?.count?.list).join());
  const { asked, unchecked } = wasteUsersOf(cluster, volume);
  const found = members.flatMap(({ seen }) => seen?.waste?.count?.parts ?? []);
  const unseen =
    whyExported(state, on.volume, [...asked, ...members.flatMap(({ server }) => server?.name ?? [])]) ??
    (unchecked.length > 0 ? describeUnchecked(unchecked) : null);
  const hasFiles = found.some(({ kind }) => mayBeOpen.includes(kind));
  if (unseen !== null && hasFiles) return { refusal: unseen };
  const hosts = hasFiles ? asked : [];
  const checks = hosts.map(
    (server): Step => ({ kind: 'check-open-files', server, volume: on.volume, repair }),
  );
  const frees: Step[] = [];
  for (const { server, brick, seen } of members) {
    const { list = '', parts = [] } = seen?.waste?.count ?? {};
    const place = { ...on, server: server?.name ?? on.server, path: brick.path, repair };
    const amount = sumWaste(listedWaste(parts));
    const hasDirectories = parts.some(({ kind }) => kind === 'directories');
    checks.push({ kind: 'check-waste', ...place });
    if (amount.inodes > 0 || hasDirectories)
      frees.push({ kind: 'free-waste', ...place, list, ...amount, hasDirectories, hosts });
  }
  if (frees.length === 0) return { refusal: `the last count of ${on.volume} has found nothing to free` };
  return {
    steps: [...checks, ...frees],
    details: [showParts(members)],
    reasons: [
      'an entry stays if any brick has a name for its file, or a brick or a client shows that it is open',
    ],
  };
}

/** The `checked` servers cannot tell which volume a gateway uses, and their agents would start one again that an operator has stopped. */
function whyExported(
  { declaration, shares }: State,
  volume: string,
  checked: readonly string[],
): string | null {
  const gateways = declaration?.cluster.nfs?.gateways ?? [];
  const exported = shares.filter((share) => share.nfs);
  return gateways.some((gateway) =>
    exported.some((share) => share.volume === volume || checked.includes(gateway)),
  )
    ? `Mortar cannot see which files the NFS gateways have open: a deleted one would be lost. For the repair, apply a cluster.toml without [nfs]`
    : null;
}

function describeUnchecked(hosts: readonly string[]): string {
  const more = hosts.length > mostNamed ? ` and ${hosts.length - mostNamed} more` : '';
  return `Mortar cannot check ${hosts.slice(0, mostNamed).join(', ')}${more}: a deleted file that is open there would be lost. Unmount the volume there for the repair, or run an agent of this version on Linux 5.14 or later`;
}

const kindWords: Record<WasteKind, string> = {
  orphans: 'orphans',
  shards: 'shards without a file',
  deleted: 'closed files in .glusterfs/unlink',
  landfill: '.glusterfs/landfill',
  links: 'links of removed directories',
  directories: 'empty directories of .glusterfs',
  unlisted: 'more (repeat the repair)',
};

function showParts(members: readonly ClusterBrick[]): Details {
  const rows = members.flatMap(({ brick, seen }) => {
    const { parts = [], examples = [] } = seen?.waste?.count ?? {};
    return parts.map(({ kind, inodes, bytes }) => [
      brickSpec(brick),
      kindWords[kind],
      `${inodes}`,
      formatBytes(bytes),
      (kind === 'orphans' && examples.join(', ')) || '-',
    ]);
  });
  return { title: 'Held by no file', columns: ['Brick', 'Kind', 'Inodes', 'Size', 'Former names'], rows };
}
