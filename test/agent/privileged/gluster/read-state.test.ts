// What is known of peers and volumes while get-state fails, or tells a part: the same as with a whole one.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { parseGetState } from '../../../../agent/privileged/gluster/parse-get-state.ts';
import { readState, type StateEdges } from '../../../../agent/privileged/gluster/read-state.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { randomCases } from '../../../support/random/random-cases.ts';
import { glusterFixture } from '../gluster-stand-in.ts';

const whole = glusterFixture('get-state-started.txt');
const truth = parseGetState(whole);
const failure = 'Failed to get daemon state. Check glusterd log file for more details';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'mortar-state-'));
  writeFileSync(join(directory, 'glusterd.info'), glusterFixture('glusterd.info'));
  for (const { name } of truth.volumes) {
    mkdirSync(join(directory, 'vols', name), { recursive: true });
    writeFileSync(nodeStateOf(name), glusterFixture('store-rep.node-state'));
  }
});
afterEach(() => rmSync(directory, { recursive: true }));

const nodeStateOf = (name: string) => join(directory, 'vols', name, 'node_state.info');

interface Answers {
  /** What get-state writes, and what it says when it fails. */
  readonly state: string;
  readonly problem?: string;
  readonly info?: string;
  readonly peers?: string;
}

/** The edges of a glusterd that answers so, and of which of the programs were asked. */
function answering({ state, problem = '', info, peers }: Answers): { edges: StateEdges; asked: string[] } {
  const asked: string[] = [];
  const read: StateEdges['read'] = async (what, args) => {
    asked.push(what);
    const result = { code: 0, signal: null, stderr: '', stdout: '', isTimedOut: false, durationMs: 1 };
    if (what === 'volume info') return { ...result, stdout: info ?? glusterFixture('volume-info.xml') };
    if (what === 'peer status') return { ...result, stdout: peers ?? glusterFixture('peer-status.xml') };
    writeFileSync(join(args[2] ?? '', 'state'), state);
    return { ...result, code: problem === '' ? 0 : 1, stderr: problem };
  };
  const edges = {
    ...{ filesystem: systemFilesystem, workDirectory: directory, storeDirectory: directory, read },
    wordsOf: ({ stderr }: { stderr: string }) => stderr,
  };
  return { edges, asked };
}

test('a get-state that is whole is all that is asked', async () => {
  const { edges, asked } = answering({ state: whole });
  expect(await readState(edges)).toEqual({ ...truth, problem: null });
  expect(asked).toEqual(['get-state']);
});

describe('a get-state that fails because a brick was replaced', () => {
  const state = whole.slice(0, whole.indexOf('Volume3.name'));

  test.each([
    ['replaced', 9],
    ['reset', 10],
  ])(
    'leaves all peers and volumes, and the task as one that is over where a brick was %s',
    async (_, status) => {
      const task = 'f5c1b0de-1111-4000-8000-000000000001';
      const text = glusterFixture('store-rep.node-state')
        .replace('\nstatus=0', `\nstatus=${status}`)
        .replace(/rebalance-id=.*/, `rebalance-id=${task}`)
        .replace('failures=0', 'failures=2');
      writeFileSync(nodeStateOf('dist'), text);
      const { edges, asked } = answering({ state, problem: failure });
      const found = await readState(edges);
      const over = { id: task, status: 'completed', failures: 2, isReset: true };
      const volumes = truth.volumes.map(({ options, rebalance, bricks, ...volume }) => ({
        ...volume,
        options,
        bricks: bricks.map((brick) => expect.objectContaining(brick)),
        rebalance: volume.name === 'dist' ? expect.objectContaining(over) : rebalance,
      }));
      expect(found).toMatchObject({ uuid: truth.uuid, opVersion: truth.opVersion, peers: truth.peers });
      expect(found.volumes).toEqual(volumes.map((volume) => expect.objectContaining(volume)));
      expect(found).toMatchObject({ unread: [], problem: failure });
      expect(asked).toEqual(['get-state', 'volume info']);
    },
  );

  test('does not tell how much a task has moved that runs, or whether one runs of which nothing can be read', async () => {
    writeFileSync(
      nodeStateOf('dist'),
      glusterFixture('store-rep.node-state').replace('\nstatus=0', '\nstatus=1'),
    );
    writeFileSync(nodeStateOf('rep'), 'status=');
    const { volumes } = await readState(answering({ state, problem: failure }).edges);
    const taskOf = (name: string) => volumes.find((volume) => volume.name === name)?.rebalance;
    expect(taskOf('dist')).toMatchObject({ status: 'started', files: null, bytes: null });
    expect(taskOf('rep')).toMatchObject({ status: 'unknown' });
  });

  test('leaves the options of the whole pool out of those of a volume', async () => {
    writeFileSync(join(directory, 'options'), 'global-option-version=1\ncluster.brick-multiplex=on\n');
    const option = '<option><name>cluster.brick-multiplex</name><value>on</value></option>';
    const info = glusterFixture('volume-info.xml')
      .replaceAll('</options>', `${option}</options>`)
      .replace(/<optCount>(\d+)</g, (_, count: string) => `<optCount>${Number(count) + 1}<`);
    const { volumes } = await readState(answering({ state, problem: failure, info }).edges);
    expect(volumes.map(({ options }) => options)).toEqual(truth.volumes.map(({ options }) => options));
  });
});

