// One finding for all names that resolve to a loopback address. Debian puts the own name of each server there, which is reported only
// where it does harm.
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { glusterdPort } from '../../../../shared/model/mesh/roster.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { accessOf, mayMount } from '../../clients/volume-access.ts';
import { type Cluster, type ClusterServer, onlineServers, volumeByName } from '../../cluster/cluster.ts';
import { listed } from '../../cluster/wording.ts';
import { glusterHosts } from '../../pool/gluster-hosts.ts';
import { findNameProblems } from '../../pool/name-problems.ts';
import { namesOnLoopback } from '../../pool/resolved-names.ts';
import { makeFinding } from '../make-finding.ts';

/** The maximum number of servers in a sentence. */
const mostNamed = 3;

export function loopbackFindings(cluster: Cluster): Finding[] {
  const foreign = findNameProblems(cluster).filter(({ code }) => code === 'name-on-loopback');
  const own = onlineServers(cluster).flatMap((server) =>
    namesOnLoopback(server).flatMap((name) => {
      const harm = harmOfLoopback(cluster, server, name);
      return harm === null
        ? []
        : `on ${server.name}, the name ${name} resolves to a loopback address (${harm})`;
    }),
  );
  const harms = [...foreign.map(({ sentence }) => sentence), ...own];
  return harms.length === 0 ? [] : [makeFinding('name-on-loopback', 'servers', listed(harms, mostNamed))];
}

/** A clause; null if it does no harm that `name` resolves to a loopback address on `server`. */
function harmOfLoopback(cluster: Cluster, server: ClusterServer, name: string): string | null {
  const { sections } = server.state.report;
  const mounts = seen(sections.mounts) ?? [];
  // Such a client keeps 127.0.0.1 as its source address, from which it reaches no other glusterd.
  const local = mounts.find(({ source }) => source.startsWith(`${name}:`));
  if (local !== undefined) return `a restart of glusterd can strand the mount on ${local.mountPoint}`;
  const refused = mounts.find((mount) => {
    const volume = volumeByName(cluster, mount.volume ?? '')?.volume;
    return (
      volume?.bricks.some(({ host }) => host === name) &&
      !mayMount(accessOf(volume.options), '/', '127.0.0.1', new Map([['localhost', ['127.0.0.1']]]))
    );
  });
  if (refused !== undefined)
    return `auth.allow of ${refused.volume} can refuse the mount on ${refused.mountPoint}`;
  const bound = seen(sections.ports)?.find(
    ({ port, address }) => port === glusterdPort && address !== '0.0.0.0' && address !== '::',
  );
  return bound !== undefined &&
    glusterHosts(cluster.servers)
      .get(server.name)
      ?.some((host) => host === name)
    ? `glusterd listens only on ${bound.address}`
    : null;
}
