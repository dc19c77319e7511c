// The clients that an open volume keeps when it is closed. The proposal to close it is Mortar's memory of those that are switched off now.
import { compareText } from '../../../shared/lib/compare-text.ts';
import { repairsFinding } from '../../../shared/model/plan/goal.ts';
import { plansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { allowOption } from './allow-list.ts';
import { type AccessSituation, namedIn, optionsSetBy, rootOf } from './kept-access.ts';
import { clientsOf } from './lost-clients.ts';
import { shareAccessIn } from './share-access.ts';
import { accessOf, mayMount } from './volume-access.ts';

/** Their addresses, sorted. A client that may only be using its share gets no access to all others that way. */
export function seenClients(situation: AccessSituation & { readonly state: State }): string[] {
  const { state, cluster, volume } = situation;
  const shares = accessOf({
    [allowOption]: shareAccessIn(volume.volume.options[allowOption] ?? '') || '/()',
  });
  const hasShare = (address: string): boolean =>
    shares.allow.directories.keys().some((directory) => mayMount(shares, directory, address, new Map()));
  const connected = clientsOf(cluster, volume)
    .filter(({ addresses, mounts }) =>
      mounts.length === 0
        ? !addresses.some(hasShare)
        : mounts.some(({ directory }) => !shares.allow.directories.has(directory)),
    )
    .flatMap(({ addresses }) => addresses);
  const last = plansFor(state, volume.volume)
    .filter(({ plan }) => repairsFinding(plan.goal, { code: 'volume-open', subject: volume.volume.name }))
    .at(-1);
  const earlier =
    last?.status === 'proposed' ? rootOf(namedIn(situation, optionsSetBy(last.plan.steps))) : [];
  return [...new Set([...earlier, ...connected])].sort(compareText);
}
