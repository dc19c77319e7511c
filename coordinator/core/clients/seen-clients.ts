// The clients that an open volume keeps when it is closed. The proposal to close it is Mortar's memory of those that are switched off now.
import { compareText } from '../../../shared/lib/compare-text.ts';
import { repairsFinding } from '../../../shared/model/plan/goal.ts';
import { plansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { connectionsIn } from './client-connections.ts';
import { type AccessSituation, namedIn, optionsSetBy, rootOf } from './kept-access.ts';
import { clientsOf } from './lost-clients.ts';
import { accessOf, mayMount } from './volume-access.ts';

/** Their addresses, sorted. A client that may only be using a share, or another listed directory, does not get the whole volume that way. */
export function seenClients(situation: AccessSituation & { readonly state: State }): string[] {
  const { state, cluster, volume } = situation;
  const access = accessOf(volume.volume.options);
  const listed = [...access.allow.directories.keys()].filter((directory) => directory !== '/');
  const hasDirectory = (address: string): boolean =>
    listed.some((directory) => mayMount(access, directory, address, new Map()));
  const onBricks = new Set(connectionsIn(volume).flatMap(({ addresses }) => addresses));
  const connected = clientsOf(cluster, volume)
    .filter(({ addresses, mounts }) =>
      mounts.length === 0
        ? !addresses.some(hasDirectory)
        : mounts.some(({ directory }) => !listed.includes(directory)),
    )
    // Until its connections are reported, a host has all its addresses here.
    .flatMap(({ addresses }) => addresses.filter((address) => onBricks.has(address)));
  const last = plansFor(state, volume.volume)
    .filter(({ plan }) => repairsFinding(plan.goal, { code: 'volume-open', subject: volume.volume.name }))
    .at(-1);
  const earlier =
    last?.status === 'proposed' ? rootOf(namedIn(situation, optionsSetBy(last.plan.steps))) : [];
  return [...new Set([...earlier, ...connected])].sort(compareText);
}
