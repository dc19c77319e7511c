// The declaration follows every command: after each of a random sequence, the export is true, and applying it changes nothing.

import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { viewExport } from '../../coordinator/api/views/declaration-view.ts';
import { serverNamed } from '../../coordinator/core/cluster/cluster.ts';
import { slotsOfServer } from '../../coordinator/core/cluster/cluster-index.ts';
import { openPlans } from '../../coordinator/core/cluster/plan-index.ts';
import { noSuchServer } from '../../coordinator/core/cluster/unknown-names.ts';
import type { ShareChange } from '../../coordinator/core/declared/change-shares.ts';
import { compareWithReality } from '../../coordinator/core/declared/compare-with-reality.ts';
import { declareDisks } from '../../coordinator/core/declared/declare-disks.ts';
import { declaredWork } from '../../coordinator/core/declared/declared-work.ts';
import type { Coordination } from '../../coordinator/loop/coordination.ts';
import { atOnce } from '../../shared/lib/in-parts.ts';
import { slotsOf } from '../../shared/model/declared/declared-disks.ts';
import type { ServerName, VolumeName } from '../../shared/model/names.ts';
import type { PlanRequest } from '../../shared/model/plan/goal.ts';
import { isUnderWay } from '../../shared/model/plan/plan.ts';
import { defaultPolicy } from '../../shared/model/policy/policy.ts';
import type { ShareName } from '../../shared/model/share/share.ts';
import { describeVolumeType } from '../../shared/model/volume/volume-type.ts';
import { readClusterFile, writeClusterToml } from '../../shared/runtime/cluster-toml.ts';
import { parseToml } from '../../shared/runtime/config-file.ts';
import { GiB } from '../support/clusters/cluster-builder.ts';
import { randomCases } from '../support/random/random-cases.ts';
import { expectSameStates } from './agree-on-states.ts';
import { attempt } from './requests.ts';
import type { Scenario } from './scenario.ts';
import { createScriptedWorld } from './scripted-world.ts';

const [films, home] = ['films', 'home'] as [VolumeName, VolumeName];
const share = 'team' as ShareName;
const option = 'performance.cache-size';
const members = ['g1', 'g2', 'g3', 'g4'];
const newcomers = ['g5', 'g6'];
const disks = ['d1', 'd2', 'd3'].map((name) => ({ name, sizeBytes: 100 * GiB }));

const scenario: Scenario = {
  wish: 'rearrange',
  servers: [
    ...members.map((name) => ({ name, zone: `rack-${name}`, disks })),
    ...newcomers.map((name) => ({ name, zone: null, disks: [{ ...disks[0]!, isSpare: true }], isNew: true })),
  ],
  volumes: [
    {
      ...{ name: films, kind: 'replicate', members: 3, redundancy: 0, fill: 0, fillPerSecond: 0 },
      bricks: ['d1', 'd2'].flatMap((disk) => members.slice(0, 3).map((server) => ({ server, disk }))),
      policy: defaultPolicy,
    },
  ],
  // As a deleted share of 0.3.0 leaves it.
  byHand: ['set films auth.allow *,g1,g2,g3,g4', 'reset films user.mortar-hosts'],
  ...{ glusterVersion: '11.1', faults: [], faultEveryMs: 1000, stormMs: 0, operatorEveryMs: 0 },
};

/** Returns why it was refused, or null. */
type Command = (api: Coordination) => string | null;

const plan =
  (request: PlanRequest): Command =>
  (api) => {
    const preview = attempt(() => api.preview(request));
    if (preview === null) return 'not found';
    const proposed = api.propose(preview, 'ann');
    const answer =
      proposed.kind === 'refused'
        ? proposed
        : api.approve(proposed.record.plan.id, proposed.record.plan.hash, 'ann');
    return answer.kind === 'refused' ? answer.reasons.join() : null;
  };

const changeShare =
  (change: ShareChange): Command =>
  (api) => {
    const answer = api.changeShare(change, 'ann', { closeVolume: true });
    return answer.ok ? null : answer.sentence;
  };

const addDisk =
  (server: string): Command =>
  (api) => {
    const { state, cluster } = api.current();
    const edit = declareDisks(state, cluster, [{ server: server as ServerName, device: 'vdb' }]);
    return 'why' in edit
      ? edit.why
      : (api.declare({ ...edit, remove: [] }, 'ann').refusals[0]?.sentence ?? null);
  };

