// Accepts a declared cluster. It is compared with the previous one, refused if it would remove something without confirmation, saved with
// its journal entry, and only then acknowledged. Declaring the same cluster again changes nothing.

import { canonicalJson } from '../../shared/lib/canonical-json.ts';
import { sha256Hex } from '../../shared/lib/hash.ts';
import { atOnce, type Parts } from '../../shared/lib/in-parts.ts';
import {
  type Declaration,
  type DeclaredCluster,
  machinesOf,
} from '../../shared/model/declared/declared-cluster.ts';
import { declaredAddressesOf } from '../../shared/model/declared/storage-network.ts';
import type { PlanRecord } from '../../shared/model/plan/plan.ts';
import type { Risk } from '../../shared/model/plan/risk.ts';
import { refusedMounts } from '../core/clients/refused-mounts.ts';
import { volumesNamed } from '../core/cluster/cluster.ts';
import type { State } from '../core/cluster/state.ts';
import { whyTooLarge } from '../core/configuration/compile-bundles.ts';
import { undeclaredAddresses } from '../core/configuration/undeclared-addresses.ts';
import { type Consent, whyClosingUnconfirmed } from '../core/declared/close-for-shares.ts';
import {
  compareDeclarations,
  leftOut,
  leftOutFirewall,
  leftOutMounts,
  leftOutSlots,
  placesIn,
} from '../core/declared/compare-declarations.ts';
import { leftOutNfs } from '../core/declared/compare-nfs.ts';
import { leftOutS3 } from '../core/declared/compare-s3.ts';
import type { DeclarationChange } from '../core/declared/declaration-change.ts';
import { declarationRisks, plannedSteps } from '../core/declared/declaration-risks.ts';
import {
  type DeclaredPolicies,
  declaredPolicies,
  withoutPolicies,
} from '../core/declared/declared-policies.ts';
import { type DeclaredSharing, declaredShares, withoutShares } from '../core/declared/declared-shares.ts';
import { misspeltTags } from '../core/declared/misspelt-tags.ts';
import { mountObstacles } from '../core/declared/mount-obstacles.ts';
import { namesStillInUse } from '../core/declared/names-in-use.ts';
import { newOwnHosts } from '../core/declared/new-own-hosts.ts';
import { withOwnSettings } from '../core/declared/own-settings.ts';
import { consentsIn, type DeclaredPreview, previewDeclared } from '../core/declared/preview-declared.ts';
import { refusedDisks } from '../core/declared/refuse-disks.ts';
import { findShutOut } from '../core/declared/shut-out.ts';
import { proposePlan } from '../core/plans/propose-plan.ts';
import { cutOffBy } from '../core/plans/risks/access-risks.ts';
import { viewCluster } from '../core/view/view-cluster.ts';
import { entryOfPolicy } from './journal-entries.ts';
import type { LiveState } from './live-state.ts';
import { onSameIntents } from './on-same-intents.ts';
import type { RequestEdges } from './request-edges.ts';

/** The maximum number of changes in a journal entry; the full declaration is in the store. */
const mostNamed = 20;

interface DeclarationRefusal {
  /** A JSON pointer into the declaration; null if something is missing from it. */
  readonly pointer: string | null;
  readonly sentence: string;
  /** The name that must be in `remove` to allow this removal. */
  readonly removal?: string;
}

/** The changes and effects of a declaration, and why it is refused. Without refusals it would be accepted. */
export interface DeclarationPreview
  extends Pick<DeclaredPreview, 'pieces' | 'hash'>,
    Pick<DeclaredPolicies, 'policies'>,
    Pick<DeclaredSharing, 'sharing'> {
  readonly changes: readonly DeclarationChange[];
  readonly consents: NonNullable<Declaration['consents']>;
  readonly risks: readonly Risk[];
  readonly cutOff: string[];
  readonly refusals: readonly DeclarationRefusal[];
}

/** A cluster to declare, and the previously declared names that may be missing from it. Without `shown`, the current preview is approved. */
interface DeclarationRequest extends Consent {
  readonly cluster: DeclaredCluster;
  readonly remove: readonly string[];
  /** For an edit of the stored declaration: the subjects of its pieces. Other pending work is neither shown, approved nor retried. */
  readonly only?: readonly string[];
}

