// Access lists that were stored or set by hand, and do not admit the intended clients.
import { expect, test } from 'vitest';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import { configurationFindings } from '../../../../../coordinator/core/health/findings/configuration-findings.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { ConfigurationState } from '../../../../../shared/model/configuration/configuration-state.ts';
import type { DeclaredCluster } from '../../../../../shared/model/declared/declared-cluster.ts';
import { morning } from '../../../../support/clusters/cluster-builder.ts';
import { hosts, seen, withWeb } from '../../../../support/clusters/connected-clients.ts';
import { declaring } from '../../../../support/clusters/declaring.ts';
import { photos, stateWith } from '../../../../support/clusters/shared-volume.ts';

const mount = { volume: 'films', at: '/mnt/films' };
const declared = {
  ...hosts,
  mounts: [{ ...mount, on: ['web1'], options: [] }],
} as unknown as DeclaredCluster;

function found(pool: State): string[] {
  const state = { ...pool, ...declaring(declared).rest };
  return configurationFindings(state, viewCluster(state, morning)).map(({ sentence }) => sentence);
}

test.each([
  ['gluster1', 'web1 cannot mount films on /mnt/films, because auth.allow of the volume shuts it out'],
  ['gluster1,web1', 'was changed by hand'],
])('a mount has ended while auth.allow is %s', (allow, sentence) => {
  const part = { state: 'applied', problem: null, difference: [], repaired: null };
  const repaired = { at: morning, difference: ['- /mnt/films'] };
  const parts = {
    hosts: { ...part, conflicts: [] },
    mounts: { ...part, repaired, mounts: [{ ...mount, state: 'failing', reason: null }] },
  };
  const configuration = seen({ generation: 1, hash: null, parts } as unknown as ConfigurationState);
  expect(found(withWeb(stateWith([], { allow }), { configuration, names: seen([]) }))).toEqual([
    expect.stringContaining(sentence),
  ]);
});

test('a stored export for 0.0.0.0 is reported', () => {
  expect(found(stateWith([{ ...photos, nfs: true, allow: ['0.0.0.0'] }]))).toEqual([
    expect.stringContaining('0.0.0.0 in the clients of photos admits no host'),
  ]);
});
