// Commands that several steps use. PURE.
import type { Random } from '../../../simulation/random.ts';
import {
  type Brick,
  type Cluster,
  type Command,
  membersOf,
  rootDisk,
  specOf,
  type Volume,
} from './cluster-model.ts';

/** Runs on any member of the pool, because Gluster accepts commands on all of them. */
export function gluster(cluster: Cluster, random: Random, words: string): Command {
  return { on: random.pick(membersOf(cluster)), line: `gluster --mode=script ${words}` };
}

export function specsOf(bricks: readonly Brick[]): string {
  return bricks.map(specOf).join(' ');
}

/** Returns the end of a command that creates these bricks. */
export function newSpecsOf(bricks: readonly Brick[]): string {
  return `${specsOf(bricks)}${bricks.some(({ disk }) => disk === rootDisk) ? ' force' : ''}`;
}

/** Starts a rebalance, or only a fix-layout if `how` is `fix-layout start`, and waits for its end. */
export function rebalance(cluster: Cluster, random: Random, { name }: Volume, how: string): Command[] {
  return [
    gluster(cluster, random, `volume rebalance ${name} ${how}`),
    awaitEnd(cluster, random, `volume rebalance ${name} status`),
  ];
}

/** Waits until the task that `status` queries has ended on all servers. */
export function awaitEnd(cluster: Cluster, random: Random, status: string): Command {
  return loop(cluster, random, `gluster ${status} | grep -q 'in progress'`, 'sleep 1');
}

/** Waits until all bricks of the volume are up and there are no pending heals. */
export function awaitHeal(cluster: Cluster, random: Random, { name }: Volume): Command {
  const waiting = `gluster volume heal ${name} info summary | grep -Eq 'entries: [1-9-]|not connected'`;
  return loop(cluster, random, waiting, `gluster volume heal ${name} >/dev/null; sleep 1`);
}

function loop(cluster: Cluster, random: Random, condition: string, body: string): Command {
  return { on: random.pick(membersOf(cluster)), line: `while ${condition}; do ${body}; done` };
}
