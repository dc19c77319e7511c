// The configuration of an agent in tests: one server with the slots that the test needs.
import type { Following } from '../../../agent/link/follow-coordinator.ts';
import type { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import type { AgentConfig, BrickWalkConfig } from '../../../shared/protocol/agent-config.ts';

/** For servers without files on their bricks. */
export const noWalk: BrickWalkConfig = { entriesPerSecond: 0, busyShare: 1, restMs: 1, lookAgainMs: 1 };

/** For an agent whose coordinator never moves. */
export const staying: Following = { place: () => null, follow: async () => {} };

/** Returns the configuration of `gluster1` with slots at `paths`, each its own mount point. */
export function agentConfig(paths: readonly string[] = []): AgentConfig {
  return {
    name: 'gluster1' as ServerName,
    zone: null,
    tags: [],
    natsServers: ['nats://127.0.0.1:4222'],
    slots: paths.map((path) => ({ path: path as AbsolutePath, mountPoint: path as AbsolutePath, tags: [] })),
    coordinatorPublicKey: '/etc/mortar/coordinator.pub' as AbsolutePath,
    stateDirectory: '/var/lib/mortar' as AbsolutePath,
    socket: '/run/mortar/privileged.sock' as AbsolutePath,
    brickWalk: noWalk,
    logLevel: 'info',
  };
}
