// Tests declarations in a world where messages are lost and every program is killed. In the end each server's hosts file matches the newest
// declaration, and the rest of the file is unchanged. Every declared disk that was not taken is mounted, and the data that an operator put
// on a disk is still there.
import { expect, test } from 'vitest';
import { renderBlock } from '../../../agent/privileged/configuration/hosts-block.ts';
import { contentFor } from '../../../coordinator/core/configuration/compile-bundles.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { readTextFile, writeFileDurably } from '../../../shared/runtime/files.ts';
import { morning } from '../../support/clusters/cluster-builder.ts';
import { declare } from '../../support/clusters/declare.ts';
import { createWorld } from '../create-world.ts';
import { disksAtTheEnd, takeDisk, withDisks } from '../declared-disks.ts';
import { createHistory, type Happening } from '../history.ts';
import { createRandom } from '../random.ts';
import { createScheduler } from '../scheduler.ts';
import { signingKeys } from '../signing-keys.ts';
import { createSimulatedCluster } from '../simulated-cluster.ts';
import { publicKeyPath } from '../simulated-servers.ts';
import { writeScenario } from '../write-scenario.ts';

const hosts = '/etc/hosts';
const outside = '127.0.0.1 localhost\n# another program’s';
const silent = { debug() {}, info() {}, warn() {}, error() {} };

/** Six declarations during a minute of faults, and then at most eight quiet minutes until every disk has its final state. */
async function live(seed: number) {
  const random = createRandom(seed);
  const scenario = writeScenario(random.stream('scenario'));
  const scheduler = createScheduler(morning);
  const bugs: Happening[] = [];
  const onTell = (happening: Happening) => void (happening.kind === 'bug' && bugs.push(happening));
  const history = createHistory({ startMs: morning, now: scheduler.now, onLine: null, onTell });
  const world = createWorld(scenario, scheduler, random.stream('world'), {
    [publicKeyPath]: signingKeys.publicPem,
  });
  let isCalm = false;
  const cluster = createSimulatedCluster({
    ...{ scenario, world, scheduler, history, random, log: () => silent, isDeclaring: true },
    fateOf: () => ({
      delaysMs: !isCalm && random.chance(0.3) ? [] : [random.between(1, 50)],
      isInOrder: true,
    }),
  });
  const run = async (ms: number) => {
    const until = scheduler.now() + ms;
    while (await scheduler.step(until));
  };
  const finished = async <T>(work: Promise<T>): Promise<T> => {
    let isDone = false;
    const end = () => {
      isDone = true;
    };
    work.then(end, end);
    while (!isDone && (await scheduler.step(Number.MAX_SAFE_INTEGER)));
    return work;
  };
  await finished(world.setUp());
  const names = scenario.servers.map(({ name }) => name);
  const write = (name: string, text: string) =>
    finished(writeFileDurably(world.server(name).filesystem, hosts, text, { mode: 0o644 }));
  const read = (name: string) =>
    finished(readTextFile(world.server(name).filesystem, hosts, { maxBytes: 1e6 }));
  for (const name of names) await write(name, outside);
  cluster.start();

  let declared: DeclaredCluster | null = null;
  let repairs = 0;
  const spoiled = () => world.truth.takenDisks().filter(({ isIntact }) => !isIntact);
  for (let turn = 1; turn <= 6;) {
    await run(random.between(100, 10_000));
    const api = cluster.api();
    if (api === null) continue;
    const machines = names.map((name, index) => [
      name,
      `10.${turn}.0.${index + 1} s${index} t${turn}x${index}`,
    ]);
    const next = {
      ...withDisks(declare(Object.fromEntries(machines)), scenario),
      firewall: { manage: true, allow: [`10.${turn}.9.0/24`], nats_on: [], nats_port: 4222 },
    };
    // A new coordinator has not yet received a report that confirms that Gluster does not use the old aliases.
    if (api.coordination.declare({ cluster: next, remove: [] }, 'a test').refusals.length > 0) continue;
    declared = next;
    turn += 1;
    await run(random.between(0, 3_000));
    const supervisors = [cluster.coordinator, ...cluster.agents.values(), ...cluster.privileged.values()];
    for (const supervisor of supervisors) if (random.chance(0.3)) supervisor.kill('as it was asked to');
    if (random.chance(0.5)) takeDisk(scenario, world, random);
    expect(spoiled(), `in seed ${seed}`).toEqual([]);
    const edited = random.pick(names);
    const text = await read(edited);
    if (text === outside) continue;
    repairs += 1;
    await write(edited, text.replace(/10\.(\d)\.0\.1\t/, '10.$1.9.9\t'));
  }
  isCalm = true;
  await run(180_000);
  for (let again = 0; again < 6 && disksAtTheEnd(scenario, world).neither.length > 0; again += 1) {
    // The operator cancels a plan that waits for a disk that was taken, and sends the same declaration again as a retry.
    const coordination = cluster.api()?.coordination;
    for (const { plan, status } of coordination?.current().state.plans.values() ?? [])
      if (status === 'running') coordination?.cancel(plan.id, 'a test');
    await run(10_000);
    if (declared !== null) cluster.api()?.coordination.declare({ cluster: declared, remove: [] }, 'a test');
    await run(60_000);
  }
  const texts = await Promise.all(names.map(read));
  const api = cluster.api();
  const state = api?.coordination.current().state;
  const list = { file: 'nft', args: ['--stateless', 'list', 'table', 'inet', 'mortar'] };
  const limits = { timeoutMs: 1_000, maxOutputBytes: 1e6 };
  const listed = await Promise.all(
    names.map((name) => finished(world.server(name).runCommand({ ...list, ...limits }))),
  );
  const walls = names.map((name, index) => ({
    table: listed[index]?.stdout ?? '',
    said: seen(state?.servers.get(name as ServerName)?.report.sections.configuration)?.parts.firewall,
  }));
  const findings = api?.coordination.current().findings.map(({ code }) => code) ?? [];
  const generations = [...(state?.configurations.values() ?? [])].map(({ generation }) => generation);
  cluster.close();
  const behind = state?.behindSince.size;
  const disks = disksAtTheEnd(scenario, world);
  const laws = { disks, spoiled: spoiled() };
  return { bugs, texts, declared, names, repairs, generations, behind, findings, walls, ...laws };
}

