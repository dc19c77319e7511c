// Loads intents.db. A row that this version of Mortar cannot read is kept for the version that wrote it, skipped and reported, because one
// row must not prevent the coordinator from starting. Its replacement is always more restrictive.

import { Value } from 'typebox/value';
import { isRecord, mergePatch } from '../../shared/lib/merge-patch.ts';
import { ServerConfiguration } from '../../shared/model/configuration/server-configuration.ts';
import { Declaration } from '../../shared/model/declared/declared-cluster.ts';
import { Mute } from '../../shared/model/findings/mute.ts';
import { keepFitting } from '../../shared/model/keep-fitting.ts';
import type { VolumeName } from '../../shared/model/names.ts';
import { Order, Outcome } from '../../shared/model/plan/order.ts';
import { PlanRecord } from '../../shared/model/plan/plan.ts';
import { ProvidedDisk } from '../../shared/model/plan/provided-disk.ts';
import { ClusterIntent, defaultClusterIntent } from '../../shared/model/policy/cluster-intent.ts';
import { completePolicy, Policy } from '../../shared/model/policy/policy.ts';
import { Partially } from '../../shared/model/schema.ts';
import { noShares, ShareIntents } from '../../shared/model/share/share-intents.ts';
import { KnownVolume } from '../../shared/model/volume/known-volume.ts';
import { VolumeScrubs } from '../../shared/model/volume/scrub-record.ts';
import { tryOrNull } from '../../shared/runtime/failures.ts';
import type { LeftOut } from '../core/cluster/own-condition.ts';
import { type Statements, scrubsPrefix, sharingKey, volumePrefix } from './intent-statements.ts';
import type { StoredIntents } from './store.ts';
import { type Row, rowReaderOf } from './stored-json.ts';

export const readPlan = rowReaderOf(PlanRecord);
const readPolicy = rowReaderOf(Policy, completePolicy);
const readIntent = rowReaderOf(ClusterIntent, completeIntent);
/** Here and in policies, a setting that is not stored has its default, so a new one needs no migration. */
const readDeclaration = rowReaderOf(Declaration, (stored) => Value.Default(Declaration, stored));
const readConfiguration = rowReaderOf(ServerConfiguration);
const readDisk = rowReaderOf(ProvidedDisk);
const readShareIntents = rowReaderOf(ShareIntents);
const readScrubs = rowReaderOf(VolumeScrubs);
const readVolume = rowReaderOf(KnownVolume);
const readMute = rowReaderOf(Mute);
const readOrder = rowReaderOf(Order);
const readOutcome = rowReaderOf(Outcome);