const create = (type: string, size: string) =>
  plan({ kind: 'create-volume', volume: home, requested: { name: home, type, size, tags: [], options: {} } });

const commands = {
  apply: (api) => api.declare({ cluster: exportOf(api), remove: [] }, 'ann').refusals[0]?.sentence ?? null,
  'disk add g5': addDisk('g5'),
  'disk add g6': addDisk('g6'),
  'retire g3': plan({ kind: 'retire', server: 'g3' as ServerName }),
  'retire g5': plan({ kind: 'retire', server: 'g5' as ServerName }),
  'grow films': plan({ kind: 'grow', volume: films }),
  'shrink films': plan({ kind: 'shrink', volume: films, subvolume: null }),
  'set films': plan({ kind: 'change-options', volume: films, options: { [option]: '64MB' } }),
  'reset films': plan({ kind: 'reset-options', volume: films, options: [option] }),
  'allow films': plan({ kind: 'change-access', volume: films, change: 'only', clients: ['10.9.0.0/16'] }),
  'policy films'(api) {
    api.setPolicy(films, { ...defaultPolicy, holdSeconds: 12, forecast: null }, 'ann');
    return null;
  },
  'policy films --reset'(api) {
    api.setPolicy(films, null, 'ann');
    return null;
  },
  'create home': create('replica 3', '150GiB'),
  'create home with two copies': create('replica 2', '1GiB'),
  'add copies to home': plan({ kind: 'repair', code: 'two-copies', subject: home, choices: {} }),
  'grow home': plan({ kind: 'grow', volume: home }),
  'shrink home': plan({ kind: 'shrink', volume: home, subvolume: null }),
  'stop home': plan({ kind: 'stop-volume', volume: home }),
  'start home': plan({ kind: 'start-volume', volume: home }),
  'delete home': plan({ kind: 'delete-volume', volume: home }),
  'share create': changeShare({
    kind: 'create',
    share: { name: share, volume: films, size: GiB, allow: ['10.8.0.1'], nfs: false },
    mayHaveFiles: true,
  }),
  'share delete': changeShare({ kind: 'delete', name: share, deletesFiles: false }),
} satisfies Record<string, Command>;
type CommandName = keyof typeof commands;

function exportOf(api: Coordination) {
  const text = writeClusterToml(viewExport(api.current()).cluster, []);
  return readClusterFile(parseToml('cluster.toml', text)).cluster;
}

/** Returns the refusals. */
async function runCommands(names: readonly CommandName[]): Promise<string[]> {
  const { world, cluster, pass, until } = createScriptedWorld(scenario, 'commands', (happening) => {
    if (happening.kind === 'bug') throw happening.error;
  });
  const api = () => cluster.api()!.coordination;
  const refusals: string[] = [];
  try {
    void world.setUp();
    await pass(20_000);
    cluster.start();
    await pass(40_000);
    for (const name of names) {
      void api().renewReports();
      await pass(5_000);
      const refusal = commands[name](api());
      if (refusal !== null) refusals.push(`${name}: ${refusal}`);
      for (const _ of ['the command', 'what it causes']) {
        await pass(15_000);
        await until(`rest after ${name}`, isAtRest, 5_000);
      }
      // Simulated servers have no keys that a retirement could revoke.
      for (const { server } of api().current().state.intent.retired ?? []) {
        if (!api().current().state.servers.has(server)) continue;
        cluster.agents.get(server)?.stop('because it is retired');
        await pass(15_000);
        void api().membership.retire(server, 'ann');
        await pass(15_000);
        expect(noSuchServer(api().current(), server)).toContain('was retired at');
      }
      await expectSettled(api(), name);
      await expectSameStates(api());
    }
    return refusals;
  } finally {
    cluster.close();
  }
}

function isAtRest(api: Coordination): boolean {
  const { state, cluster } = api.current();
  return (
    !openPlans(state).some(({ status }) => isUnderWay(status)) &&
    atOnce(declaredWork(state, cluster)).every(({ request }) => request === null)
  );
}

