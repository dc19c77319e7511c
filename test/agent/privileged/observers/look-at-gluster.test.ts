// What get-state and the store tell together, from captures of both versions.
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { createGlusterCli } from '../../../../agent/privileged/gluster/gluster-cli.ts';
import { parseGetState, type StateVolume } from '../../../../agent/privileged/gluster/parse-get-state.ts';
import { expectGlusterd } from '../../../../agent/privileged/gluster/read-store.ts';
import { lookAtGluster } from '../../../../agent/privileged/observers/look-at-gluster.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { createGlusterStandIn, glusterFixture } from '../gluster-stand-in.ts';
import { makeGlusterdStore, peers } from '../glusterd-store.ts';

let storeDirectory: string;
beforeEach(() => {
  storeDirectory = makeGlusterdStore();
});
afterEach(() => rmSync(storeDirectory, { recursive: true }));

/** The state of the real server, of which only the volume `rep` is kept, changed by `change`. */
function edgesOf(fixture: string, change = (text: string) => text) {
  const whole = parseGetState(change(glusterFixture(fixture)));
  const state = { ...whole, volumes: whole.volumes.filter(({ name }) => name === 'rep'), problem: null };
  const gluster = { readState: async () => state, knownVersion: async () => '10.3' };
  const directories = { storeDirectory, runDirectory: storeDirectory, procDirectory: storeDirectory };
  return { filesystem: systemFilesystem, clock: systemClock, ...directories, gluster };
}

test('a volume is told with its shape, its peers’ ids and its generation', async () => {
  const seen = await lookAtGluster(edgesOf('get-state-started.txt'));
  expect(seen).toMatchObject({ uuid: peers[0], version: '10.3', opVersion: 100_000 });
  expect(seen.volumes).toEqual([
    {
      id: '748d9401-d47a-491c-9951-64c83628e3cf',
      name: 'rep',
      kind: 'replicate',
      status: 'started',
      replicaCount: 3,
      arbiterCount: 0,
      disperseCount: 0,
      redundancyCount: 0,
      bricks: peers.map((peer, at) => ({
        ...{ host: `fx${at + 1}`, path: '/b/b/rep', peer },
        ...{ isArbiter: false, isLeaving: false },
      })),
      unsupported: [],
      options: expect.objectContaining({ 'transport.address-family': 'inet' }),
      rebalance: { taskId: null, status: 'not-started', failures: 0, skipped: 0, files: 0, bytes: 0 },
      version: 4,
      checksum: 865_628_872,
    },
  ]);
});

test.each([
  ['cluster.server-quorum-ratio=90%', 90],
  ['cluster.server-quorum-ratio=66.7', 66.7],
  ['cluster.server-quorum-ratio=0', 0],
  ['cluster.server-quorum-ratio=most', undefined],
  ['cluster.brick-multiplex=on', undefined],
])('the pool option %s gives the quorum ratio %s', async (line, percent) => {
  writeFileSync(join(storeDirectory, 'options'), `global-option-version=1\n${line}\n`);
  expect((await lookAtGluster(edgesOf('get-state-started.txt'))).quorumPercent).toBe(percent);
});

test('glusterd is asked nothing for which it would lock the cluster', async () => {
  const stateText = glusterFixture('get-state-started.txt')
    .replace(/^Volume[1-3]\..*$/gm, '')
    .replaceAll('Volume4.', 'Volume1.');
  const standIn = createGlusterStandIn({ version: glusterFixture('version.txt'), state: stateText });
  try {
    const gluster = createGlusterCli({
      ...{ filesystem: systemFilesystem, runCommand, command: standIn.command },
      workDirectory: standIn.directory,
      storeDirectory: standIn.directory,
    });
    await lookAtGluster({ ...edgesOf('get-state-started.txt'), gluster });
    expect(standIn.calls().map((line) => line.replace(/ odir .*/, ''))).toEqual([
      '--mode=script --version',
      '--mode=script get-state',
    ]);
  } finally {
    standIn.remove();
  }
});

