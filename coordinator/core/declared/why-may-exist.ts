// Tells a volume that does not exist from one that no server can report at the moment.
import type { VolumeName } from '../../../shared/model/names.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';
import { plansNaming } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { isDeclaredVolume } from '../cluster/unknown-names.ts';
import { isAnyGlusterdOnline, isPoolKnown, whyVolumesUnknown } from '../cluster/unknown-volumes.ts';
import { describeUnread, unreadOn } from '../cluster/unread.ts';
import { listed } from '../cluster/wording.ts';

/** Why the volume `name`, which is missing in `cluster`, may exist nevertheless; null if it does not. */
export function whyMayExist(state: State, cluster: Cluster, name: VolumeName): string | null {
  const unread = unreadOn(cluster.servers, 'volume').find(({ entry }) => entry.name === name);
  if (unread !== undefined) return describeUnread(unread.server.name, unread.entry);
  const why = whyUnreported(state, cluster, name);
  return why === null ? null : `the state of the volume ${name} is unknown: ${why}`;
}

function whyUnreported(state: State, cluster: Cluster, name: VolumeName): string | null {
  const declared = isDeclaredVolume(state, name) ? state.declaration?.cluster.servers : undefined;
  const servers = declared?.flatMap((server) => serverNamed(cluster, server.name) ?? []) ?? cluster.servers;
  if (servers.length === 0) return 'none of its servers has reported';
  const failed = servers.filter(({ gluster }) => gluster === null);
  const [why] = failed.flatMap((server) => whyVolumesUnknown(cluster, server) ?? []);
  if (why !== undefined) return why;
  const holder = failed.find(({ bricks }) => bricks.some(({ volume }) => volume === name));
  if (holder !== undefined && !isAnyGlusterdOnline(cluster))
    return `${holder.name} had a brick of it, and no glusterd is online`;
  const creation = plansNaming(state, name).findLast(
    ({ plan, status }) => plan.goal.kind === 'create-volume' && status === 'done',
  );
  const creators = [...new Set(creation?.plan.steps.map(({ server }) => server))];
  return creators.length === 0 || isPoolKnown(state, cluster, creators)
    ? null
    : `no data about the volumes of ${listed(creators)}`;
}