async function expectSettled(api: Coordination, after: string): Promise<void> {
  const { state, cluster, findings } = api.current();
  const file = exportOf(api);
  expect(
    [...state.plans.values()].flatMap(({ status, message }) => (status === 'failed' ? message : [])),
    after,
  ).toEqual([]);
  expect(compareWithReality(state, cluster, findings), after).toEqual([]);
  expect(
    file.servers.map(({ name }) => name),
    after,
  ).toEqual(cluster.servers.map(({ name }) => name));
  expect(
    file.servers.map((server) => [
      server.zone ?? null,
      ...slotsOf(server)
        .map(({ path }) => path)
        .sort(),
    ]),
    after,
  ).toEqual(
    cluster.servers.map(({ name, zone }) => [
      zone,
      ...slotsOfServer(cluster, name)
        .map(({ slot }) => slot.path)
        .sort(),
    ]),
  );
  expect(file.volumes, after).toMatchObject(
    cluster.volumes.map(({ volume, subvolumes }) => ({
      name: volume.name,
      type: describeVolumeType(volume),
      subvolumes: subvolumes.length,
      ...(volume.status === 'stopped' && { stopped: true }),
    })),
  );
  expect(file.volumes[0]?.options[option], after).toBe(cluster.volumes[0]?.volume.options[option]);
  const pools = cluster.servers.flatMap(({ gluster }) =>
    gluster?.peers.length ? [gluster.uuid, ...gluster.peers.map(({ uuid }) => uuid)].sort().join() : [],
  );
  expect(new Set(pools).size, after).toBe(1);

  for (const { name } of state.declaration?.cluster.servers ?? [])
    expect(serverNamed(cluster, name)?.gluster?.peers, `${name} after ${after}`).not.toHaveLength(0);

  // The export also declares what is not declared yet, and so adds new servers to the pool.
  const declared = state.declaration?.cluster;
  const known = [...(declared?.servers ?? []), ...(declared?.volumes ?? [])].map(({ name }): string => name);
  const { changes, pieces, refusals } = api.previewDeclaration({ cluster: file, remove: [] });
  const isWaiting = cluster.servers.some(
    ({ name, gluster }) => !known.includes(name) && !gluster?.peers.length,
  );
  expect(
    {
      changes: changes.filter(({ kind, subject }) => kind !== 'add' || [...known, share].includes(subject)),
      pieces: pieces.filter(({ subject }) => !isWaiting || subject !== 'pool'),
      refusals,
    },
    after,
  ).toEqual({ changes: [], pieces: [], refusals: [] });
}

const limit = { timeout: 600_000 };

test.each<CommandName[]>([
  ['apply', 'shrink films', 'retire g3', 'grow films'],
  ['disk add g5', 'retire g5', 'disk add g6', 'retire g3'],
  ['disk add g5', 'apply', 'disk add g6'],
  ['share create', 'share delete', 'apply', 'retire g3'],
  ['apply', 'create home', 'shrink home'],
  ['apply', 'set films', 'reset films'],
  ['apply', 'create home with two copies', 'add copies to home', 'policy films'],
])('%s, %s, %s', limit, async (...names) => {
  expect(await runCommands(names)).toEqual([]);
});

test('servers that join with slots enter the existing pool without a command', limit, async () => {
  const servers = scenario.servers.map((server) => ({ ...server, disks }));
  const { world, cluster, pass, until } = createScriptedWorld(
    { ...scenario, servers },
    'newcomers',
    () => {},
  );
  onTestFinished(() => cluster.close());
  void world.setUp();
  await pass(20_000);
  cluster.start();
  const peers = (api: Coordination) =>
    api.current().cluster.servers.map(({ gluster }) => gluster?.peers.length);
  await until('one pool', (api) => peers(api).join() === '5,5,5,5,5,5', 1_000);
  await pass(60_000);
  await expectSettled(cluster.api()!.coordination, 'the join');
});

test('any sequence', limit, async () => {
  const names = fc.array(fc.constantFrom(...(Object.keys(commands) as CommandName[])), {
    minLength: 8,
    maxLength: 12,
  });
  await fc.assert(
    fc.asyncProperty(names, async (sequence) => void (await runCommands(sequence))),
    { numRuns: randomCases(5), endOnFailure: true },
  );
});