test('peers are told with all their names, and a peer that is away is not connected', async () => {
  const { peers: seen } = await lookAtGluster(edgesOf('get-state-peer-down.txt'));
  expect(seen).toHaveLength(2);
  expect(seen.filter(({ isConnected }) => !isConnected)).toHaveLength(1);
  expect(seen[0]).toMatchObject({
    uuid: peers[1],
    hostNames: ['fx2'],
    isMember: true,
    state: 'Peer in Cluster',
  });
});

test('a rejected peer is no member, and names are told in lower case and once', async () => {
  const change = (text: string) =>
    text
      .replace('Peer1.state: Peer in Cluster', 'Peer1.state: Peer Rejected')
      .replace('othernames: ', 'othernames: FX2,10.0.0.2');
  const { peers: seen } = await lookAtGluster(edgesOf('get-state-started.txt', change));
  expect(seen[0]).toMatchObject({ isMember: false, state: 'Peer Rejected', hostNames: ['fx2', '10.0.0.2'] });
});

test('a peer whose name glusterd writes with capitals is told in both ways', async () => {
  const change = (text: string) => text.replace('Peer1.primary_hostname: fx2', 'Peer1.primary_hostname: Fx2');
  const { peers: seen } = await lookAtGluster(edgesOf('get-state-started.txt', change));
  expect(seen.map(({ hostNames, writtenAs }) => [hostNames[0], writtenAs])).toEqual([
    ['fx2', 'Fx2'],
    ['fx3', undefined],
  ]);
});

describe('a volume is named among the unread, and all others are there,', () => {
  beforeEach(() =>
    cpSync(join(storeDirectory, 'vols/rep'), join(storeDirectory, 'vols/other'), { recursive: true }),
  );

  /** `rep`, and `other` with the id and the bricks of its own that the store has for it. */
  function withOther(change: (volume: StateVolume) => StateVolume = (volume) => volume) {
    const edges = edgesOf('get-state-started.txt');
    const id = '00000000-1111-4000-8000-000000000002';
    const info = join(storeDirectory, 'vols/other/info');
    writeFileSync(info, readFileSync(info, 'utf8').replace(/volume-id=.*/, `volume-id=${id}`));
    const readState = async () => {
      const { volumes, ...state } = await edges.gluster.readState();
      return {
        ...state,
        volumes: [...volumes.map(change), ...volumes.map((rep) => ({ ...rep, id, name: 'other' }))],
      };
    };
    return { ...edges, gluster: { ...edges.gluster, readState } };
  }

  const inStore = (path: string) => join(storeDirectory, 'vols/rep', path);
  test.each<[string, () => void, string]>([
    [
      'where a brick is not in the store',
      () => rmSync(inStore('bricks/fx2:-b-b-rep')),
      "glusterd's store does not have its brick fx2:/b/b/rep",
    ],
    [
      'where it is not in the store',
      () => rmSync(inStore(''), { recursive: true }),
      "glusterd's store does not have it",
    ],
    [
      'where its own file is damaged',
      () => writeFileSync(inStore('info'), 'volume-id=x\n'),
      "glusterd's info file has 0 lines for version, expected one",
    ],
  ])('%s', async (_, damage, problem) => {
    damage();
    const { volumes, unread } = await lookAtGluster(withOther());
    expect(volumes.map(({ name }) => name)).toEqual(['other']);
    const id = '748d9401-d47a-491c-9951-64c83628e3cf';
    expect(unread).toEqual([{ kind: 'volume', name: 'rep', id, problem }]);
  });

  test('where it has something that Mortar has no word for', async () => {
    const { volumes, unread } = await lookAtGluster(withOther((volume) => ({ ...volume, name: 'a name' })));
    expect(volumes.map(({ name }) => name)).toEqual(['other']);
    expect(unread).toMatchObject([
      { name: 'a name', problem: expect.stringMatching(/unknown value in the state of glusterd: \/name/) },
    ]);
  });
});

test('a brick that glusterd writes into its store a moment later is waited for', async () => {
  const file = join(storeDirectory, 'vols/rep/bricks/fx2:-b-b-rep');
  const text = readFileSync(file);
  rmSync(file);
  const edges = edgesOf('get-state-started.txt');
  const { readState } = edges.gluster;
  let asked = 0;
  const gluster = {
    ...edges.gluster,
    async readState() {
      asked += 1;
      if (asked === 2) writeFileSync(file, text);
      return readState();
    },
  };
  expect(await lookAtGluster({ ...edges, gluster })).toMatchObject({ volumes: [{ name: 'rep' }] });
  expect(asked).toBe(2);
});

