// A policy that would expire existing snapshots needs a confirmation, however it is set.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import {
  type SnapshotSpec,
  snapshotFrom,
  stateWithSnapshots,
} from '../../support/clusters/volume-snapshots.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const policyPath = '/v1/volumes/vol1/policy';
const hourly = { intervalSeconds: 3600, keep: 14 };
const fourteen = Array.from({ length: 14 }, (_, at) => snapshotFrom(13 - at));

function keeping(spec: SnapshotSpec = {}, snapshots = fourteen): State {
  return stateWithSnapshots(snapshots, { policies: { vol1: { snapshots: hourly } }, ...spec });
}

function keepingByDefault(): State {
  const state = keeping();
  const defaults = state.policies.get('vol1' as VolumeName)!;
  return { ...state, policies: new Map(), intent: { ...state.intent, defaults } };
}

async function serve(state: State) {
  const { served, url } = await serveOnPort(state);
  onTestFinished(() => served.api.close());
  return {
    url,
    send: (method: 'PUT' | 'PATCH' | 'POST', path: string, payload: object) =>
      served.api.inject({ method, url: path, payload }),
    async isDeleting(): Promise<boolean> {
      await served.settle();
      return served.orders.some(({ step }) => step.kind === 'delete-snapshot');
    },
  };
}

describe('the API', () => {
  const one = { snapshots: { ...hourly, keep: 1 } };

  test.each<['PUT' | 'PATCH', string, object, () => State]>([
    ['PATCH', policyPath, one, keeping],
    ['PUT', policyPath, one, keeping],
    ['PATCH', policyPath, one, keepingByDefault],
    ['PATCH', '/v1/cluster', { defaults: one }, keepingByDefault],
    ['PUT', '/v1/cluster', { defaults: one, isFrozen: false }, keepingByDefault],
  ])('refuses %s %s until it is confirmed', async (method, path, body, state) => {
    const { send, isDeleting } = await serve(state());
    const refusal = await send(method, path, body);
    expect(refusal.statusCode).toBe(409);
    expect(refusal.body).toMatch(/expires 13 of the 14 scheduled snapshots of vol1.*expireSnapshots=true/);
    expect(await isDeleting()).toBe(false);
    expect((await send(method, `${path}?expireSnapshots=true`, body)).statusCode).toBe(200);
    expect(await isDeleting()).toBe(true);
  });

  const under = (policy: object): SnapshotSpec => ({ policies: { vol1: { snapshots: hourly, ...policy } } });
  const paused = under({ snapshots: { ...hourly, intervalSeconds: null } });
  const offline = { silentMs: { gluster1: hourMs, gluster2: hourMs } };
  const unlisted: SnapshotSpec = { change: (report) => report };
  const manual = fourteen.map((each) => ({ ...each, isScheduled: false }));

  test.each<[string, State, object, string]>([
    ['a shorter interval', keeping(), { snapshots: { intervalSeconds: 60 } }, '13 of the 14'],
    ['a schedule that is turned on again', keeping(paused), one, '13 of the 14'],
    ['a count that the next snapshot exceeds', keeping({}, [snapshotFrom(1)]), one, '1 of the 1'],
    ['a mode that lets retention begin', keeping(under({ ...one, mode: 'off' })), { mode: 'plan' }, '13 of'],
    ['a lower count while the servers are offline', keeping(offline), one, '13 of the 14'],
    ['a lower count for unknown snapshots', keeping(unlisted), one, 'are unknown'],
  ])('asks about %s', async (_, state, change, words) => {
    const { statusCode, body } = await (await serve(state)).send('PATCH', policyPath, change);
    expect([statusCode, body]).toEqual([409, expect.stringContaining(words)]);
  });

  test.each<[string, State, object]>([
    ['a higher count', keeping(), { snapshots: { keep: 30 } }],
    ['a lower count that has room for all', keeping({}, fourteen.slice(-3)), { snapshots: { keep: 7 } }],
    ['manual snapshots', keeping({}, manual), one],
    ['the end of the schedule', keeping(), { snapshots: { intervalSeconds: null, keep: 1 } }],
    ['the same schedule after a pause', keeping(paused), { snapshots: hourly }],
    [
      'the end of mode=off',
      keeping(under({ mode: 'off' }), [snapshotFrom(14), ...fourteen.slice(0, -1)]),
      { mode: 'plan' },
    ],
    ['another setting while a deletion is due', keeping(under(one)), { holdSeconds: 5 }],
    ['a first schedule for unknown snapshots', keeping({ ...unlisted, ...paused }), one],
  ])('does not ask about %s', async (_, state, change) => {
    expect((await (await serve(state)).send('PATCH', policyPath, change)).statusCode).toBe(200);
  });

  test('does not ask about a default that no volume with snapshots has', async () => {
    const { send } = await serve(keeping());
    expect((await send('PATCH', '/v1/cluster', { defaults: one })).statusCode).toBe(200);
  });
});

function fileWith(text: string): string {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-policy-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'settings.toml'), text);
  return join(directory, 'settings.toml');
}

const schedule = 'snapshots = { intervalSeconds = 3600, keep = 1 }';
const declaration = `
servers = [{ name = "gluster1", address = "10.0.0.1" }, { name = "gluster2", address = "10.0.0.2" }]
volumes = [{ name = "vol1", type = "replica 2", subvolumes = 1, policy = { ${schedule} } }]`;

describe.each<[string, () => string[], () => State]>([
  ['policy VOLUME --set', () => ['policy', 'vol1', '--set', 'snapshots.keep=1'], keeping],
  ['policy VOLUME --file', () => ['policy', 'vol1', '--file', fileWith(schedule)], keeping],
  ['policy --set', () => ['policy', '--set', 'snapshots.keep=1'], keepingByDefault],
  ['apply', () => ['apply', '-f', fileWith(declaration)], keeping],
])('mortar %s', (_, words, state) => {
  test.each<[string, string[], string | undefined, boolean, RegExp]>([
    ['in a script', [], undefined, false, /add --yes/],
    ['in a script with --yes', ['--yes'], undefined, true, /Risks/],
    ['after the answer no', [], '', false, /not confirmed/],
    ['after the answer yes', [], 'y', true, /Risks/],
  ])('names the snapshots %s', async (_, flags, answer, isSet, hint) => {
    const { url, isDeleting } = await serve(state());
    const { code, stdout, stderr } = await runMortar([...words(), ...flags], { url, answer });
    expect(stdout + stderr).toContain('expires 13 of the 14 scheduled snapshots of vol1');
    expect(stdout + stderr).toMatch(hint);
    expect([code, await isDeleting()]).toEqual([isSet ? 0 : 1, isSet]);
  });
});
