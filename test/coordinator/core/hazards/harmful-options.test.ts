// Harmful options are refused in commands, declarations and new volumes, but not if they are set already.
import { expect, test } from 'vitest';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { applies } from '../../../../coordinator/core/hazards/assess.ts';
import { harmfulOptions } from '../../../../coordinator/core/hazards/harmful-options.ts';
import { shardsCorrupted } from '../../../../coordinator/core/hazards/shards-corrupted.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { isVolumeOption } from '../../../../shared/model/volume/volume-options.ts';
import {
  alikeServers,
  buildState,
  morning,
  onServer,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { bricks } from '../../../support/reports/section-changes.ts';

type Options = Record<string, string>;

function stateWith(options: Options, spec?: StateSpec) {
  const vol1 = { kind: 'distribute' as const, bricks: ['gluster1:b1/vol1'], options };
  return buildState({ servers: alikeServers(1, { b1: {}, b2: {} }), volumes: { vol1 } }, spec);
}

function decide(state: ReturnType<typeof stateWith>, request: object) {
  const preview = previewRequest(state, { volume: 'vol1', ...request } as never, morning);
  return 'notFound' in preview ? expect.unreachable(preview.notFound) : preview.decision;
}

const declared = (name: string, options: Options) =>
  declaring({
    ...declare({ gluster1: '10.0.0.1' }),
    volumes: [{ name, type: 'distribute', subvolumes: 1, tags: [], options } as never],
  });

const notified = { 'features.cache-invalidation': 'on' };
const cached = { 'performance.nl-cache': 'on' };
const masked = { 'storage.create-mask': '0755' };

test('GlusterFS knows each option, and its cure ends the harm', () => {
  for (const { option, cure, isSet } of harmfulOptions) {
    expect(isVolumeOption(option), option).toBe(true);
    for (const kind of ['replicate', 'disperse'] as const)
      expect(isSet({ kind, hasShards: true, options: { [option]: cure } }), option).toBe(false);
  }
});

test.each<[Options, Options, boolean]>([
  [{}, masked, true],
  [{}, cached, true],
  [{}, { ...cached, ...notified }, false],
  [{ ...cached, ...notified }, { 'features.cache-invalidation': 'off' }, true],
  [
    { ...notified, 'performance.cache-invalidation': 'on', 'performance.md-cache-timeout': '600' },
    { 'features.cache-invalidation': 'off', 'performance.cache-invalidation': 'off' },
    true,
  ],
  [masked, masked, false],
  [masked, { 'performance.cache-size': '1GB' }, false],
  [masked, { 'storage.create-mask': '0777' }, false],
])('with %j, the change %j is refused: %s', (before, options, isRefused) => {
  const { kind, sentence } = decide(stateWith(before), { kind: 'change-options', options });
  expect([kind, /Mortar does not set this/.test(sentence)]).toEqual([
    isRefused ? 'blocked' : 'proposed',
    isRefused,
  ]);
});

test('sharding can be turned on again, and its files do not move meanwhile', () => {
  const state = stateWith({}, { change: onServer('gluster1', bricks({ hasShards: true })) });
  expect(decide(state, { kind: 'change-options', options: { 'features.shard': 'on' } }).kind).toBe(
    'proposed',
  );
  const cluster = viewCluster(state, morning);
  expect(applies(shardsCorrupted, { state, cluster, volume: cluster.volumes[0]! })).toBe(true);
});

test('a new volume is refused', () => {
  const { sentence } = decide(stateWith({}, declared('other', masked)), {
    kind: 'create-volume',
    volume: 'other',
  });
  expect(sentence).toContain('if storage.create-mask is not 0777');
});

test.each([
  [{}, 'not-as-declared'],
  [masked, 'options-harmful'],
])('a stored declaration starts no plan for a volume with %j, and causes %s', (options, code) => {
  const state = stateWith(options, declared('vol1', masked));
  expect(decide(state, { kind: 'set-options' }).kind).toBe('nothing-to-do');
  const found = reconcile(state, morning).findings.filter(({ sentence }) => sentence.includes('create-mask'));
  expect(found.map((finding) => finding.code)).toEqual([code]);
});