export function createDeclaring({ live, clock, commit }: RequestEdges & { readonly live: LiveState }) {
  /** Previews `declare` without changing anything. */
  function* previewInParts({ cluster, remove, only }: DeclarationRequest): Parts<DeclarationPreview> {
    const state = live.snapshot();
    const now = clock.now();
    const before = state.declaration?.cluster ?? null;
    const view = viewCluster(state, now);
    const { policies, ...ofPolicies } = yield* declaredPolicies(state, cluster);
    const shutOut = findShutOut(before, cluster, view);
    const inUse = namesStillInUse(before, cluster, view);
    const tooLarge = whyTooLarge(cluster);
    const sentences = [...inUse, ...(tooLarge === null ? [] : [tooLarge])];
    const edited = editedBy(only, state);
    const declared = {
      ...state,
      declaration: { cluster, changedAt: edited?.changedAt ?? now },
      policies: new Map([...state.policies, ...policies.map((each) => [each.volume, each.policy] as const)]),
    };
    const { sharing, ...ofShares } = yield* declaredShares(declared, view, cluster.shares);
    const after = {
      ...declared,
      ...(sharing === undefined ? {} : { shares: sharing.shares, shareChanges: sharing.changes }),
    };
    const shown = yield* previewDeclared(after, now, edited && only);
    const changes = [
      ...compareDeclarations(withOwnSettings(state, view, cluster).declared, cluster, view.volumes),
      ...[...ofPolicies.changes, ...ofShares.changes, ...shutOut.changes],
      ...(yield* newOwnHosts(state, after, view)),
    ];
    const obstacles = [
      ...undeclaredAddresses(cluster, view).filter(
        ({ machine, address }) => !isDeclared(before, machine, address),
      ),
      ...refusedDisks(before, cluster, view),
      ...refusedMounts(cluster, view),
      ...misspeltTags(cluster, view),
      ...mountObstacles(cluster, viewCluster(after, now)),
      ...[...ofPolicies.problems, ...ofShares.problems, ...shutOut.problems],
      ...shown.problems,
    ];
    yield;
    const risks = yield* declarationRisks(state, after, view, shown.pieces);
    yield;
    return {
      changes,
      risks,
      cutOff: cutOffBy(plannedSteps(shown.pieces), view, after),
      policies,
      ...(sharing !== undefined && { sharing }),
      pieces: shown.pieces,
      consents: consentsIn(shown),
      // The hash includes the changes. If another declaration was applied meanwhile, this one would revert it, so the hashes must differ.
      hash: sha256Hex(canonicalJson([shown.hash, [...changes, ...risks].map(({ sentence }) => sentence)])),
      refusals: [
        ...unsaidRemovals(before, cluster, remove),
        ...sentences.map((sentence) => ({ pointer: null, sentence })),
        ...obstacles,
      ],
    };
  }

  const previewDeclaration = (request: DeclarationRequest) => atOnce(previewInParts(request));

  return {
    previewDeclaration,
    previewInParts,
    /** The preview for `declare`, which must follow without a pause. */
    previewToDeclare: (request: DeclarationRequest) => onSameIntents(live, () => previewInParts(request)),
    /** Declares the cluster unless it is refused. The caller has validated it. */
    declare(
      request: DeclarationRequest,
      who: string,
      preview = previewDeclaration(request),
    ): DeclarationPreview {
      if (preview.refusals.length > 0) return preview;
      if (request.shown !== undefined && request.shown !== preview.hash) {
        const sentence = 'the changes are no longer those of the preview: check them again';
        return { ...preview, refusals: [{ pointer: null, sentence }] };
      }
      const unconfirmed = whyClosingUnconfirmed(live.view(), preview, request);
      if (unconfirmed !== null) return { ...preview, refusals: [{ pointer: null, sentence: unconfirmed }] };
      const now = clock.now();
      // Declaring again retries pending pieces that failed.
      const before = live.view().declaration?.cluster;
      const isNew =
        preview.changes.length > 0 ||
        preview.pieces.length > 0 ||
        before === undefined ||
        compareDeclarations(before, request.cluster).length > 0;
      if (!isNew) return preview;
      const cluster = withoutShares(withoutPolicies(request.cluster));
      const { sharing } = preview;
      const edited = editedBy(request.only, live.view());
      const kept = edited?.consents?.filter(({ subject }) => !request.only?.includes(subject)) ?? [];
      const cutOff = edited?.cutOff ?? preview.cutOff;
      const declaration = {
        cluster,
        changedAt: edited?.changedAt ?? now,
        consents: [...kept, ...preview.consents],
        ...(cutOff.length > 0 && { cutOff }),
      };
      // The servers of a missing volume may be lost for good. What is declared for it again must then reach the next one.
      const view = viewCluster(live.view(), now);
      const awaited = request.cluster.volumes.filter(
        ({ name, policy }) =>
          live.view().knownVolumes?.has(name) &&
          volumesNamed(view, name).length === 0 &&
          (policy !== undefined || request.cluster.shares?.some(({ volume }) => volume === name)),
      );
      const proposals = newProposals(preview, live.view(), who);
      const sentences = preview.changes.slice(0, mostNamed).map(({ sentence }) => sentence);
      const more = preview.changes.length - sentences.length;
      if (more > 0) sentences.push(`and ${more} more`);
      const message = `declared by ${who}: ${sentences.join('; ') || 'no changes'}`;
      commit({
        plans: proposals,
        policies: preview.policies,
        ...(awaited.length > 0 && { volumes: awaited.map(({ name }) => ({ name, known: null })) }),
        declaration,
        ...(sharing && { sharing }),
        journal: [
          { at: now, plan: null, event: 'cluster-declared', message },
          ...preview.policies.map((each) => entryOfPolicy(live.view(), each, who, now)),
        ],
      });
      return preview;
    },
  };
}

