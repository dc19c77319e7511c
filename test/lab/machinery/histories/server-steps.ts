// Steps with whole servers: restarting glusterd, removing a server from the pool and adding it again, and reinstalling a server. PURE.
import { bricksOf, type Cluster, type DrawStep, membersOf, spell } from './cluster-model.ts';
import { gluster } from './typed-commands.ts';

/** Backup of glusterd's state, for a server whose operating system was lost. */
const backup = '/var/tmp/glusterd-backup';

/** On Debian this stops the bricks too, and systemd starts everything again. */
export const restartGlusterd: DrawStep = (cluster, random) => {
  if (cluster.wound !== null) return null;
  const on = random.pick(membersOf(cluster));
  return { commands: [{ on, line: 'systemctl restart glusterd' }], after: cluster };
};

export const detachPeer: DrawStep = (cluster, random) => {
  const members = membersOf(cluster);
  const idle = members.filter(
    (server) => !cluster.volumes.flatMap(bricksOf).some((brick) => brick.server === server),
  );
  if (cluster.wound !== null || members.length < 3 || idle.length === 0) return null;
  const server = random.pick(idle);
  const after = withMember(cluster, server, false);
  return { commands: [gluster(after, random, `peer detach ${spell(cluster, server)}`)], after };
};

export const attachPeer: DrawStep = (cluster, random) => {
  const away = cluster.isMember.indexOf(false) + 1;
  if (cluster.wound !== null || away === 0) return null;
  return {
    commands: [gluster(cluster, random, `peer probe ${spell(cluster, away)}`)],
    after: withMember(cluster, away, true),
  };
};

/** The disks are intact, but glusterd has lost its identity and the pool. */
export const reinstallServer: DrawStep = (cluster, random) => {
  if (cluster.wound !== null) return null;
  const server = random.pick(membersOf(cluster));
  const lines = [
    'systemctl stop glusterd',
    `rm -rf ${backup}; cp -a /var/lib/glusterd ${backup}`,
    'rm -r /var/lib/glusterd/glusterd.info /var/lib/glusterd/peers /var/lib/glusterd/vols',
    'systemctl start glusterd',
  ];
  return {
    commands: lines.map((line) => ({ on: server, line })),
    after: { ...cluster, wound: { server, disk: null } },
  };
};

/** Restores the identity and the peers of glusterd; it receives the volumes from the peers. */
export const restoreServer: DrawStep = ({ wound, ...cluster }) => {
  if (wound === null || wound.disk !== null) return null;
  const lines = [
    'systemctl stop glusterd',
    `cp -a ${backup}/glusterd.info ${backup}/peers /var/lib/glusterd/`,
    'systemctl start glusterd',
  ];
  return { commands: lines.map((line) => ({ on: wound.server, line })), after: { ...cluster, wound: null } };
};

function withMember(cluster: Cluster, server: number, isIn: boolean): Cluster {
  return { ...cluster, isMember: cluster.isMember.map((is, at) => (at + 1 === server ? isIn : is)) };
}
