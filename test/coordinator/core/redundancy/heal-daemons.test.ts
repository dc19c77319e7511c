// One process heals all volumes of a server.
import { expect, test } from 'vitest';
import { bricksOf } from '../../../../coordinator/core/cluster/cluster.ts';
import { findingId, followFindings } from '../../../../coordinator/core/health/follow-findings.ts';
import { listFindings } from '../../../../coordinator/core/health/list-findings.ts';
import { makeFinding } from '../../../../coordinator/core/health/make-finding.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { whyNotHealed } from '../../../../coordinator/core/redundancy/heal-daemons.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { Mute } from '../../../../shared/model/findings/mute.ts';
import {
  alikeServers,
  buildState,
  morning,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { bricksOn } from '../../../support/plans/replacement-cases.ts';

const replicated = (name: string, rest: Partial<VolumeSpec> = {}): VolumeSpec => ({
  ...{ kind: 'replicate', members: 3, ...rest },
  bricks: [1, 2, 3].map((server) => `gluster${server}:b1/${name}`),
});
const volumes = {
  films: replicated('films'),
  music: replicated('music'),
  off: replicated('off', { options: { 'cluster.self-heal-daemon': 'off' } }),
  stopped: replicated('stopped', { status: 'stopped' }),
};
const state = buildState(
  { servers: alikeServers(3, { b1: {} }), volumes },
  bricksOn('gluster2', { isHealDaemonDown: true }),
);

test('its crash is one cause, with one command for the volumes that need it', () => {
  expect(reconcile(state, morning).findings.filter(({ code }) => code === 'heal-daemon-down')).toMatchObject([
    {
      subject: 'films',
      remedy: expect.stringContaining('Run: mortar repair heal-daemon-down films'),
    },
    { subject: 'music', causedBy: [{ code: 'heal-daemon-down', subject: 'films' }] },
  ]);
});

test('a replacement that waits for it names the repair', () => {
  const music = viewCluster(state, morning).volumes[1]!;
  expect(whyNotHealed(music.volume, bricksOf(music))).toContain(
    'To start it: mortar repair heal-daemon-down music',
  );
});

test.each([
  ['films', ['heal-daemon-down music', 'heals-waiting music']],
  ['music', ['heal-daemon-down films', 'heals-waiting films']],
  [null, []],
])('a mute with the subject %s covers its own volumes and their heals', (subject, open) => {
  const mute = { code: 'heal-daemon-down', subject, until: morning + 1 } as Mute;
  const causedBy = [{ code: 'heal-daemon-down' as const, subject: 'films' }];
  const findings = [
    ...reconcile(state, morning).findings.filter(({ code }) => code === mute.code),
    ...['films', 'music'].map((name) => ({ ...makeFinding('heals-waiting', name, 'heals wait'), causedBy })),
  ];
  const known = followFindings(followFindings(new Map(), findings, morning - hourMs), findings, morning);
  const listed = listFindings(findings, known, [mute], morning);
  expect(listed.filter(({ mutedUntil }) => mutedUntil === null).map(findingId)).toEqual(open);
});
