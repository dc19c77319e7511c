// Keeps the machine in the state that the newest bundle describes. A bundle is verified, stored, written to the machine, and marked as
// written, in this order, so the next start can continue after a crash. Each part is checked regularly. Manual edits are reverted, or kept
// and reported, as the bundle says.

import { canonicalJson } from '../../../shared/lib/canonical-json.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { type Bundle, hashOfContent } from '../../../shared/model/configuration/bundle.ts';
import type { ConfigurationState } from '../../../shared/model/configuration/configuration-state.ts';
import { type PartKind, partKinds } from '../../../shared/model/configuration/part-kinds.ts';
import type { Dismissal } from '../../../shared/model/configuration/retired-server.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { GatewayNeed } from '../../../shared/model/report/firewall.ts';
import type { OfferedSlot } from '../../../shared/model/report/offered-slot.ts';
import { mostNames } from '../../../shared/model/report/report.ts';
import type { SignedBundle } from '../../../shared/protocol/messages.ts';
import type { LookValue } from '../../../shared/protocol/privileged.ts';
import { isNotice } from '../../../shared/protocol/signing.ts';
import { warnOfFailure } from '../../../shared/runtime/failures.ts';
import { createPeriodic } from '../../../shared/runtime/periodic.ts';
import type { EpochStore } from '../host/epoch-store.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { createTurns } from '../host/turns.ts';
import { verifyBundle, verifyDismissal, whyNotTaken } from './admit-bundle.ts';
import { openBundleStore, type TakenBundle } from './bundle-store.ts';
import { gatewayNeeds } from './gateway-needs.ts';
import type { Part, Wanted } from './part.ts';
import { createPartReconciler, type PartReconciler } from './part-reconciler.ts';
import { dismissedBundle } from './retired/dismissed-bundle.ts';

/** The agent's looks find most manual edits earlier. */
const checkEveryMs = 60_000;
/** The interval while a part could not be applied or is on trial. */
const retryEveryMs = 5_000;
/** The coordinator sends one at a time, and repeats it after some seconds. */
const maxWaiting = 4;

export interface ReconcilerEdges extends Pick<HostEdges, 'filesystem' | 'stateDirectory' | 'clock' | 'log'> {
  server: ServerName;
  readPublicKey(signed: SignedBundle): Promise<string>;
  epochs: EpochStore;
  /** The UUID of this host's glusterd; null if it has none. */
  readOwnPeer(): Promise<string | null>;
  /** They are written in the order of `partKinds`. */
  parts: { readonly [K in PartKind]: Part<K> };
}

type Reconcilers = { readonly [K in PartKind]: PartReconciler<K> };

export interface ConfigurationReconciler {
  /**
   * Accepts a bundle and writes it to the machine. Also accepts the notice of a new key, which changes nothing on the machine. Throws
   * MortarError('order-refused') if the bundle is not valid for this server now. A dismissal resolves only when GlusterFS has stopped.
   */
  take(signed: SignedBundle): Promise<void>;
  /** The slots that the newest bundle offers for bricks. */
  slots(): readonly OfferedSlot[];
  /** The traffic that the gateways of the newest bundle need. */
  gatewayNeeds(): GatewayNeed[];
  /** Returns the accepted bundle and whether it is applied. A manual edit starts the next check at once. */
  look(): Promise<LookValue<'configuration'>>;
  /** Stops the checks; resolves when no write is in progress. */
  stop(): Promise<void>;
}