test('every table of hosts and every disk is as it was declared last, whatever was lost or killed', async () => {
  let repairs = 0;
  let [kept, takenBack] = [0, 0];
  let [mounted, taken] = [0, 0];
  for (let seed = 1; seed <= 6; seed += 1) {
    const end = await live(seed);
    const where = `in seed ${seed}`;
    expect(end.bugs, where).toEqual([]);
    const block = renderBlock(contentFor(end.declared!, end.names[0]!).content.hosts);
    expect(end.texts, where).toEqual(end.names.map(() => block + outside));
    expect(end.behind, where).toBe(0);
    expect(end.generations, where).toEqual(end.names.map(() => 6));
    expect(end.findings, where).not.toContain('configuration-behind');
    expect(end.spoiled, where).toEqual([]);
    expect(end.disks.neither, where).toEqual([]);
    mounted += end.disks.mounted;
    taken += end.disks.taken;
    repairs += end.repairs;
    for (const { table, said } of end.walls) {
      // The trial of the rules may have coincided with a fault. They were reverted then, and the report says so.
      const isKept = said?.state === 'applied' && said.unconfirmed === null;
      if (isKept) expect(table, where).toMatch(/10\.6\.9\.0\/24/);
      else expect(said, where).toMatchObject({ state: 'refused', reverted: { generation: 6 } });
      if (isKept) kept += 1;
      else takenBack += 1;
      if (!isKept) expect(table, where).not.toMatch(/10\.6\.9\.0\/24/);
    }
  }
  expect(repairs).toBeGreaterThan(6);
  expect(kept).toBeGreaterThan(takenBack);
  expect(Math.min(mounted, taken)).toBeGreaterThan(1);
});
