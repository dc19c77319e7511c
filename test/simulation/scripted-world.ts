// A simulated cluster without faults, whose time a test advances itself.
import type { Coordination } from '../../coordinator/loop/coordination.ts';
import { morning } from '../support/clusters/cluster-builder.ts';
import { createWorld } from './create-world.ts';
import { createHistory, type Happening } from './history.ts';
import { createRandom } from './random.ts';
import type { Scenario } from './scenario.ts';
import { createScheduler } from './scheduler.ts';
import { signingKeys } from './signing-keys.ts';
import { createSimulatedCluster } from './simulated-cluster.ts';
import { publicKeyPath } from './simulated-servers.ts';

export function createScriptedWorld(
  scenario: Scenario,
  seed: string,
  onTell: (happening: Happening) => void,
) {
  const scheduler = createScheduler(morning);
  const random = createRandom(seed);
  const history = createHistory({ startMs: morning, now: scheduler.now, onLine: null, onTell });
  const world = createWorld(scenario, scheduler, random.stream('world'), {
    [publicKeyPath]: signingKeys.publicPem,
  });
  const log = { debug() {}, info() {}, warn() {}, error() {} };
  const cluster = createSimulatedCluster({
    ...{ scenario, world, scheduler, history, random, log: () => log },
    fateOf: () => ({ delaysMs: [10], isInOrder: true }),
  });
  const pass = async (ms: number) => {
    const until = scheduler.now() + ms;
    while (await scheduler.step(until));
  };
  const until = async (what: string, isSo: (coordination: Coordination) => boolean, stepMs = 1000) => {
    for (let ms = 0; ms < 1_800_000; ms += stepMs) {
      const running = cluster.api();
      if (running !== null && isSo(running.coordination)) return;
      await pass(stepMs);
    }
    throw new Error(`no ${what}: ${history.lastLines().join('\n')}`);
  };
  return { world, cluster, pass, until };
}