test('where get-state can write nothing, peers are asked for too', async () => {
  const { edges, asked } = answering({ state: '' });
  const filesystem = { ...systemFilesystem, mkdir: () => Promise.reject(new Error('ENOSPC: no space left')) };
  const found = await readState({ ...edges, filesystem });
  expect(found).toMatchObject({ uuid: truth.uuid, peers: truth.peers, problem: 'ENOSPC: no space left' });
  expect(found.volumes).toHaveLength(truth.volumes.length);
  expect(asked).toEqual(['volume info', 'peer status']);
});

test('a volume that neither tells truly is unread, and the others are there', async () => {
  const state = whole.replace('Volume2.status: Started', 'Volume2.status: Sideways');
  const info = glusterFixture('volume-info.xml').replace(
    /(<name>disp<\/name>[\s\S]*?<statusStr>)Started/,
    '$1Sideways',
  );
  const found = await readState(answering({ state, info }).edges);
  expect(found.volumes.map(({ name }) => name)).toEqual(['arb', 'dist', 'rep']);
  expect(found).toMatchObject({ unread: [{ kind: 'volume', name: 'disp' }], problem: null });
});

test('a glusterd that is down is asked nothing more', async () => {
  const problem = 'Connection failed. Please check if gluster daemon is operational.';
  const { edges, asked } = answering({ state: '', problem });
  await expect(readState(edges)).rejects.toMatchObject({ code: 'command-failed' });
  expect(asked).toEqual(['get-state']);
});

test('however a get-state is damaged, no volume and no peer is missing without a word', async () => {
  const place = fc.double({ min: 0, max: 0.999_999, noNaN: true });
  const damage = fc.record({ kind: fc.constantFrom('cut', 'doubled', 'gone', 'changed'), place });
  const damaged = (kind: string, line: string) =>
    ({ doubled: line + line, gone: '' })[kind] ?? line.replace(/: .*/, ': ?');
  await fc.assert(
    fc.property(damage, async ({ kind, place: where }) => {
      const lines = whole.split(/(?<=\n)/);
      const at = Math.floor(where * lines.length);
      const state =
        kind === 'cut'
          ? whole.slice(0, where * whole.length)
          : lines.with(at, damaged(kind, lines[at] ?? '')).join('');
      const { volumes, peers, unread } = await readState(answering({ state }).edges);
      const known = new Set([...volumes.map(({ id }) => id), ...peers.map(({ uuid }) => uuid)]);
      const names = unread.flatMap(({ id, name }) => [id, name]);
      for (const { id, name } of truth.volumes) expect(known.has(id) || names.includes(name)).toBe(true);
      for (const { uuid, hostname } of truth.peers)
        expect(known.has(uuid) || names.includes(uuid) || names.includes(hostname)).toBe(true);
    }),
    { numRuns: randomCases(400) },
  );
});
