// Runs the contract against the simulated Gluster, and advances its clock while a test waits.
import { test } from 'vitest';
import { createManualClock } from '../../support/runtime/manual-clock.ts';
import type { ContractPool } from './contract/contract-pool.ts';
import { contract } from './contract.ts';
import { createRandom } from './create-random.ts';
import { createSimulatedPool } from './pool.ts';

const hosts = ['gluster1', 'gluster2', 'gluster3'] as const;
const filesystems = ['/b/b', '/b/c'].map((mountPoint, index) => ({
  mountPoint,
  sizeBytes: 400 * 1024 ** 2,
  device: `/dev/vd${'bc'[index]}`,
}));

const clock = createManualClock();
const simulated = createSimulatedPool({
  clock,
  random: createRandom(7),
  servers: hosts.map((name) => ({ name, filesystems })),
});
const nameOf = (server: number) => hosts[server - 1] as string;
const serverOf = (server: number) => simulated.server(nameOf(server));
const { faults } = simulated;

const pool: ContractPool = {
  hosts,
  run: (server, file, args) =>
    serverOf(server).runCommand({ file, args, timeoutMs: 150_000, maxOutputBytes: 1_000_000 }),
  readFile: (server, path) => serverOf(server).files.readText(path),
  list: (server, path) => serverOf(server).files.list(path, 1_000),
  pause: (ms) => new Promise((resolve) => void clock.after(ms, resolve)),
  stopGlusterd: async (server) => faults.killGlusterd(nameOf(server)),
  startGlusterd: async (server) => faults.startGlusterd(nameOf(server)),
  killGlusterd: async (server) => faults.killGlusterd(nameOf(server)),
  killBrick: async (server, _, path) => faults.killBrick(nameOf(server), path),
  unmount: async (server, mountPoint) => faults.unmount(nameOf(server), mountPoint),
  mount: async (server, mountPoint) => faults.mount(nameOf(server), mountPoint),
  async writeFiles(volume, count) {
    for (let file = 0; file < count; file += 1) simulated.clients.write(volume, 100_000);
  },
};

/** Advances the clock until `work` has ended. */
async function passingTime(work: Promise<void>): Promise<void> {
  let isOver = false;
  const over = () => {
    isOver = true;
  };
  work.then(over, over);
  while (!isOver) await clock.advance(100);
  return work;
}

for (const { name, run } of contract) {
  test(name, () => passingTime(run(pool)));
}
