// The repair of the differences that a scrub has found. Without a choice, it repairs the files that have a trustworthy majority, and brings
// names that some bricks lack to all of them.
import { counted } from '../../../../../shared/lib/counted.ts';
import type { Difference } from '../../../../../shared/model/report/scrub.ts';
import { isOptionOn } from '../../../../../shared/model/volume/volume.ts';
import { isAllowedBy } from '../../../chores/stops.ts';
import {
  brickSpec,
  bricksOf,
  type ClusterVolume,
  type Subvolume,
  volumeByName,
} from '../../../cluster/cluster.ts';
import { areHealsWrong, differencesOf } from '../../../cluster/scrubs.ts';
import { listBricks, listed } from '../../../cluster/wording.ts';
import { closedFileGates } from '../../../gates/file-repair-gates.ts';
import { policyOf } from '../../../plans/policy-of.ts';
import { awaitsHeal, crashedSetsOf, hasCrashed } from '../../../redundancy/crashed-bricks.ts';
import { typedPath } from '../copy-parts.ts';
import type { Draft, NoDraft, Repair } from '../repair.ts';
import { draftForVolume, type VolumeRepairContext } from '../volume-parts.ts';
import { isPreference, versionRules } from './choose-version.ts';
import { type CopySet, differingFiles } from './differing-files.ts';
import { levelSteps } from './level-steps.ts';
import { type Selection, selectFiles } from './select-files.ts';
import { labelOf, showDifferences } from './show-differences.ts';

export const levelDifferences: Repair = {
  summary: 'Make the copies equal, and save those that lose',
  choices: ['keep', 'paths', 'discard'],
  steps: ['level-copies'],
  // After a crash of all servers, other plans wait for equal copies.
  passesPlans: true,
  draft: draftForVolume(draft),
  // Its last steps are the proof for its files. The scrub then finds the rest.
  isPartial: () => true,
  whyNotEnded: () => null,
  unattended({ state, cluster, finding }) {
    const volume = volumeByName(cluster, finding.subject);
    if (volume === undefined || !areHealsWrong(state, volume) || crashedSetsOf(volume).length > 0)
      return null;
    return isAllowedBy('repair-heals', policyOf(state, volume.volume.name)) ? 'start' : null;
  },
};

const mostOffers = 100;

function draft(context: VolumeRepairContext): Draft | NoDraft {
  const { state, cluster, volume, choices } = context;
  const { name } = volume.volume;
  const sets = differencesOf(state, volume);
  const all = sets.flatMap(({ subvolume, differences }) => {
    const set = copySetOf(subvolume, volume);
    return differences.map((difference) => ({ ...difference, set }));
  });
  if (sets.some(({ isComparing }) => isComparing))
    return { refusal: `the copies are being compared; wait for that with mortar volume scrub ${name}` };
  if (all.length === 0) return { refusal: `no brick lists the differences; run mortar volume scrub ${name}` };
  const unseen = bricksOf(volume).filter(({ server }) => server === null);
  if (unseen.length > 0) return { refusal: `no agent reports ${listBricks(unseen)}` };

  const keep = choices.keep?.split(',') ?? [];
  const unhealed = crashedSetsOf(volume)
    .filter(awaitsHeal)
    .flatMap(({ crashed }) => crashed.map(({ member }) => member));
  const crash =
    unhealed.length === 0
      ? []
      : [
          `${listBricks(unhealed)} crashed, and can be healed from the other bricks: mortar repair brick-crashed ${name}`,
        ];
  const unknown = keep.find((word) => !isPreference(word, bricksOf(volume)));
  if (unknown !== undefined)
    return {
      refusal: `"${unknown}" is not a brick or server of ${name}, nor one of ${versionRules.join(', ')}`,
    };
  const paths = choices.paths?.map(typedPath);
  const discard = choices.discard?.map(typedPath) ?? [];
  const stray = [...(paths ?? []), ...discard].find((typed) => !all.some((each) => isCovered(each, typed)));
  if (stray !== undefined)
    return {
      refusal: `no listed difference is at ${stray}; a directory with a final "/" stands for all in it`,
    };

  const total = sets.reduce((sum, { found }) => sum + found.count, 0);
  const selection = selectFiles(
    differingFiles(all),
    (difference) => paths?.some((typed) => isCovered(difference, typed)) ?? true,
    {
      keep,
      mayLeave: (difference, isReadable) =>
        discard.some((typed) =>
          isReadable ? typed === difference.path && typed !== '/' : isCovered(difference, typed),
        ),
    },
    all.length >= total,
  );
  const servers = bricksOf(volume).flatMap(({ server, brick }) =>
    brick.isArbiter ? [] : (server?.name ?? []),
  );
  const offers = {
    keep: [...versionRules, ...new Set(servers)],
    discard: all.flatMap(({ path, copies }) => (copies.includes(null) ? path : [])).slice(0, mostOffers),
  };
  const hints = { offers, details: showDifferences(selection) };
  if (crash.length > 0 && keep.length === 0)
    return { offers, refusal: `${crash}; to choose copies yourself, add --keep` };
  const advice = adviceOn(selection, [...new Set(servers)]);
  if (selection.settled.length === 0) return { ...hints, refusal: advice.join('; ') };
  const count = selection.settled.flatMap(({ differences }) => differences).length;
  return {
    ...hints,
    steps: levelSteps(selection.settled, context),
    reasons: [
      ...crash,
      ...describeOnlyCopies(selection),
      ...(count < total
        ? [`this plan repairs ${count} of ${total} names; repeat the repair for the others`]
        : []),
      ...advice,
    ],
    obstacles: closedFileGates(cluster, volume, 'discard'),
  };
}