export function loadIntents(sql: Statements): StoredIntents {
  const leftOut: LeftOut[] = [];

  /** The value of a row; if it cannot be read, the result of `rest`. */
  function take<T, R>(
    row: Row<T>,
    about: Omit<LeftOut, 'problem' | 'instead'>,
    rest: (stored: unknown) => R,
  ): T | R {
    if ('value' in row) return row.value;
    const instead = rest(row.stored);
    leftOut.push({ ...about, problem: row.problem, instead });
    return instead;
  }
  const nothing = () => null;

  const policies = sql.getPolicies.all().map(({ volume, policy }) => {
    const about = { kind: 'policy', name: volume } as const;
    return [volume, take(readPolicy(policy), about, knownPolicy)] as const;
  });
  const plans = sql.getPlans.all().flatMap(({ id, isOpen, record }) => {
    const row = readPlan(record);
    const { status } = ('problem' in row ? (row.stored ?? {}) : {}) as { status?: unknown };
    const kind = isOpen === 0 ? 'ended-plan' : status === 'proposed' ? 'proposal' : 'plan';
    const plan = take(row, { kind, name: id }, nothing);
    return plan === null ? [] : [[id, plan] as const];
  });
  const configurations = sql.getConfigurations.all().flatMap(({ server, configuration }) => {
    const known = take(readConfiguration(configuration), { kind: 'configuration', name: server }, nothing);
    return known === null ? [] : [[server, known] as const];
  });
  const providedDisks = sql.getDisks.all().flatMap(({ name, disk }) => {
    const known = take(readDisk(disk), { kind: 'provided-disk', name }, nothing);
    return known === null ? [] : [[name, known] as const];
  });
  const scrubs = sql.getPrefixed.all(scrubsPrefix).flatMap(({ key, value }) => {
    const known = take(readScrubs(value), { kind: 'scrubs', name: key.slice(scrubsPrefix.length) }, nothing);
    return known === null ? [] : [[known.volumeId, known] as const];
  });
  // The next report replaces an unreadable one.
  const volumes = sql.getPrefixed.all(volumePrefix).flatMap(({ key, value }) => {
    const row = readVolume(value);
    return 'value' in row ? [[key.slice(volumePrefix.length) as VolumeName, row.value] as const] : [];
  });
  const mutes = sql.getMutes.all().flatMap(({ mute }) => {
    const row = readMute(mute);
    const { until } = ('problem' in row ? (row.stored ?? {}) : {}) as { until?: unknown };
    const about = { kind: 'mute', name: mute, ...(typeof until === 'number' ? { until } : {}) } as const;
    return take(row, about, nothing) ?? [];
  });
  const intent = sql.getIntent.get()?.intent;
  const sharing = sql.getMeta.get(sharingKey)?.value;
  const declaration = sql.getDeclaration.get()?.declaration;
  return {
    intent:
      intent === undefined
        ? defaultClusterIntent
        : take(readIntent(intent), { kind: 'cluster', name: 'cluster' }, knownIntent),
    declaration:
      declaration === undefined
        ? null
        : take(readDeclaration(declaration), { kind: 'declaration', name: 'declaration' }, nothing),
    configurations: new Map(configurations),
    providedDisks: new Map(providedDisks),
    sharing:
      sharing === undefined
        ? noShares
        : (take(readShareIntents(sharing), { kind: 'shares', name: 'shares' }, nothing) ?? noShares),
    scrubs: new Map(scrubs),
    knownVolumes: new Map(volumes),
    mutes,
    policies: new Map(policies),
    plans: new Map(plans),
    ...loadOrders(sql, new Set(plans.map(([id]) => id))),
    leftOut,
  };
}

/**
 * The orders of the open `plans`, at most one for each step: the order itself, or its outcome. Unreadable rows are skipped, and their steps
 * are ordered again.
 */
function loadOrders(sql: Statements, plans: ReadonlySet<string>): Pick<StoredIntents, 'outbox' | 'outcomes'> {
  const outbox: Order[] = [];
  const outcomes = new Map<string, Outcome>();
  for (const { id, plan, body, outcome } of sql.getOrders.all()) {
    if (!plans.has(plan)) continue;
    const order = outcome === null ? readOrder(body) : null;
    const settled = outcome === null ? null : readOutcome(outcome);
    if (order !== null && 'value' in order) outbox.push(order.value);
    if (settled !== null && 'value' in settled) outcomes.set(id, settled.value);
  }
  return { outbox, outcomes };
}

function completeIntent(stored: unknown): unknown {
  const complete = mergePatch(defaultClusterIntent, stored);
  const defaults = isRecord(stored) ? stored.defaults : undefined;
  return defaults === undefined || !isRecord(complete)
    ? complete
    : { ...complete, defaults: completePolicy(defaults) };
}

/** The known parts of a policy. The unknown ones may be limits, so the volume is not expanded automatically. */
function knownPolicy(stored: unknown): Policy {
  const known = partsOf(Policy, stored);
  const policy = completePolicy(known) as Policy;
  return policy.mode === 'auto' ? { ...policy, mode: 'plan' } : policy;
}

/** The unknown parts may be the freeze or a similar restriction, so the cluster is frozen. */
function knownIntent(stored: unknown): ClusterIntent {
  const { defaults, ...known } = (partsOf(ClusterIntent, stored) ?? {}) as Partial<ClusterIntent>;
  const given = (stored as { defaults?: unknown } | undefined)?.defaults ?? defaults;
  const freezeReason = known.freezeReason ?? 'the database was written by another version of Mortar';
  return { ...defaultClusterIntent, ...known, defaults: knownPolicy(given), isFrozen: true, freezeReason };
}

/** The properties of `stored` that match `schema`. */
function partsOf(schema: typeof Policy | typeof ClusterIntent, stored: unknown): unknown {
  return tryOrNull(() => keepFitting(Partially(schema), stored).value) ?? {};
}
