// The settings of a policy for a form, and the effect of changed settings on the decisions about volumes, PURE.
import { type Static, Type } from 'typebox';
import { VolumeName } from '../../../shared/model/names.ts';
import { Risk } from '../../../shared/model/plan/risk.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { changeIn, PolicyChange } from '../../../shared/model/policy/policy-change.ts';
import { policyProblems } from '../../../shared/model/policy/policy-problems.ts';
import { readPolicyTable } from '../../../shared/model/policy/policy-table.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import { decisionKinds } from '../../../shared/model/volume/volume-words.ts';
import { expiryRisks } from '../../core/chores/snapshot-retention.ts';
import type { ClusterVolume } from '../../core/cluster/cluster.ts';
import type { State } from '../../core/cluster/state.ts';
import { decideGrowth } from '../../core/decisions/decide-growth.ts';
import { policyOf } from '../../core/plans/policy-of.ts';
import type { Current } from '../../loop/current.ts';
import { Count } from './page.ts';
import { PolicyWarning, viewWarning } from './policy-warning.ts';
import { decisionOn } from './volume-view.ts';

/** A change of the default policy may concern hundreds of volumes. Each decision looks at all slots. */
const mostVolumes = 50;

export const PolicySettingView = Type.Object({
  /** In the notation of the command line: `level.freePercent`. */
  key: Type.String(),
  fallback: Type.String({ description: 'The default; `none` for no value.' }),
  description: Type.String(),
  choices: Type.Array(Type.String(), { description: 'The valid words; empty for numbers and free text.' }),
});

export type PolicySettingView = Static<typeof PolicySettingView>;

export const PolicyPreviewView = Type.Object({
  /** The settings as JSON, for `changePolicy` or `changeCluster`. Null if there are problems. */
  change: Nullable(PolicyChange),
  /** Why the policy would be refused, one sentence each. */
  problems: Type.Array(Type.String()),
  /** The decisions with the current and the changed policy, of at most 50 volumes. Empty if there are problems. */
  effects: Type.Array(
    Type.Object({
      volume: VolumeName,
      before: OneOf(decisionKinds),
      after: OneOf(decisionKinds),
      sentence: Type.String(),
    }),
  ),
  /** The number of volumes with this policy. */
  volumes: Count,
  ...PolicyWarning,
  risks: Type.Optional(Type.Array(Risk, { description: 'Saving then needs `expireSnapshots=true`.' })),
});
export type PolicyPreviewView = Static<typeof PolicyPreviewView>;

export const PolicyPreviewRequest = {
  volume: Nullable(VolumeName),
  settings: Type.Record(Type.String({ pattern: '^[A-Za-z.]{1,64}$' }), Type.String({ maxLength: 4_096 }), {
    maxProperties: 100,
    description: 'Texts by key, as on the command line: `"holdSeconds": "5m"`.',
  }),
  reset: Type.Optional(
    Type.Boolean({ description: 'Start from the default policy, as `resetPolicy` does.' }),
  ),
};

interface Changed {
  readonly volume: VolumeName | null;
  readonly settings: Readonly<Record<string, string>>;
  readonly reset?: boolean;
}

/**
 * Returns the effect of changed settings on one volume, or on all volumes with the default policy. It waits for `pause` between two volumes,
 * because each decision looks at all slots.
 */
export async function previewPolicy(
  current: Current,
  { volume, settings, reset }: Changed,
  pause: () => Promise<unknown>,
): Promise<PolicyPreviewView> {
  const { state, cluster } = current;
  const present = volume === null || reset ? state.intent.defaults : policyOf(state, volume);
  const { policy, problems: invalid } = readPolicyTable(present, settings);
  const problems = invalid.length > 0 ? invalid.map(({ sentence }) => sentence) : policyProblems(policy);
  const texts = Object.entries(settings).map(([key, text]) => `${key}=${text}`);
  const affected = cluster.volumes.filter(({ volume: { name } }) =>
    volume === null ? !state.policies.has(name) : name === volume,
  );
  const changed = withPolicy(state, volume, policy);
  const decide = (from: State, of: ClusterVolume) => decideGrowth(from, cluster, of, false).decision;
  const effects: PolicyPreviewView['effects'] = [];
  for (const each of problems.length > 0 ? [] : affected.slice(0, mostVolumes)) {
    const { name } = each.volume;
    const { kind, sentence } = decide(changed, each);
    const { kind: before } = decisionOn(current, name) ?? decide(state, each);
    effects.push({ volume: name, before, after: kind, sentence });
    await pause();
  }
  const risks = problems.length > 0 ? [] : risksOfPolicy(current, volume, policy);
  return {
    change: problems.length > 0 ? null : changeIn(present, texts),
    problems,
    effects,
    volumes: affected.length,
    ...(problems.length === 0 && viewWarning(policy, volume)),
    ...(risks.length > 0 && { risks }),
  };
}

/** The risks of setting the policy of `volume`, or the default policy if that is null. */
export function risksOfPolicy(
  { state, cluster }: Current,
  volume: VolumeName | null,
  policy: Policy,
): Risk[] {
  return expiryRisks(state, withPolicy(state, volume, policy), cluster);
}

function withPolicy(state: State, volume: VolumeName | null, policy: Policy): State {
  return volume === null
    ? { ...state, intent: { ...state.intent, defaults: policy } }
    : { ...state, policies: new Map(state.policies).set(volume, policy) };
}
