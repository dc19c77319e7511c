// Three real coordinators on the loopback: how long writes fail after the leader's power cut, beside a bare election in the same etcd after the
// same cut. And how long a write takes, beside a single coordinator.
import { randomUUID } from 'node:crypto';
import { mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { GroupView } from '../../coordinator/api/views/group-view.ts';
import { bundlePrograms } from '../../packaging/bundle.ts';
import { assert, present } from '../../shared/lib/assert.ts';
import { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import { createHost, type GroupHost, leaderOf, startGroup } from '../support/standby/coordinator-group.ts';
import { type Bench, type BenchRow, medianOf, withoutGoals } from './bench.ts';
import { campaign, etcdOf, moveEtcdLeader } from './failover/bare-election.ts';

const goal = { seconds: 10, timesBare: 2 };
const attemptEveryMs = 100;
const giveUpMs = 60_000;

/** A new leader of etcd starts all leases again, so the second case takes longer. */
const cuts = [
  { what: 'of the leader', hitsEtcdLeader: false },
  { what: 'of the leader, whose etcd also leads', hitsEtcdLeader: true },
];

export const failover: Bench = {
  name: 'failover',
  question:
    'How soon does a group of coordinators accept writes after a power cut, and what does a write cost?',
  async run(say, isShort) {
    const stack = new ReleaseStack();
    try {
      const { hosts, single } = await startCoordinators(stack);
      say('  writes');
      const rows = await measureWrites(hosts, single, isShort ? 20 : 200);
      for (const { what, hitsEtcdLeader } of cuts) {
        say(`  power cuts ${what}`);
        const times = await Array.fromAsync({ length: isShort ? 1 : 5 }, () =>
          cutPower(hosts, hitsEtcdLeader),
        );
        rows.push(rowOfCuts(what, times));
      }
      return isShort ? withoutGoals(rows) : rows;
    } finally {
      await stack.release();
    }
  },
};

async function startCoordinators(stack: ReleaseStack): Promise<{ hosts: GroupHost[]; single: GroupHost }> {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-failover-'));
  stack.defer('the directory', () => rm(directory, { recursive: true }));
  await bundlePrograms(['coordinator'], directory);
  await symlink(join(import.meta.dirname, '../../node_modules'), join(directory, 'node_modules'));
  const options = { directory, program: [process.execPath, join(directory, 'coordinator.mjs')] };
  const { hosts, stop } = await startGroup({ ...options, count: 3 });
  stack.defer('the group', stop);
  const single = await createHost('single', options);
  stack.defer('the single coordinator', single.powerOff);
  await single.powerOn();
  return { hosts, single };
}

async function measureWrites(hosts: GroupHost[], single: GroupHost, count: number): Promise<BenchRow[]> {
  const { leader, follower } = await rolesIn(hosts);
  const turns = await Array.fromAsync({ length: count }, async () => ({
    single: await timeWrite(single),
    leader: await timeWrite(leader),
    follower: await timeWrite(follower),
  }));
  const alone = { unit: 'ms', values: turns.map((turn) => turn.single) };
  return (['leader', 'follower'] as const).map((role) => ({
    group: 'a change through the API',
    what: `sent to the ${role}`,
    samples: { unit: 'ms', values: turns.map((turn) => turn[role]) },
    besides: { what: 'a single coordinator', samples: alone },
    goal: null,
  }));
}

/** Waits until all coordinators are online and up to date. */
async function rolesIn(hosts: GroupHost[]): Promise<{ leader: GroupHost; follower: GroupHost }> {
  const first = present(hosts[0], 'a host');
  await first.until('a complete group', async () => {
    const { coordinators } = await first.get<{ coordinators: GroupView }>('/v1/health');
    return coordinators.members.every(
      ({ state, lag }) => ['leader', 'follower'].includes(state) && lag === 0,
    );
  });
  const leader = await leaderOf(hosts);
  const [follower] = hosts.filter((host) => host !== leader);
  return { leader, follower: present(follower, 'a follower') };
}

/** Returns whether the change was accepted. */
async function write(host: GroupHost): Promise<boolean> {
  const { status } = await host.send('PATCH', '/v1/cluster', { isFrozen: true, freezeReason: randomUUID() });
  return status === 200;
}

async function timeWrite(host: GroupHost): Promise<number> {
  const beganAt = performance.now();
  assert(await write(host), `${host.name} has refused a change`);
  return performance.now() - beganAt;
}

type CutSeconds = [untilWrite: number, untilBareElection: number];

async function cutPower(hosts: GroupHost[], hitsEtcdLeader: boolean): Promise<CutSeconds> {
  const { leader, follower } = await rolesIn(hosts);
  await moveEtcdLeader(hosts, hitsEtcdLeader ? leader : follower);
  const [etcd, key] = [await etcdOf(follower), `bench/${randomUUID()}`];
  assert(await campaign(etcd, key), 'the key of the bare election is taken');
  assert(leader === (await leaderOf(hosts)), 'the leader has changed before its power cut');
  // A machine without power is silent, but the kernel would close the connections of a killed process.
  for (const child of [leader.process(), ...leader.programs.values()]) child.kill('SIGSTOP');
  const times = await Promise.all([
    secondsUntil('a write', () => write(follower)),
    secondsUntil('the bare election', () => campaign(etcd, key)),
  ]);
  await leader.powerOff();
  await leader.powerOn();
  return times;
}

/** Attempts overlap, so one that waits for the dead host does not delay the next. */
async function secondsUntil(what: string, attempt: () => Promise<boolean>): Promise<number> {
  const beganAt = performance.now();
  const successes: number[] = [];
  const note = (isDone: boolean): unknown => isDone && successes.push(performance.now());
  while (successes[0] === undefined) {
    assert(performance.now() - beganAt < giveUpMs, `${what} has not succeeded within ${giveUpMs} ms`);
    attempt().then(note, () => null);
    await setTimeout(attemptEveryMs);
  }
  return (successes[0] - beganAt) / 1000;
}

function rowOfCuts(what: string, times: readonly CutSeconds[]): BenchRow {
  const samples = { unit: 's', values: times.map(([own]) => own) };
  const bare = { unit: 's', values: times.map(([, election]) => election) };
  return {
    group: 'until a write after a power cut',
    ...{ what, samples, besides: { what: 'a bare etcd election', samples: bare } },
    goal: {
      sentence: `at most ${goal.seconds} s, and ${goal.timesBare} × the bare election`,
      isMet:
        Math.max(...samples.values) <= goal.seconds && medianOf(samples) <= goal.timesBare * medianOf(bare),
    },
  };
}
