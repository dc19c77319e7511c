// Problems with the programs and the configuration of whole servers.

import { version } from '../../../shared/lib/version.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import type { Server } from '../machinery/servers/server.ts';
import { onEach, store, type Trouble } from './trouble.ts';

const agentProgram = '/usr/lib/mortar/agent.mjs';
const unitChanges = '/run/systemd/system/mortar-agent.service.d';

/** Restarts the agent of `server` with `script` executed before its program. */
const alterAgent = (server: Server, script: string) =>
  server.sh(
    `mkdir -p ${unitChanges}; cat >/usr/lib/mortar/altered.mjs
    printf '[Service]\\nEnvironment=NODE_OPTIONS=--import=/usr/lib/mortar/altered.mjs\\n' >${unitChanges}/altered.conf
    systemctl daemon-reload; systemctl restart mortar-agent`,
    { input: script },
  );
const restoreAgent = (server: Server) =>
  server.sh(`rm -r ${unitChanges}; systemctl daemon-reload; systemctl restart mortar-agent`);

export const ofServers: readonly Trouble[] = [
  {
    what: 'a server was installed again',
    provoke: ([, , three]) =>
      three.sh(`systemctl stop glusterd; rm -rf ${store}; mkdir ${store}; systemctl start glusterd`),
    finding: 'peer-identity-changed gluster3',
    says: /the bricks on gluster3 do not start: its glusterd has the new UUID/,
    consequences: [/see gluster3 as "Peer Rejected"/, /subvolume 1 of big is offline/],
  },
  {
    what: 'two servers never finished to accept each other',
    async provoke([, , three, four]) {
      await Promise.all([three, four].map((server) => server.sh('systemctl stop glusterd')));
      for (const [server, other] of [
        [three, four],
        [four, three],
      ] as const) {
        const peer = (await other.sh(`sed -n s/^UUID=//p ${store}/glusterd.info`)).trim();
        await server.sh(`sed -i s/^state=.*/state=5/ ${store}/peers/${peer}`);
      }
      await Promise.all([three, four].map((server) => server.sh('systemctl start glusterd')));
    },
    finding: 'peer-disconnected gluster3',
    says: /gluster4 sees gluster3 as "Sent and Received peer request", although they are connected/,
  },
  {
    what: 'an agent was stopped',
    provoke: ([one]) => one.sh('systemctl stop mortar-agent'),
    finding: 'server-off-bus gluster1',
    says: /the agent on gluster1 is offline: .* glusterd there responds to/,
  },
  {
    what: 'all agents were stopped',
    provoke: (servers) => onEach(servers, 'systemctl stop mortar-agent'),
    finding: 'server-silent gluster1',
    says: /gluster1 is offline: last seen at/,
    byHand: (servers) => onEach(servers, 'systemctl start mortar-agent'),
  },
  {
    what: 'a member of the pool is not on the bus',
    provoke: (_, { url }) => runMortar(['forget', 'gluster4'], { url }),
    finding: 'peer-without-agent gluster4',
    says: /gluster4 is a member of the pool, but no agent reports from it/,
    isMild: true,
  },
  {
    what: 'a server has the agent of another one',
    async provoke([, , three, four]) {
      const files = '/etc/mortar /var/lib/mortar';
      const copied = await three.sh(`tar -c ${files} | base64 --wrap=0`);
      await four.sh(
        `systemctl stop mortar-agent; cp /etc/mortar/agent.toml /run/agent.toml
        rm -rf ${files}; base64 -d | tar -xC /; systemctl start mortar-agent`,
        { input: copied },
      );
    },
    finding: 'cloned-agent gluster3',
    says: /two agents report as gluster3/,
    async byHand([, , three, four], { url }) {
      const join = async (server: Server) => {
        const { stdout } = await runMortar(['join-token', 'create', '--server', server.name], { url });
        await server.sh(stdout);
      };
      await four.sh('systemctl stop mortar-agent; cat /run/agent.toml >/etc/mortar/agent.toml');
      await join(four);
      await four.sh('systemctl start mortar-agent');
      await join(three);
    },
  },
  {
    what: 'the process of the agent that runs as root was stopped',
    provoke: ([, , , four]) => four.sh('systemctl stop mortar-privileged'),
    finding: 'section-failed gluster4/bricks',
    says: /gluster4 cannot read the state of its bricks/,
    consequences: [/gluster4 cannot read the state of its glusterd/, /gluster4 cannot read its open ports/],
    isMild: true,
  },
  // Gluster splits brick names at these characters.
  ...['colon:1', 'white space'].map(
    (name): Trouble => ({
      what: `a slot has a path with a ${name.replace(/:1$/, '')}`,
      provoke: ([, , , four]) =>
        four.sh(`cp /etc/mortar/agent.toml /run/agent.toml
          printf '[[slots]]\\npath = "/bricks/b2/%s"\\nmount = "/bricks/b2"\\n' '${name}' >>/etc/mortar/agent.toml
          mkdir -p '/bricks/b2/${name}'
          systemctl restart mortar-agent`),
      finding: `slot-refused gluster4:/bricks/b2/${name}`,
      says: /cannot hold bricks: .* at which Gluster divides the names of bricks/,
      byHand: ([, , , four]) =>
        four.sh(`cat /run/agent.toml >/etc/mortar/agent.toml
          rmdir '/bricks/b2/${name}'
          systemctl restart mortar-agent`),
    }),
  ),
  {
    // All servers of a lab share the kernel's clock, so only a program can have a wrong one.
    what: 'the clock of a server is wrong',
    provoke: ([, , , four]) => alterAgent(four, 'Date.now = ((now) => () => now() + 5_000)(Date.now);'),
    finding: 'clock-differs gluster4',
    says: /the clock of gluster4 is \S+ ahead of the others/,
    byHand: ([, , , four]) => restoreAgent(four),
    isMild: true,
  },
  {
    what: 'an agent is newer than the coordinator and reports what that does not know',
    provoke: ([, , , four]) =>
      alterAgent(
        four,
        `JSON.stringify = ((write) => (value, ...rest) => {
          if (value?.kind === 'report') value.body.sections.inventory = { kind: 'later' };
          return write(value, ...rest);
        })(JSON.stringify);`,
      ),
    finding: 'messages-dropped gluster4',
    says: /unknown values in the report of gluster4 are ignored: .*inventory/,
    byHand: ([, , , four]) => restoreAgent(four),
    isMild: true,
  },
  {
    what: 'an update has not reached one server',
    provoke: ([, , , four]) =>
      four.sh(`cp ${agentProgram} /run/agent.mjs
        sed -i s/${version.replaceAll('.', '[.]')}/0.0.9/ ${agentProgram}; systemctl restart mortar-agent`),
    finding: 'versions-differ 0.0.9',
    says: /Mortar 0\.0\.9 runs on gluster4, but \S+ on the coordinator host/,
    byHand: ([, , , four]) =>
      four.sh(`cat /run/agent.mjs >${agentProgram}; rm /run/agent.mjs; systemctl restart mortar-agent`),
    isMild: true,
  },
  {
    what: 'a server has more addresses than a report holds',
    provoke: ([, , , four]) =>
      four.sh(
        'for n in $(seq 0 299); do ip address add 10.250.$((n / 100)).$((n % 100 + 1))/32 dev host0; done',
      ),
    finding: 'partly-seen gluster4/addresses',
    says: /gluster4 reports 256 entries in its addresses/,
    byHand: ([, , , four]) =>
      four.sh(
        'for n in $(seq 0 299); do ip address del 10.250.$((n / 100)).$((n % 100 + 1))/32 dev host0; done',
      ),
    isMild: true,
  },
  {
    what: 'a server was taken out of the pool while it was away',
    async provoke([one, , , four]) {
      await four.sh('systemctl stop glusterd');
      await one.sh(`gluster --mode=script peer detach ${four.name} force`);
      await four.sh('systemctl start glusterd');
    },
    finding: 'peer-outside gluster4',
    says: /gluster4 is not in the pool/,
  },
  {
    what: 'a server was copied from another one',
    async provoke([one, , , four]) {
      const identity = await one.sh(`grep ^UUID= ${store}/glusterd.info`);
      await four.sh(`systemctl stop glusterd
        sed -i s/^UUID=.*/${identity.trim()}/ ${store}/glusterd.info
        systemctl start glusterd`);
    },
    finding: 'cloned-glusterd gluster1,gluster4',
    says: /glusterd has the same UUID .* on gluster1 and gluster4/,
  },
];
