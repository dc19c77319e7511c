// Previews a change to a share: its steps, and the clients that it cuts off. Requesting the change is the consent for exactly these clients.

import { present } from '../../../shared/lib/assert.ts';
import { canonicalJson } from '../../../shared/lib/canonical-json.ts';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { mostCutOff } from '../../../shared/model/declared/cut-off.ts';
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { ShareIntents } from '../../../shared/model/share/share-intents.ts';
import { type Cluster, volumeByName } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { shareSteps } from '../goals/set-shares-goal.ts';
import { accessRisks, cutOffBy } from '../plans/risks/access-risks.ts';
import { describeShareDeletion } from '../plans/risks/ending-stakes.ts';
import { changeShares, type Refusal, type ShareChange } from './change-shares.ts';
import { closeForShares } from './close-for-shares.ts';
import { gatewayRisks } from './gateway-risks.ts';
import { whyMayExist } from './why-may-exist.ts';

export interface SharePreview {
  readonly ok: true;
  /** What to store, including the consent. */
  readonly sharing: ShareIntents;
  /** The clients of the share afterwards. */
  readonly allow: readonly string[];
  /** For all shares of its volume. */
  readonly steps: readonly Step[];
  readonly risks: readonly Risk[];
  /** SHA-256 over the request, the resulting clients and those that are cut off. */
  readonly hash: string;
}

export function previewShare(state: State, cluster: Cluster, change: ShareChange): SharePreview | Refusal {
  const changed = changeShares(state, cluster, change);
  if (!changed.ok) return changed;
  const closed = closeForShares(state, cluster, changed.sharing);
  if (typeof closed === 'string') return { ok: false, code: 'conflict', sentence: closed };
  const { shares, changes } = closed;
  const name = change.kind === 'create' ? change.share.name : change.name;
  const [old, next] = [state.shares, shares].map((all) => all.find((share) => share.name === name));
  const { volume } = present(next ?? old, 'the share');
  const real = volumeByName(cluster, volume);
  const after = { ...state, shares, shareChanges: changes };
  // A key changes nothing in the volume, so it gives no consent.
  const isOfKey = change.kind === 'add-key' || change.kind === 'revoke-key';
  const steps = real === undefined || isOfKey ? [] : shareSteps(after, cluster, real);
  const allow = next?.allow ?? [];
  const isStricter = old?.allow.some((client) => !allow.includes(client)) === true;
  const doubt = real === undefined && isStricter ? whyMayExist(state, cluster, volume) : null;
  const ofClients = [
    ...accessRisks(steps, cluster, after),
    ...riskOf('clients-unknown', doubt && `the connected clients of ${name} are unknown: ${doubt}`),
    ...gatewayRisks(state, after, cluster),
  ];
  const earlier = (changes.cutOff ?? []).filter((key) => isOfKey || !key.startsWith(`${volume} `));
  // Only a change of clients confirms what an earlier request is waiting for.
  const isOfClients = change.kind === 'change' && (change.allow ?? change.addedClients) !== undefined;
  const waiting =
    real === undefined || isOfClients ? [] : cutOffBy(shareSteps(state, cluster, real), cluster, state);
  const unconfirmed = new Set(waiting).difference(new Set(changes.cutOff));
  const cutOff = [
    ...cutOffBy(steps, cluster, after).filter((key) => !unconfirmed.has(key)),
    ...earlier,
  ].slice(0, mostCutOff);
  const deletesFiles = change.kind === 'delete' && change.deletesFiles;
  return {
    ok: true,
    sharing: { shares, changes: { ...changes, cutOff } },
    allow,
    steps,
    risks: [
      ...ofClients,
      ...riskOf('files-deleted', deletesFiles ? describeShareDeletion(name, real) : null),
    ],
    hash: sha256Hex(canonicalJson([change, allow, ofClients])),
  };
}
