// What is found before it does harm: a token that expires, and a mode auto that can neither expand nor notify.
import { expect, test } from 'vitest';
import type { TokenLife } from '../../../../../coordinator/core/cluster/own-condition.ts';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../../coordinator/core/reconcile.ts';
import { dayMs } from '../../../../../shared/lib/time.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
} from '../../../../support/clusters/cluster-builder.ts';

function token(lifeDays: number, leftDays: number, name = 'prometheus'): TokenLife {
  const expiresAt = morning + leftDays * dayMs;
  return { id: '0123456789ab', name, role: 'viewer', createdAt: expiresAt - lifeDays * dayMs, expiresAt };
}

test.each<[string, TokenLife[], string | null]>([
  ['with 15 days left', [token(90, 15)], null],
  ['with 13 days left', [token(90, 13)], 'expires'],
  ['that has just expired', [token(90, -1)], 'expired'],
  ['that expired long ago', [token(90, -8)], null],
  ['that was renewed', [token(90, 3), token(90, 90)], null],
  ['beside a new one of another name', [token(90, 3), token(90, 90, 'ann')], 'expires'],
  ['for a day', [token(1, 0.1)], null],
  ['for ten days, when it is new', [token(10, 10)], null],
])('a token %s', (_, tokens, word) => {
  const state = buildState({ servers: {}, volumes: {} });
  const { findings } = reconcile({ ...state, own: { ...state.own, tokens } }, morning);
  const expected = {
    ...{ code: 'token-expires', severity: 'warning', subject: 'prometheus' },
    sentence: expect.stringContaining(`${word} at`),
    remedy: expect.stringMatching(/revoke 0123456789ab.*create prometheus --role viewer/s),
  };
  expect(findings).toMatchObject(word === null ? [] : [expected]);
});

const spare = alikeServers(3, { b1: {}, b2: {} });
const target = { name: 'chat', failingSince: null } as State['notified'][number];

test.each<[string, 'auto' | 'plan', ClusterSpec['servers'], State['notified'], string[]]>([
  ['slots and a target', 'auto', spare, [target], []],
  ['no target', 'auto', spare, [], ['auto-without-target']],
  ['too few slots', 'auto', { ...spare, gluster3: { b1: {} } }, [target], ['auto-without-slots']],
  [
    'an unmounted slot',
    'auto',
    { ...spare, gluster3: { b1: {}, b2: { isMounted: false } } },
    [target],
    ['auto-without-slots'],
  ],
  ['neither', 'plan', alikeServers(3, { b1: {} }), [], []],
])('%s in mode %s', (_, mode, servers, notified, codes) => {
  const bricks = [1, 2, 3].map((n) => `gluster${n}:b1/films-1`);
  const state = buildState(
    { servers, volumes: { films: { kind: 'replicate', members: 3, bricks } } },
    { policies: { films: { mode } }, rest: { notified } },
  );
  const found = reconcile(state, morning).findings.map(({ code }) => code);
  expect(found.filter((code) => code.startsWith('auto-'))).toEqual(codes);
});
