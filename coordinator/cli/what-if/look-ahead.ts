// Runs the coordinator's decision code on the simulated cluster in a file.
import { didYouMean } from '../../../shared/lib/did-you-mean.ts';
import { inputLimits } from '../../../shared/lib/input-limits.ts';
import { riskOfMoves, unattendedMoves } from '../../../shared/model/policy/unattended-moves.ts';
import { checkConfig, configError } from '../../../shared/runtime/config-file.ts';
import { readSettings } from '../../../shared/runtime/input/parse-settings.ts';
import { withTypedTexts } from '../../../shared/runtime/input/typed-texts.ts';
import { describePlainSizes } from '../../../shared/runtime/plain-sizes.ts';
import type { DescribedCluster } from '../../core/what-if/described-cluster.ts';
import type { Outlook } from '../../core/what-if/outlook.ts';
import { simulate } from '../../core/what-if/simulate.ts';
import { describeUnknownTags, tagsIn } from '../unknown-tags.ts';
import { ClusterFile } from './cluster-file.ts';
import { describeCluster } from './describe-cluster.ts';
import { findTooMany } from './size-limits.ts';

/** Files of earlier versions have numbers of bytes there. */
const plainKeys = ['servers.*.disks.*.size', 'volumes.*.size', 'volumes.*.used', 'volumes.*.growth_per_day'];

const remedy = 'begin with the example in mortar what-if --help';

/**
 * Returns the outlook for the cluster in the file at `path`, and whether its days have dates. Throws MortarError: `bad-input` if the file
 * is unreadable, `bad-config` for mistakes in it, each with its line.
 */
export async function lookAhead(
  path: string,
  warn: (sentence: string) => void,
): Promise<{ outlook: Outlook; hasDates: boolean }> {
  const parsed = withTypedTexts(await readSettings(path, remedy), ClusterFile);
  const file = checkConfig(parsed, ClusterFile);
  const tooMany = findTooMany(file);
  if (tooMany !== null) throw configError(parsed, [tooMany]);
  const { cluster, problems } = describeCluster(file);
  if (problems.length > 0) throw configError(parsed, problems);
  const warning = describePlainSizes(parsed, plainKeys);
  if (warning !== null) warn(warning);
  for (const sentence of describeUnknownNames(cluster)) warn(sentence);
  const [moves] = cluster.volumes.flatMap(({ name, policy }) => unattendedMoves(policy, name) ?? []);
  if (moves !== undefined) warn(`${moves.sentence}. ${riskOfMoves}`);
  return { outlook: simulate(cluster), hasDates: file.start !== undefined };
}

/** A policy that excludes a misspelt tag or server excludes nothing. */
function describeUnknownNames({ servers, volumes }: DescribedCluster): string[] {
  const names = servers.map(({ name }) => name);
  const excluded = new Set(volumes.flatMap(({ policy }) => policy.placement.excludeServers));
  const tags = volumes.flatMap(({ policy }) => tagsIn(policy));
  const disks = servers.flatMap((server) => server.disks);
  return [
    ...describeUnknownTags(tags, disks),
    ...[...excluded.difference(new Set(names))]
      .slice(0, inputLimits.problems)
      .map((name) => `placement.excludeServers: there is no server ${name}${didYouMean(name, names)}`),
  ];
}