function copySetOf({ index, bricks }: Subvolume, { volume }: ClusterVolume): CopySet {
  const isDispersed = volume.kind === 'disperse';
  return {
    bricks,
    first: index * bricks.length,
    needed: isDispersed ? volume.disperseCount - volume.redundancyCount : 1,
    isDispersed,
    // With this option all bricks store the time of the client, and otherwise their own.
    timeErrorMs: isOptionOn(volume, 'features.ctime', true) ? 0 : 1_000,
  };
}

function isCovered({ path, shardOf = path }: Difference, typed: string): boolean {
  return [path, shardOf].some(
    (each) => each === typed || (typed.endsWith('/') && `${each}/`.startsWith(typed)),
  );
}

/** What the plan brings into the volume from a single brick, by brick. */
function describeOnlyCopies({ settled }: Selection): string[] {
  const only = settled.flatMap(({ names, changes }) =>
    [...names].flatMap(([difference, { kept }]) => {
      const holders = difference.set.bricks.filter(
        ({ brick }, at) => difference.copies[at] && !brick.isArbiter,
      );
      const isRenamed = changes.some(({ change }) => change.fate.kind === 'rename');
      return holders.length === 1 && kept && !isRenamed
        ? holders.map(({ brick }) => ({ brick, difference }))
        : [];
    }),
  );
  return [...Map.groupBy(only, ({ brick }) => brickSpec(brick))].map(([brick, own]) => {
    const labels = [...new Set(own.map(({ difference }) => labelOf(difference)))];
    return `only ${brick} has ${listed(labels)}; the plan copies ${own.length > 1 ? 'them' : 'it'} to the other bricks, so --discard what was deleted on purpose`;
  });
}

/** A lost overwrite leaves the time and the size alone. A brick without a crash then decides, and otherwise the majority. */
function adviseKeep(set: CopySet | undefined, servers: readonly string[]): string[] {
  const spared = set?.bricks.some(hasCrashed)
    ? set.bricks.flatMap((member) =>
        hasCrashed(member) || member.brick.isArbiter ? [] : (member.server?.name ?? []),
      )
    : [];
  return [...new Set(['newest', 'largest', ...spared, 'majority', ...servers.slice(0, set?.needed)])];
}

function adviceOn({ skipped }: Selection, servers: readonly string[]): string[] {
  const [first] = skipped;
  if (first === undefined) return [];
  const [{ differences }, why] = first;
  const reasons = [...skipped.values()];
  const rules = adviseKeep(differences[0]?.set, servers).join(',');
  return [
    `${counted(skipped.size, 'file')} ${skipped.size > 1 ? 'are' : 'is'} skipped, such as ${differences.map(labelOf)[0]}: ${why}`,
    ...(reasons.some((each) => /majority|choose/.test(each))
      ? [`choose with --keep, whose words apply in their order, for example --keep ${rules}`]
      : []),
    ...(reasons.some((each) => /too few|only the arbiter|different writes/.test(each))
      ? ['--discard / gives up all that cannot be read, and nothing else']
      : []),
  ];
}
