// A declaration as the API returns it: its changes, the reasons for a refusal, and an export of undeclared state.
import { type Static, Type } from 'typebox';
import { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { Risk } from '../../../shared/model/plan/risk.ts';
import { describeStep } from '../../../shared/model/plan/step.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import { withPolicies } from '../../core/declared/declared-policies.ts';
import { withShares } from '../../core/declared/declared-shares.ts';
import { exportCluster } from '../../core/declared/export-cluster.ts';
import { withOwnSettings } from '../../core/declared/own-settings.ts';
import type { Current } from '../../loop/current.ts';
import type { DeclarationPreview } from '../../loop/declare-cluster.ts';

export const DeclaredView = Type.Object({
  cluster: Nullable(DeclaredCluster),
  /** ms since 1970. Null before the first declaration. */
  changedAt: Nullable(Type.Integer({ minimum: 0 })),
});
export type DeclaredView = Static<typeof DeclaredView>;

export const DeclarationPreviewView = Type.Object({
  changes: Type.Array(
    Type.Object({
      kind: OneOf(['add', 'change', 'remove']),
      /** The name of a host, `configuration`, or a volume with its mount point. */
      subject: Type.String(),
      sentence: Type.String(),
    }),
  ),
  /** Declared changes to Gluster that are still pending. */
  work: Type.Array(
    Type.Object({
      /** `pool`, or the name of a volume. */
      subject: Type.String(),
      sentence: Type.String(),
      /** The steps of the plan that would be created now. Empty if no plan is possible yet. */
      steps: Type.Array(Type.String()),
      /** Why the work does not start at once. It starts automatically when these reasons no longer apply. */
      waitsFor: Type.Array(Type.String()),
    }),
  ),
  /** The harm that applying it can do. Missing if there is none. */
  risks: Type.Optional(Type.Array(Risk)),
  /** Identifies the result of this preview. A declaration with this value as `shown` is refused if its result would differ. */
  hash: Type.String(),
  /**
   * If there are any, nothing is changed. `pointer` is a JSON pointer to the refused value. It is null if the reason is not about a single
   * place. `removal` is set if the reason only disappears when `remove` contains this name.
   */
  refusals: Type.Array(
    Type.Object({
      pointer: Nullable(Type.String()),
      sentence: Type.String(),
      removal: Type.Optional(Type.String()),
    }),
  ),
});
export type DeclarationPreviewView = Static<typeof DeclarationPreviewView>;

export const ClusterFileView = Type.Object({
  /** The declaration in the file, for `PUT /v1/cluster/declared`. */
  cluster: DeclaredCluster,
  /** The sentences of its refusals begin with line, column and setting. */
  preview: DeclarationPreviewView,
  /** How sizes of volumes without a unit were read, if there are any. */
  warning: Type.Optional(Type.String()),
});
export type ClusterFileView = Static<typeof ClusterFileView>;

export const ExportView = Type.Object({
  /** Unlike in a declaration, `servers` may be empty here. */
  cluster: Type.Object({
    ...DeclaredCluster.properties,
    servers: Type.Array(DeclaredCluster.properties.servers.items),
  }),
  /** Reporting servers that are left out, with the reason. */
  omissions: Type.Array(Type.String()),
});
export type ExportView = Static<typeof ExportView>;

/** Returns a declaration of the existing cluster. */
export function viewExport({ state, cluster }: Pick<Current, 'state' | 'cluster'>): ExportView {
  const { declared, omissions } = withOwnSettings(state, cluster);
  const exported = exportCluster(declared, cluster);
  return {
    cluster: withShares(withPolicies(exported.cluster, state.policies), state.shares),
    omissions: [...omissions, ...exported.omissions],
  };
}

export function viewDeclarationPreview(preview: DeclarationPreview): DeclarationPreviewView {
  return {
    changes: [...preview.changes],
    work: preview.pieces.map(({ subject, sentence, plan, waitsFor }) => ({
      subject,
      sentence,
      waitsFor: [...waitsFor],
      steps: plan?.steps.map(describeStep) ?? [],
    })),
    ...(preview.risks.length > 0 && { risks: [...preview.risks] }),
    hash: preview.hash,
    refusals: [...preview.refusals],
  };
}
