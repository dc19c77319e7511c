// The faults. Each is a cause that lasts for a while, and is then undone by hand. Its effects are left to Mortar and the operator.
import type { Random } from '../../../simulation/random.ts';
import type { Server } from '../servers/server.ts';
import { killDisk, withLateDisk, writeToBrick } from './brick-faults.ts';
import { setClock } from './clock.ts';
import { replaceBrick } from './requests.ts';
import type { Scene } from './scene.ts';

export interface Fault {
  readonly weight: number;
  /** It destroys a copy, so it strikes only while the others are known to be complete. */
  readonly isDestructive?: true;
  /** It always takes bricks away from clients. */
  readonly isOutage?: true;
  /** It is a change that the operator requests, and does not count as a fault. A short run has it only if it is named. */
  readonly isRequest?: true;
  /** Resolves when the cause is undone. `victim` is a random server. */
  strike(scene: Scene, victim: Server, random: Random): Promise<void>;
}

const processes = {
  'mortar-agent': 'agent.mjs$',
  'mortar-privileged': 'privileged.mjs$',
  'mortar-coordinator': 'coordinator.mjs$',
  'nats-server': '^[^ ]*nats-server ',
  etcd: '^[^ ]*etcd ',
  glusterd: '^[^ ]*glusterd ',
  'a brick': '^[^ ]*glusterfsd ',
  'the self-heal daemon': '^[^ ]*glusterfs .*glustershd',
};

export const faults = {
  'killed-process': {
    weight: 5,
    async strike({ last, beginOutage }, victim, random) {
      for (const [name, pattern] of random.shuffled(Object.entries(processes))) {
        const pids = (await victim.run(['pgrep', '--full', pattern])).stdout.match(/\d+/g);
        if (pids === null) continue;
        // Debian's unit ends the bricks together with glusterd.
        if (name === 'a brick' || name === 'glusterd') beginOutage();
        // GlusterFS logs a SIGSEGV as a crash.
        const signal = random.pick(['KILL', 'SEGV']);
        await victim.run(['kill', '-s', signal, random.pick(pids)]);
        return await last(`${name} of ${victim.name} gets SIG${signal}`, 10);
      }
    },
  },
  'power-cut': { weight: 4, isOutage: true, strike: (scene, victim) => scene.withoutPower([victim]) },
  'power-cut-of-all': {
    weight: 1,
    isOutage: true,
    strike: (scene) => scene.withoutPower(scene.cluster.servers),
  },
  partition: {
    weight: 3,
    isOutage: true,
    async strike({ cluster, last }, victim, random) {
      if (random.chance(0.3)) {
        const { name, address, storageAddress } = random.pick(
          cluster.servers.filter((each) => each !== victim),
        );
        const rule = `${address.includes(':') ? 'ip6' : 'ip'} saddr { ${address}, ${storageAddress} }`;
        return await dropping(victim, rule, () => last(`${victim.name} does not hear ${name}`));
      }
      const only =
        victim.layout.networks === 'two' ? random.pick([undefined, 'main', 'storage'] as const) : undefined;
      victim.cutNetwork(only);
      await last(`${victim.name} is cut off from ${only ? `the ${only} network` : 'all others'}`);
      victim.healNetwork();
    },
  },
  'closed-firewall': {
    weight: 2,
    isOutage: true,
    strike({ last }, victim, random) {
      const ports = random.pick(['24007', '49152-60999', '24007, 49152-60999']);
      // Answers to its own connections arrive at ports of the same range.
      const rule = `iifname != lo tcp dport { ${ports} } tcp sport != { 24007, 7480-7486 }`;
      return dropping(victim, rule, () => last(`${victim.name} closes the ports ${ports}`));
    },
  },
  'dead-disk': { weight: 2, isOutage: true, isDestructive: true, strike: killDisk },
  'late-disk': { weight: 1, isOutage: true, strike: withLateDisk },
  'full-root': {
    weight: 2,
    isOutage: true,
    async strike({ last }, victim) {
      await victim.sh(`fallocate --length $(($(df --output=avail -B1 / | tail -n 1) + 1)) /full || true
        cat /dev/zero >>/full 2>/dev/null || true`);
      await last(`the root of ${victim.name} is full`);
      await victim.sh('rm /full');
    },
  },
  'stepped-clock': {
    weight: 1,
    async strike({ last }, victim, random) {
      const minutes = random.pick([-10, -2, 2, 10]);
      await setClock(victim, minutes * 60_000);
      await last(`the clock of ${victim.name} steps by ${minutes} minutes`);
      await setClock(victim, 0);
    },
  },
  'write-to-brick': { weight: 2, isDestructive: true, strike: writeToBrick },
  replacement: { weight: 2, isRequest: true, isDestructive: true, strike: replaceBrick },
} as const satisfies Record<string, Fault>;

export type FaultName = keyof typeof faults;
export const faultNames = Object.keys(faults) as FaultName[];

async function dropping(server: Server, rule: string, meanwhile: () => Promise<void>): Promise<void> {
  await server.sh(
    `nft 'table inet fault { chain input { type filter hook input priority -10; ${rule} drop; }; }'`,
  );
  await meanwhile();
  await server.sh('nft delete table inet fault');
}
