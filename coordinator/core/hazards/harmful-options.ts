// The options, alone or combined, with which ordinary programs read wrong data. Mortar does not set them, and reports those that are set.
// test/lab/remedies/harmful-options.test.ts tries them on real clients.

import type { FindingCode } from '../../../shared/model/findings/finding.ts';
import { isOptionOn, isSharded, type Volume } from '../../../shared/model/volume/volume.ts';
import { bricksOf, type ClusterVolume } from '../cluster/cluster.ts';

/** What decides whether an option does harm. */
export interface Tuning extends Pick<Volume, 'options'> {
  readonly kind?: Volume['kind'];
  readonly hasShards?: boolean;
}

export interface HarmfulOption {
  readonly option: string;
  /** Its harmful values, and the other conditions. It follows the name of the option. */
  readonly when: string;
  /** A clause. */
  readonly harm: string;
  /** The value that ends the harm. It is the default, except for sharding. */
  readonly cure: string;
  /** The finding, if it has one of its own. */
  readonly code?: FindingCode;
  isSet(tuning: Tuning): boolean;
}

type Condition = Pick<HarmfulOption, 'option' | 'when' | 'cure' | 'isSet'>;

const on = (option: string): Condition => ({
  ...{ option, when: 'is on', cure: 'off' },
  isSet: (tuning) => isOptionOn(tuning, option, false),
});
const off = (option: string): Condition => ({
  ...{ option, when: 'is off', cure: 'on' },
  isSet: (tuning) => !isOptionOn(tuning, option, true),
});
const aboveOne = (option: string): Condition => ({
  ...{ option, when: 'is above 1', cure: '1' },
  isSet: ({ options }) => Number(options[option]) > 1,
});
const modeIn = (value: string): number => Number(value.replace(/^0(?=\d)/, '0o'));
const notMode = (option: string, cure: string): Condition => ({
  ...{ option, when: `is not ${cure}`, cure },
  isSet: ({ options }) => modeIn(options[option] ?? cure) !== modeIn(cure),
});

function only(condition: Condition, when: string, holds: (tuning: Tuning) => boolean): Condition {
  return {
    ...condition,
    when: `${condition.when} ${when}`,
    isSet: (tuning) => condition.isSet(tuning) && holds(tuning),
  };
}

const isDispersed = ({ kind }: Tuning): boolean => kind === 'disperse';
const isNotified = on('features.cache-invalidation').isSet;
const dropsCache = (tuning: Tuning): boolean =>
  isNotified(tuning) && isOptionOn(tuning, 'performance.cache-invalidation', false) && !isDispersed(tuning);

const oldContent = 'a client keeps reading old content after another has changed a file';
const newModes = 'older files and directories get another mode when they are healed or moved';

export const forcedMode: HarmfulOption = {
  ...notMode('storage.force-create-mode', '0000'),
  harm: 'clients would read some files as empty',
  code: 'mode-forced',
};

export const harmfulOptions: readonly HarmfulOption[] = [
  {
    ...{ option: 'features.shard', when: 'is off while the bricks have shards', cure: 'on' },
    harm: 'clients read only the first shard of large files',
    code: 'sharding-off',
    isSet: (tuning) => tuning.hasShards === true && !isSharded(tuning),
  },
  forcedMode,
  { ...notMode('storage.force-directory-mode', '0000'), harm: newModes },
  { ...notMode('storage.create-mask', '0777'), harm: newModes },
  { ...notMode('storage.create-directory-mask', '0777'), harm: newModes },
  ...['data', 'metadata', 'entry'].map((part) => ({
    ...only(
      on(`cluster.${part}-self-heal`),
      'for replicas',
      ({ kind }) => kind === 'replicate' || kind === 'arbiter',
    ),
    harm: 'after a crash, a client that only reads can overwrite the good copies',
  })),
  { ...on('network.compression'), harm: 'clients can read and write corrupt data' },
  { ...off('performance.stat-prefetch'), harm: oldContent },
  { ...off('performance.global-cache-invalidation'), harm: oldContent },
  { ...on('performance.md-cache-pass-through'), harm: oldContent },
  { ...on('performance.io-cache'), harm: oldContent },
  {
    ...only(on('performance.cache-invalidation'), 'for a dispersed volume', isDispersed),
    harm: oldContent,
  },
  {
    ...only(
      aboveOne('performance.md-cache-timeout'),
      'for a dispersed volume, or without both features.cache-invalidation and performance.cache-invalidation',
      (tuning) => !dropsCache(tuning),
    ),
    harm: 'a client keeps seeing the old size and mode after another has changed a file',
  },
  {
    ...only(
      on('performance.nl-cache'),
      'without features.cache-invalidation',
      (tuning) => !isNotified(tuning),
    ),
    harm: 'a client does not find files that another has created',
  },
];

export function hasShards(whole: ClusterVolume): boolean {
  return bricksOf(whole).some(({ seen }) => seen?.hasShards);
}

export function harmfulOptionsOf(whole: ClusterVolume): HarmfulOption[] {
  const tuning = { ...whole.volume, hasShards: !isSharded(whole.volume) && hasShards(whole) };
  return harmfulOptions.filter(({ isSet }) => isSet(tuning));
}

/** Why the volume `name` must not get the `changes`, in one sentence; null if they add no harm. */
export function whyHarmful(name: string, before: Tuning, changes: Volume['options']): string | null {
  const after = { ...before, options: { ...before.options, ...changes } };
  const added = harmfulOptions.find(({ isSet }) => isSet(after) && !isSet(before));
  return added === undefined
    ? null
    : `Mortar does not set this for ${name}: if ${added.option} ${added.when}, ${added.harm}`;
}
