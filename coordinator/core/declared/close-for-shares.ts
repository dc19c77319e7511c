// A share is private only if its volume is closed. So its first clients close an open volume, to all but the hosts that Mortar knows.
import type { Risk } from '../../../shared/model/plan/risk.ts';
import type { ShareIntents } from '../../../shared/model/share/share-intents.ts';
import { declaredIn } from '../clients/kept-access.ts';
import { seenClients } from '../clients/seen-clients.ts';
import { admits } from '../clients/share-access.ts';
import { admitsAll, isOpen } from '../clients/volume-access.ts';
import { type Cluster, volumeByName } from '../cluster/cluster.ts';
import { declaredClients, declaredVolume } from '../cluster/declared-options.ts';
import type { State } from '../cluster/state.ts';

export interface Consent {
  /** The hash of the preview that the operator has reviewed, with its risks. */
  readonly shown?: string | undefined;
  readonly closeVolume?: boolean | undefined;
}

/**
 * `sharing`, which replaces the shares of `state`, with the volumes that must be closed for it; or why it is refused. With `isOfFile`, the
 * declaration comes with the shares, and must not contradict them.
 */
export function closeForShares(
  state: State,
  cluster: Cluster,
  sharing: ShareIntents,
  isOfFile = false,
): ShareIntents | string {
  const hadClients = new Set(state.shares.flatMap(({ name, allow }) => (allow.length > 0 ? name : [])));
  const fresh = sharing.shares.filter(({ name, allow }) => allow.length > 0 && !hadClients.has(name));
  const closing = [...(sharing.changes.closing ?? [])];
  for (const [name, shares] of Map.groupBy(fresh, ({ volume }) => volume)) {
    const volume = volumeByName(cluster, name);
    // After a loss of the coordinator, a declaration restores shares that their volume still has.
    if (volume !== undefined && shares.every((share) => admits(volume, share))) continue;
    const declared = declaredVolume(state, name);
    const named = declared && declaredClients(declaredIn(state), declared);
    if (named !== undefined && !admitsAll(named)) continue;
    if (named !== undefined && (isOfFile || volume === undefined))
      return `${name} is declared to admit all hosts, which would reach the files of ${shares[0]?.name}: list only its clients in allow`;
    if (volume !== undefined && isOpen(volume.volume) && !closing.some((each) => each.volume === name))
      closing.push({ volume: name, clients: seenClients({ state, cluster, volume }) });
  }
  return closing.length === 0 ? sharing : { ...sharing, changes: { ...sharing.changes, closing } };
}

/** Why the change of `state` in `preview` is refused; null if it closes no further volume, or has the consent for that. */
export function whyClosingUnconfirmed(
  state: State,
  preview: { readonly sharing?: ShareIntents; readonly risks: readonly Risk[] },
  { shown, closeVolume }: Consent,
): string | null {
  const closes = (preview.sharing?.changes.closing?.length ?? 0) > (state.shareChanges?.closing?.length ?? 0);
  if (!closes || shown !== undefined || closeVolume === true) return null;
  const risks = preview.risks.flatMap(({ code, sentence }) => (code === 'volume-closed' ? sentence : []));
  return [
    'a share with clients closes its volume',
    ...risks,
    'To confirm that, add --yes, or closeVolume in a request',
  ].join('. ');
}
