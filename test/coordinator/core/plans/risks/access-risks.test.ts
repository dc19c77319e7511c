// Which connected clients a new access list cuts off, and that no plan does so without consent.
import { expect, test } from 'vitest';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import { applyDeclaration } from '../../../../../coordinator/core/declared/apply-declaration.ts';
import { accessRisks } from '../../../../../coordinator/core/plans/risks/access-risks.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { Step } from '../../../../../shared/model/plan/step.ts';
import { morning } from '../../../../support/clusters/cluster-builder.ts';
import { hosts, withConnected } from '../../../../support/clusters/connected-clients.ts';
import { photos, stateWith } from '../../../../support/clusters/shared-volume.ts';

function risksOf(state: State, value: string, option = 'auth.allow'): string[] {
  const cluster = viewCluster(state, morning);
  const volumeId = cluster.volumes[0]?.volume.id;
  const step = { kind: 'set-option', server: 'gluster1', volume: 'films', volumeId, option, value } as Step;
  return accessRisks([step], cluster, state)
    .filter(({ code }) => code !== 'volume-closed')
    .map(({ sentence }) => sentence);
}

const whole = '10.0.5.7 is connected, and is cut off from the whole volume films: unmount it there first';

test.each([
  ['*', 'gluster1', [whole]],
  ['*', '10.0.5.70', [whole]],
  ['*', '10.0.5.*', []],
  ['*', '10.*.?.7', []],
  ['*', '10.0.4.0/23', []],
  ['*', '10.0.4.0/24', [whole]],
  ['*', '!10.0.5.*', [whole]],
  ['*', `${'*'.repeat(200)}8`, [whole]],
  ['web.example.org', 'gluster1', [whole]],
  ['web.example.org,10.0.9.9', 'web.example.org', []],
  [
    '/(gluster1),/a(10.0.5.7)',
    '/(gluster1),/a(10.0.5.8)',
    [whole.replace('the whole volume films', 'films/a')],
  ],
  [
    '/(*),/a(10.0.5.7)',
    '/(*),/a(10.0.5.8)',
    ['10.0.5.7 is connected, and is cut off if it has mounted films/a: check its mounts first'],
  ],
  ['/(*),/a(10.0.5.7)', '*', []],
  [
    '*',
    '/(*),/a(10.0.5.8)',
    ['mounts of single directories of films end, except those of shares: check the mounts of 10.0.5.7 first'],
  ],
])('a client without an agent, from %s to %s', (allow, value, expected) => {
  expect(risksOf(withConnected(stateWith([], { allow }), ['10.0.5.7']), value)).toEqual(expected);
});

test('auth.reject cuts off clients, too', () => {
  expect(risksOf(withConnected(stateWith([]), ['10.0.5.7', '10.0.6.7']), '10.0.5.*', 'auth.reject')).toEqual([
    whole,
  ]);
});

test.each([
  ['gluster1:/films', []],
  ['gluster1:/films/a', []],
  ['gluster1:films/b/', ['web1 (10.0.5.21) is cut off from films/b: unmount /mnt/films there first']],
])('an agent shows that its mount is %s', (source, expected) => {
  expect(risksOf(withConnected(stateWith([]), [], source), '/(*),/a(10.0.5.21)')).toEqual(expected);
});

test('each of many clients is named, and a list that is cut short or missing is no proof', () => {
  const many = Array.from({ length: 98 }, (_, at) => `10.0.7.${at}`);
  const unknown =
    'no brick of films reports all its clients: any client that is no longer allowed is cut off';
  expect(risksOf(withConnected(stateWith([]), many), 'gluster1').slice(98)).toEqual([unknown]);
  expect(risksOf(stateWith([]), 'gluster1')).toEqual([unknown]);
  expect(risksOf(stateWith([], { allow: 'gluster1' }), 'gluster1,10.0.5.7')).toEqual([]);
});

function next(state: State): string | undefined {
  const { record, waiting } = applyDeclaration(state, viewCluster(state, morning));
  return record?.plan.goal.kind ?? waiting[0]?.sentence;
}

test('a declared list waits for a client that has connected since the preview', () => {
  const films = { name: photos.volume, type: 'replica 3', subvolumes: 1, tags: [], options: {}, allow: [] };
  const declaration = {
    cluster: { ...hosts, volumes: [films] },
    changedAt: 0,
    consents: [],
    cutOff: ['films 10.0.5.7 /'],
  };
  const state = { ...stateWith([]), declaration };
  expect(next(withConnected(state, ['10.0.5.7']))).toBe('set-options');
  expect(next(withConnected(state, ['10.0.5.7', '10.0.5.8']))).toContain(
    'would cut off 10.0.5.8 from films, which no preview has shown; to confirm it, apply the declaration again',
  );
});

test('the clients of a share wait in the same way, but its deletion does not', () => {
  const seen = [{ name: 'photos', limitBytes: photos.size, usedBytes: 0 }];
  const allow = '/(gluster1|gluster2|gluster3),/shares/photos(10.0.5.*|10.0.6.7)';
  const nextWith = (changes: object, shares = [photos]) =>
    next(withConnected(stateWith(shares, { seen, allow, changes }), ['10.0.6.7']));
  expect(nextWith({})).toContain('no preview has shown. To confirm it, run: mortar share allow photos');
  expect(nextWith({ cutOff: ['films 10.0.6.7 /shares/photos'] })).toBe('set-shares');
  expect(nextWith({ deleted: [{ ...photos, deletesFiles: false, deletedAt: 0 }] }, [])).toBe('set-shares');
});