/** The declaration whose approvals a request keeps. One without any is approved as a whole. */
function editedBy(only: DeclarationRequest['only'], { declaration }: State): Declaration | undefined {
  return only === undefined || declaration?.consents === undefined ? undefined : declaration;
}

/**
 * Whether the address was already declared. If a machine has lost such an address since, this is a finding and does not block the
 * declaration.
 */
function isDeclared(before: DeclaredCluster | null, machine: string, address: string): boolean {
  const known = before === null ? [] : machinesOf(before);
  return known.some((each) => each.name === machine && declaredAddressesOf(each).includes(address));
}

/** The plans of new volumes. They are stored to run exactly as previewed. */
function newProposals({ pieces }: DeclarationPreview, { plans }: State, who: string): PlanRecord[] {
  return pieces.flatMap(({ plan }) =>
    plan?.goal.kind === 'create-volume' && !plans.has(plan.id) ? [proposePlan(plan, who)] : [],
  );
}

/**
 * Removals need a confirmation, because an accidentally shortened file must not remove a server's name from all others or open its ports.
 */
function unsaidRemovals(
  before: DeclaredCluster | null,
  after: DeclaredCluster,
  remove: readonly string[],
): DeclarationRefusal[] {
  const places = [...leftOutMounts(before, after), ...leftOutSlots(before, after)];
  const tables = [
    ...leftOutFirewall(before, after),
    ...leftOutNfs(before, after),
    ...leftOutS3(before, after),
  ];
  const gone = [...new Set([...leftOut(before, after), ...tables, ...places])];
  return [
    ...gone
      .filter((name) => !remove.includes(name))
      .map((name) => ({
        pointer: null,
        removal: name,
        sentence: `${name} is missing in the file. To confirm its removal, add: --remove ${name}`,
      })),
    // A confirmation that is not needed is harmless, so the same request can be repeated.
    ...remove
      .filter((name) => !gone.includes(name) && removableIn(after).includes(name))
      .map((name) => ({ pointer: null, sentence: `${name} cannot be removed: it is still in the file` })),
  ];
}

/** The names of everything in `cluster` whose removal can be requested. */
function removableIn(cluster: DeclaredCluster): string[] {
  const { volumes, mounts = [] } = cluster;
  return [
    ...[...machinesOf(cluster), ...volumes].map(({ name }) => name),
    ...[...placesIn(cluster), ...mounts.flatMap(({ on, at }) => on.map((machine) => `${machine}:${at}`))],
    ...(['firewall', 'nfs', 's3'] as const).filter((name) => cluster[name] !== undefined),
  ];
}
