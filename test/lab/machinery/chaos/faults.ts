// The faults, and how each is repaired: automatically by systemd or Mortar, or by an operator (`repair`), who does the same as without
// Mortar. Plans are never repaired by hand.
import { findNatsServerProcess } from '../cluster/find-nats-server.ts';
import type { Server } from '../servers/server.ts';
import { type ChaosLab, chaosVolume } from './chaos-lab.ts';

/** The lab during a fault; `at` is the server that is carrying out the current step. */
export type Scene = ChaosLab & { readonly at: Server };

export interface Fault {
  strike(scene: Scene): Promise<void>;
  /** The manual repair; null if none is needed. */
  readonly repair: ((scene: Scene) => Promise<void>) | null;
}

export const faults = {
  coordinator: {
    strike: ({ mortar }) => mortar.stopCoordinator('SIGKILL'),
    // On a real machine, its systemd unit does this.
    repair: ({ mortar }) => mortar.startCoordinator(),
  },
  agent: {
    strike: ({ at }) => at.sh('systemctl kill --signal=KILL mortar-agent').then(nothing),
    repair: null,
  },
  privileged: {
    strike: ({ at }) => at.sh('systemctl kill --signal=KILL mortar-privileged').then(nothing),
    repair: null,
  },
  'nats-server': {
    async strike({ mortar }) {
      process.kill(findNatsServerProcess(mortar), 'SIGKILL');
    },
    repair: null,
  },
  glusterd: {
    strike: ({ at }) => at.sh('kill -9 "$(pidof glusterd)"').then(nothing),
    repair: ({ at }) => at.sh('systemctl start glusterd').then(nothing),
  },
  brick: {
    strike: ({ second }) =>
      second
        .sh(`kill -9 "$(cat /run/gluster/vols/${chaosVolume}/${second.name}-bricks-b1-${chaosVolume}-1.pid)"`)
        .then(nothing),
    // Gluster refuses the command while another one runs, so it is repeated.
    async repair({ first, mortar }) {
      const command = ['gluster', '--mode=script', 'volume', 'start', chaosVolume, 'force'];
      await mortar.until('the brick to be started', async () => (await first.run(command)).code === 0);
    },
  },
  'power cut': {
    strike: ({ third }) => third.powerCut(),
    repair: ({ third }) => third.boot(),
  },
  'network cut': {
    async strike({ third, mortar }) {
      third.cutNetwork();
      await mortar.until(`${third.name} to be missed`, async () => {
        const { items } = await mortar.get('/v1/servers?fresh=false');
        return items.length > 0;
      });
    },
    repair: async ({ third }) => third.healNetwork(),
  },
  'full /var': {
    strike: ({ second }) => second.sh('cat /dev/zero >/var/small/fill 2>/dev/null || true').then(nothing),
    // Freed at once: on a full filesystem the state of Gluster on the server is unknown, and plans can only wait.
    repair: ({ second }) => second.sh('rm /var/small/fill; systemctl start glusterd').then(nothing),
  },
} as const satisfies Record<string, Fault>;

export type FaultName = keyof typeof faults;
export const faultNames = Object.keys(faults) as FaultName[];

function nothing(): void {}
