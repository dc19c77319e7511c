// Problems between servers.
import { withRetries } from '../machinery/wait.ts';
import { onEach, type Trouble } from './trouble.ts';

export const ofNetwork: readonly Trouble[] = [
  {
    what: 'a server is off the network',
    provoke: async ([, , three]) => three.cutNetwork(),
    finding: 'server-dead gluster3',
    says: /gluster3 is down or disconnected: .* none of 3 other servers can reach it/,
    consequences: [/films-1 of films is down: gluster3 is offline/, /subvolume 1 of big is offline/],
    byHand: async ([, , three]) => three.healNetwork(),
  },
  {
    what: 'a switch passes nothing on between two pairs of servers',
    provoke: ([one, two, three, four]) =>
      onEach(
        [three, four],
        `for address in ${one.address} ${two.address}; do
          ip neigh replace $address lladdr 02:00:00:00:00:01 nud permanent dev host0; done`,
      ),
    finding: 'network-split gluster3',
    says: /the storage network is split: gluster3 and gluster4 are online, but do not reach gluster1 and gluster2/,
    byHand: ([one, two, three, four]) =>
      onEach(
        [three, four],
        `for address in ${one.address} ${two.address}; do ip neigh del $address dev host0; done`,
      ),
  },
  {
    what: 'a probed server drops connections',
    async provoke([, two, , four]) {
      // After the previous case, the peers need some seconds to connect again, and refuse the command until then.
      await two.sh(
        withRetries(
          `gluster --mode=script peer detach ${four.name} || ! gluster pool list | grep ${four.name}`,
        ),
      );
      await four.sh(`nft add table inet trouble
        nft add chain inet trouble input '{ type filter hook input priority 0; }'
        nft add rule inet trouble input tcp dport 24007 drop`);
      await two.sh(`systemd-run --quiet gluster --mode=script peer probe ${four.name}`);
    },
    finding: 'firewall-drops gluster4',
    says: /a firewall on gluster4 blocks GlusterFS traffic: .* the rule "tcp dport 24007 drop"/,
    consequences: [/gluster2 cannot read the peer gluster4/],
    byHand: ([, , , four]) => four.sh('nft delete table inet trouble'),
  },
];
