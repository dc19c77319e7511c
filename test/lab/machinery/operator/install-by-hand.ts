// Installs Mortar from /opt/dist without `mortar init`, and declares a mounted volume in cluster.toml. Every release has these commands.
import { planLimitMs } from '../../mortar.ts';
import type { Server } from '../servers/server.ts';

export const agentInstallation = `echo 'deb [trusted=yes] file:/opt/dist ./' > /etc/apt/sources.list.d/mortar.list
apt update && apt install -y mortar-agent glusterfs-server
systemctl enable --now glusterd`;

/** Returns the output of `df` and `mortar health`. `servers` are gluster1 to gluster3, each with a filesystem at /bricks/b1. */
export async function installByHand(servers: readonly Server[]): Promise<string> {
  const onFirst = (script: string) => servers[0]!.sh(script, { timeoutMs: planLimitMs });
  const onEach = (script: string) =>
    Promise.all(servers.map((server) => server.sh(script, { timeoutMs: planLimitMs })));
  await onEach(agentInstallation);
  await onFirst('apt install -y mortar-coordinator');
  const join = await onFirst('mortar join-token create --uses 3');
  await onEach(`${join.trim()} --slot /bricks/b1`);
  await onFirst(`cat > cluster.toml <<'END'
${servers.map(({ name, address }) => `[[servers]]\nname = "${name}"\naddress = "${address}"`).join('\n')}
[[volumes]]
name = "films"
type = "replica 3"
subvolumes = 1
[[mounts]]
volume = "films"
on = ["gluster1"]
at = "/mnt/films"
END
mortar apply -f cluster.toml --wait`);
  return await onFirst('df -h /mnt/films; mortar health');
}
