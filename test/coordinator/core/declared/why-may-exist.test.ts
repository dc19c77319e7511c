// What could not be read is unknown: it is neither reported as deleted, nor created again, nor taken to be as declared.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { applyDeclaration } from '../../../../coordinator/core/declared/apply-declaration.ts';
import { compareWithReality } from '../../../../coordinator/core/declared/compare-with-reality.ts';
import { misspeltTags } from '../../../../coordinator/core/declared/misspelt-tags.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import { alikeServers, buildState, morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { withReports } from '../../../support/clusters/connected-clients.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { photos } from '../../../support/clusters/shared-volume.ts';
import { failed } from '../../../support/reports/section-changes.ts';

const films = { name: photos.volume, type: 'distribute', subvolumes: 1, tags: [], options: {} };
const declared = { ...declare({ gluster1: '10.0.0.1' }), volumes: [films] };
const servers = alikeServers(1, { b1: {} });
const empty = buildState({ servers, volumes: {} }, declaring(declared));
const running = buildState(
  { servers, volumes: { films: { kind: 'distribute', bricks: ['gluster1:b1/films'] } } },
  declaring(declared),
);
const creation = present(applyDeclaration(empty, viewCluster(empty, morning)).record, 'the plan');
const plans: State['plans'] = new Map([
  [creation.plan.id, { ...creation, status: 'done', endedAt: morning - 60_000 }],
]);
const unread = (state: State, sections: object) =>
  withReports(
    state,
    onServer('gluster1', () => sections),
  );

function said(state: State): string[] {
  const { record, waiting } = applyDeclaration(state, viewCluster(state, morning));
  expect(record).toBeNull();
  return waiting.filter(({ subject }) => subject.startsWith('films')).map(({ sentence }) => sentence);
}

test.each<[string, State]>([
  ['glusterd does not respond', unread(running, { gluster: failed })],
  ['its bricks are unread, too', unread(running, { gluster: failed, bricks: failed })],
  ['no server has reported', { ...running, servers: new Map() }],
])('a volume is unknown while %s', (_, state) => {
  const unknown = expect.stringContaining('the state of the volume films is unknown');
  expect(said({ ...state, plans })).toEqual([unknown]);
  expect(said({ ...state, plans }).join()).not.toMatch(/deleted|no volume/);
  expect(said({ ...state, declaration: null, shares: [photos] })).toEqual([unknown]);
});

test('a volume that a working glusterd does not list has been deleted', () => {
  expect(said({ ...empty, plans })).toEqual([expect.stringContaining('has been deleted')]);
});

test('unread slots are a difference, and may have any tag', () => {
  const slots = ['/bricks/b1' as AbsolutePath];
  const wanted = {
    ...declared,
    servers: declared.servers.map((each) => ({ ...each, slots })),
    volumes: [{ ...films, tags: ['nvme1'] }],
  };
  const pool = { servers: alikeServers(2, { b1: { tags: ['nvme2'] } }), volumes: {} };
  const state = unread(buildState(pool, declaring(wanted)), { slots: failed });
  const cluster = viewCluster(state, morning);
  expect(compareWithReality(state, cluster, [])).toContainEqual({
    subject: 'gluster1',
    sentence: 'no data from gluster1 about the slots it offers',
  });
  expect(misspeltTags(wanted, cluster)).toEqual([]);
});