test('a volume with a name of 255 characters and a brick on an address of IPv6 is told as it is', async () => {
  const name = 'x'.repeat(255);
  const file = join(storeDirectory, 'vols/rep/bricks/fx2:-b-b-rep');
  writeFileSync(file, readFileSync(file, 'utf8').replace('hostname=fx2', 'hostname=FD00::2'));
  const text = glusterFixture('get-state-started.txt')
    .replace('Volume4.name: rep', `Volume4.name: ${name}`)
    .replaceAll(/(Volume4\..*: )fx2/g, '$1FD00::2');
  const state = parseGetState(text);
  const readState = async () => ({ ...state, volumes: state.volumes.slice(3), problem: null });
  const gluster = { knownVersion: async () => '10.3', readState };
  const seen = await lookAtGluster({ ...edgesOf('get-state-started.txt'), gluster });
  expect(seen.unread).toBeUndefined();
  expect(seen.volumes).toMatchObject([
    { name, bricks: [{ host: 'fx1' }, { host: 'fd00::2' }, { host: 'fx3' }] },
  ]);
});

test.each<[string, Record<string, string>, boolean | undefined]>([
  ['runs', { 'quotad/quotad.pid': '77\n', '77/cmdline': 'glusterfs\0--volfile-id\0gluster/quotad\0' }, true],
  ['was killed', { 'quotad/quotad.pid': '77\n' }, false],
  ['has left its PID to another program', { 'quotad/quotad.pid': '77\n', '77/cmdline': 'sshd\0' }, false],
  ['was stopped by glusterd', { 'quotad/other': '' }, false],
  ['is unknown without its directory', {}, undefined],
])('without get-state, the pid file shows that the quota daemon %s', async (_, files, isQuotaServed) => {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(join(storeDirectory, path, '..'), { recursive: true });
    writeFileSync(join(storeDirectory, path), text);
  }
  const edges = edgesOf('get-state-started.txt');
  const readState = async () => ({ ...(await edges.gluster.readState()), isQuotaServed: null });
  const seen = await lookAtGluster({ ...edges, gluster: { ...edges.gluster, readState } });
  expect(seen.isQuotaServed).toBe(isQuotaServed);
});

test('why get-state fails is told beside what was read elsewhere', async () => {
  const edges = edgesOf('get-state-started.txt');
  const readState = async () => {
    const { volumes, ...state } = await edges.gluster.readState();
    const over = { status: 'completed' as const, files: null, bytes: null, isReset: true };
    const reset = volumes.map((volume) => ({ ...volume, rebalance: { ...volume.rebalance, ...over } }));
    return { ...state, volumes: reset, problem: 'Failed to get daemon state' };
  };
  const seen = await lookAtGluster({ ...edges, gluster: { ...edges.gluster, readState } });
  expect(seen.stateProblem).toBe('Failed to get daemon state');
  expect(seen.volumes[0]?.rebalance).toEqual({
    ...{ taskId: null, status: 'completed', failures: 0, skipped: 0, isReset: true },
  });
});

test('what does not fit the vocabulary and is no volume’s or peer’s is an error', async () => {
  const edges = edgesOf('get-state-started.txt');
  const long = { ...edges.gluster, knownVersion: async () => 'x'.repeat(65) };
  await expect(lookAtGluster({ ...edges, gluster: long })).rejects.toThrow(
    /unknown value in the state of glusterd: \/version/,
  );
});

describe('a machine without glusterd', () => {
  const nowhere = '/nonexistent/glusterd';

  test('says so by a code of its own, and does not ask for a version', async () => {
    const gluster = { readState: fail, knownVersion: fail };
    const edges = { ...edgesOf('get-state-started.txt'), storeDirectory: nowhere, gluster };
    await expect(lookAtGluster(edges)).rejects.toMatchObject({ code: 'not-installed' });
  });

  test('is not one whose program was taken away while its store is there', async () => {
    await expect(expectGlusterd(systemFilesystem, storeDirectory)).resolves.toBeUndefined();
  });
});

async function fail(): Promise<never> {
  throw new Error('gluster was asked');
}
