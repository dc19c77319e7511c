// Who may mount a whole volume, and which hosts its bricks have refused, PURE.

import { type Static, Type } from 'typebox';
import { memoize } from '../../../shared/lib/memoize.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import { filesOfShare } from '../../../shared/model/share/share.ts';
import { hostsAmong } from '../../core/clients/client-connections.ts';
import { describeAccess, otherHostsOf } from '../../core/clients/describe-access.ts';
import { accessOf, knownNames, mayMount } from '../../core/clients/volume-access.ts';
import { bricksOf, type ClusterVolume } from '../../core/cluster/cluster.ts';
import { sharesIn } from '../../core/cluster/space/share-use.ts';
import type { Current } from '../../loop/current.ts';

export const AccessView = Type.Object({
  hosts: Type.Array(Type.String(), {
    description: 'Who may mount the whole volume besides the servers of its pool; `*` for all hosts',
  }),
  sentence: Type.String(),
});
export type AccessView = Static<typeof AccessView>;

export const CloseVolume = Type.Optional(
  Type.Boolean({
    description: 'Confirms that the first clients of a share close its open volume. `shown` does that, too',
  }),
);

export const RefusedHostView = Type.Object({
  address: Type.String(),
  /** Null for a host without an agent. */
  name: Nullable(Type.String()),
  /** Null if it has asked for the whole volume. */
  share: Nullable(Type.String()),
  /** The minute of its last attempt, in ms since 1970. */
  at: Type.Integer(),
  command: Type.String({ description: 'The command that admits it' }),
});
export type RefusedHostView = Static<typeof RefusedHostView>;

/** All shares of a volume have the same. */
export const viewAccess = memoize(({ state, cluster }: Current, volume: ClusterVolume): AccessView => {
  const situation = { state, cluster, volume };
  return { hosts: otherHostsOf(situation), sentence: describeAccess(situation) };
});

/** Newest first, without the hosts that are admitted by now. */
export function viewRefusedHosts({ state, cluster }: Current, volume: ClusterVolume): RefusedHostView[] {
  const { name, options } = volume.volume;
  const [access, known] = [accessOf(options), knownNames(state.declaration?.cluster, cluster)];
  const views = bricksOf(volume)
    .flatMap(({ seen }) => seen?.refused ?? [])
    .filter(({ directory, address }) => !mayMount(access, directory, address, known))
    .sort((a, b) => a.at - b.at)
    .map(({ directory, address, at }): RefusedHostView => {
      const share =
        sharesIn(state.shares, name).find((each) => filesOfShare(each) === directory)?.name ?? null;
      const host = hostsAmong(cluster.servers).find(({ addresses }) => addresses.includes(address));
      const command = `mortar ${share === null ? `volume allow ${name}` : `share allow ${share}`} ${address}`;
      return { address, name: host?.name ?? null, share, at, command };
    });
  return [...new Map(views.map((view) => [view.command, view])).values()].sort((a, b) => b.at - a.at);
}