/** Creates the reconciler for the state directory and starts its checks. */
export async function startConfigurationReconciler(edges: ReconcilerEdges): Promise<ConfigurationReconciler> {
  const { clock, log, parts } = edges;
  const store = await openBundleStore(edges.filesystem, edges.stateDirectory);
  const reconcilers = createReconcilers(edges);
  const turns = createTurns(maxWaiting);
  const periodic = createPeriodic({
    clock,
    periodMs: () => (isAsWanted ? checkEveryMs : retryEveryMs),
    task: () => turns.take(reconcile),
    onError: warnOfFailure(log, 'cannot apply the configuration'),
  });
  /** Whether the last check found or restored each part. */
  let isAsWanted = false;
  let isStopped = false;

  async function take(signed: SignedBundle): Promise<void> {
    const publicPem = await edges.readPublicKey(signed);
    // A notice only announces the key, which is known now.
    if (isNotice(signed, publicPem)) return;
    const dismissal = verifyDismissal(signed, publicPem, edges.server);
    if (dismissal !== null) return dismiss(dismissal);
    const verified = verifyBundle(signed, publicPem, edges.server);
    if (!verified.ok) throw new MortarError('order-refused', verified.sentence);
    const { bundle } = verified;
    const known = store.newest();
    const why = whyNotTaken(bundle, known?.bundle ?? null, edges.epochs.highest());
    if (why !== null) throw new MortarError('order-refused', why);
    await edges.epochs.raise(bundle.epoch);
    if (bundle.generation !== known?.bundle.generation) {
      await store.keep({ bundle, applied: stillApplied(bundle, known) });
      log.info({ generation: bundle.generation }, 'accepted a configuration');
    }
    await apply();
  }

  async function dismiss({ retired }: Dismissal): Promise<void> {
    // With another UUID, this is a new server of the same name, or the dismissal is replayed.
    if (((await edges.readOwnPeer()) ?? retired.peer) !== retired.peer) return;
    const known = store.newest();
    const bundle = dismissedBundle(known?.bundle ?? null, retired);
    await store.keep({ bundle, applied: stillApplied(bundle, known) });
    log.warn({}, 'this server is retired: stopping glusterd, its bricks and its mounts');
    await apply();
    const { state, problem } = await reconcilers.retired.look(wantedOf('retired', bundle), true);
    if (state !== 'applied') throw new MortarError('command-failed', problem ?? 'GlusterFS has not stopped');
  }

  async function apply(): Promise<void> {
    await reconcile();
    if (!isStopped) periodic.start();
    // The timer may still have the interval of the last configuration.
    if (!isAsWanted) periodic.trigger();
  }

  /** Checks and fixes each part once. */
  async function reconcile(): Promise<void> {
    isAsWanted = false;
    const results: boolean[] = [];
    for (const kind of partKinds) results.push(await reconcileOne(kind));
    isAsWanted = results.every(Boolean);
  }

  async function reconcileOne<K extends PartKind>(kind: K): Promise<boolean> {
    const taken = store.newest();
    if (taken === null) return true;
    const { drift } = taken.bundle.content;
    const wasApplied = taken.applied.has(kind);
    const isThere = await reconcilers[kind].reconcile(wantedOf(kind, taken.bundle), { wasApplied, drift });
    // Marked after the write. A crash in between repeats the write, which has no effect.
    if (isThere && !wasApplied) await store.keep({ ...taken, applied: new Set([...taken.applied, kind]) });
    return isThere;
  }

  async function look(): Promise<LookValue<'configuration'>> {
    const taken = store.newest();
    if (taken === null) return { state: { generation: 0, hash: null, parts: {} }, names: [], slots: [] };
    const { generation, content } = taken.bundle;
    const lookAt = async <K extends PartKind>(kind: K) =>
      [kind, await reconcilers[kind].look(wantedOf(kind, taken.bundle), taken.applied.has(kind))] as const;
    const parts: ConfigurationState['parts'] = Object.fromEntries(await Promise.all(partKinds.map(lookAt)));
    if (Object.values(parts).some(({ state }) => state === 'drifted')) periodic.trigger();
    const names = content.hosts.flatMap((entry) => entry.names).slice(0, mostNames);
    return { state: { generation, hash: hashOfContent(content), parts }, names, slots: content.slots ?? [] };
  }

  if (store.newest() !== null) {
    for (const kind of partKinds) await parts[kind].begin();
    periodic.start();
  }
  return {
    async take(signed) {
      const turn = turns.take(() => take(signed));
      if (turn === null)
        throw new MortarError('conflict', `the limit of ${maxWaiting} pending configurations is reached`);
      await turn;
    },
    look,
    slots: () => store.newest()?.bundle.content.slots ?? [],
    gatewayNeeds: () => gatewayNeeds(store.newest()?.bundle.content ?? {}),
    async stop() {
      isStopped = true;
      await periodic.stop();
      await turns.idle();
      for (const kind of partKinds) await parts[kind].stop();
    },
  };
}

function createReconcilers(edges: ReconcilerEdges): Reconcilers {
  const { parts } = edges;
  return {
    hosts: createPartReconciler(parts.hosts, edges),
    firewall: createPartReconciler(parts.firewall, edges),
    mounts: createPartReconciler(parts.mounts, edges),
    nfs: createPartReconciler(parts.nfs, edges),
    s3: createPartReconciler(parts.s3, edges),
    retired: createPartReconciler(parts.retired, edges),
  };
}

/** A part that did not change was written before, so a difference in it is a manual edit. */
function stillApplied({ content }: Bundle, known: TakenBundle | null): Set<PartKind> {
  const isAsBefore = (kind: PartKind) =>
    canonicalJson(known?.bundle.content[kind] ?? null) === canonicalJson(content[kind] ?? null);
  return new Set(partKinds.filter((kind) => known?.applied.has(kind) && isAsBefore(kind)));
}

function wantedOf<K extends PartKind>(kind: K, { content, generation }: Bundle): Wanted<K> {
  return { content: content[kind], generation };
}
