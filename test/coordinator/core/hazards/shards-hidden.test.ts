// Mortar adds no mounts of directories to sharded volumes, and keeps the existing ones.

import { describe, expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { changeShares, type ShareChange } from '../../../../coordinator/core/declared/change-shares.ts';
import { previewDeclared } from '../../../../coordinator/core/declared/preview-declared.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { shareSteps } from '../../../../coordinator/core/goals/set-shares-goal.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { atOnce } from '../../../../shared/lib/in-parts.ts';
import { whyNotMountOption } from '../../../../shared/model/declared/mount-rules.ts';
import {
  alikeServers,
  buildState,
  GiB,
  morning,
  onServer,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { photos, stateWith } from '../../../support/clusters/shared-volume.ts';
import { sampleMount } from '../../../support/reports/sample-mount.ts';
import { seen } from '../health/finding-cases.ts';

const { name, volume } = photos;
const servers = alikeServers(3, { b1: {} });
const machines = declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2', gluster3: '10.0.0.3' });
const films = (type: string, options = {}) => ({ name: volume, type, subvolumes: 1, tags: [], options });
const declared = (type: string, options = {}) =>
  buildState({ servers, volumes: {} }, declaring({ ...machines, volumes: [films(type, options)] }));
const change = (state: State, wanted: ShareChange) =>
  changeShares(state, viewCluster(state, morning), wanted);
const creation = { kind: 'create', share: photos, mayHaveFiles: false } as const;
const refused = {
  ok: false,
  sentence: expect.stringMatching(/films is (declared as )?sharded: after a deletion/),
};
const setUp = {
  isSharded: true,
  seen: [{ name, limitBytes: photos.size, usedBytes: 0 }],
  allow: '/(127.0.0.1),/shares/photos(10.0.5.*)',
};

test.each([
  ['is sharded', stateWith([], { isSharded: true }), refused],
  ['is not sharded', stateWith([]), { ok: true }],
  ['is declared with a sharded type', declared('replica 3 sharded'), refused],
  ['is declared with the option', declared('replica 3', { 'features.shard': 'enable' }), refused],
])('a new share on a volume that %s', (_, state, answer) => {
  expect(change(state, creation)).toMatchObject(answer);
  expect(change(state, { ...creation, mayHaveFiles: true })).toMatchObject(answer);
  expect(change(state, { ...creation, isRestored: true })).toMatchObject(answer);
});

describe('an existing share of a sharded volume', () => {
  const state = stateWith([photos], setUp);

  test.each<[ShareChange, object]>([
    [{ kind: 'change', name, size: 11 * GiB }, { ok: true }],
    [{ kind: 'change', name, allow: ['10.0.5.7'] }, { ok: true }],
    [{ kind: 'change', name, allow: [] }, { ok: true }],
    [{ kind: 'delete', name, deletesFiles: false }, { ok: true }],
    [{ kind: 'change', name, addedClients: ['10.0.6.7'] }, refused],
    [{ kind: 'change', name, allow: ['10.0.0.0/16'] }, refused],
  ])('answers %j', (wanted, answer) => {
    expect(change(state, wanted)).toMatchObject(answer);
  });

  test('keeps its clients, and is reported', () => {
    const cluster = viewCluster(state, morning);
    expect(JSON.stringify(shareSteps(state, cluster, cluster.volumes[0]!))).not.toMatch(
      /set-share|auth.allow(?!.*photos)/,
    );
    expect(reconcile(state, morning).findings.map(({ code }) => code)).toContain('shards-hidden');
  });

  test('is restored by a declaration', () => {
    expect(change(stateWith([], setUp), { ...creation, isRestored: true })).toMatchObject({ ok: true });
  });
});

test.each([
  ['alpha:/films/a', true],
  ['alpha:/films', false],
])('a mount of %s is reported: %s', (source, isReported) => {
  const spec = {
    kind: 'distribute' as const,
    bricks: ['gluster1:b1/films'],
    options: { 'features.shard': 'on' },
  };
  const change = onServer('gluster2', () => ({ mounts: seen([sampleMount({ source })]) }));
  const { findings } = reconcile(buildState({ servers, volumes: { films: spec } }, { change }), morning);
  expect(findings.some(({ code }) => code === 'shards-hidden')).toBe(isReported);
});

test('no option of a declared mount names a directory', () => {
  expect(whyNotMountOption('subdir-mount=a')).not.toBeNull();
});

describe('options of an existing volume', () => {
  const set = (state: State, options: Record<string, string>) =>
    JSON.stringify(previewRequest(state, { kind: 'change-options', volume, options }, morning));

  test('admit no new directory if it is sharded', () => {
    const options = { 'auth.allow': '/(127.0.0.1),/a(10.0.5.1)' };
    expect(set(stateWith([], { isSharded: true }), options)).toContain('cannot allow mounts of /a');
    expect(set(stateWith([]), options)).toContain('"proposed"');
    expect(set(stateWith([], { isSharded: true, allow: '/a(10.0.5.*)' }), options)).toContain('"proposed"');
    expect(set(stateWith([photos], setUp), { 'auth.allow': '10.0.7.1' })).toContain('"proposed"');
  });

  test('never turn sharding on', () => {
    expect(set(stateWith([photos]), { 'features.shard': 'on' })).toContain('it is not changed');
  });
});

describe('a new sharded volume', () => {
  const sentence = expect.stringContaining('films cannot be sharded');

  test.each([
    ['shares', { ...declared('replica 3 sharded'), shares: [photos] }, [{ sentence }]],
    [
      'a directory in auth.allow',
      declared('replica 3 sharded', { 'auth.allow': '/a(web1)' }),
      [{ sentence }],
    ],
    ['neither', declared('replica 3 sharded'), []],
  ])('is declared with %s', (_, state, problems) => {
    expect(atOnce(previewDeclared(state, morning)).problems).toMatchObject(problems);
  });

  test('is not created on request for the shares of an earlier volume', () => {
    const state = { ...buildState({ servers, volumes: {} }), shares: [photos] };
    const request = { kind: 'create-volume', volume, requested: films('replica 3 sharded') } as const;
    expect(previewRequest(state, request, morning)).toMatchObject({
      decision: { kind: 'blocked', sentence },
    });
  });
});
