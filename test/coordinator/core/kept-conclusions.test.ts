// What is kept from one activation to the next changes no conclusion: a copy of the same state, of which nothing is known yet, gives the same.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Cluster } from '../../../coordinator/core/cluster/cluster.ts';
import type { Reconciliation, State } from '../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../shared/lib/assert.ts';
import type { ServerConfiguration } from '../../../shared/model/configuration/server-configuration.ts';
import type { DeclaredMount } from '../../../shared/model/declared/declared-mounts.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  seenValue,
} from '../../support/clusters/cluster-builder.ts';
import { declare } from '../../support/clusters/declare.ts';
import { emptyLiveState } from '../../support/clusters/empty-live-state.ts';
import { randomCases } from '../../support/random/random-cases.ts';
import { beatOf } from '../../support/reports/beat-of.ts';
import { meshViews, unreachable, viewMessage } from '../../support/reports/mesh-views.ts';

/** `home` has two bricks on one filesystem. */
const cluster: ClusterSpec = {
  servers: alikeServers(3, { b1: { freePercent: 50 }, b2: {} }),
  volumes: {
    films: {
      kind: 'replicate',
      members: 3,
      bricks: ['gluster1:b1/films', 'gluster2:b1/films', 'gluster3:b1/films'],
    },
    home: { kind: 'distribute', bricks: ['gluster1:b1/home-1', 'gluster1:b1/home-2', 'gluster2:b2/home'] },
  },
};

type Change = (report: Report) => Report;
const same: Change = (report) => report;

const withoutFilms: Change = onServer('gluster2', ({ bricks }) => ({
  bricks: { ...seen(bricks), value: seenValue(bricks).filter(({ volume }) => volume !== 'films') },
}));
const withFullDisk: Change = onServer('gluster1', ({ filesystems }) => ({
  filesystems: {
    ...seen(filesystems),
    value: seenValue(filesystems).map((each) => ({ ...each, freeBytes: 1 })),
  },
}));
const withDownBrick: Change = onServer('gluster3', ({ bricks }) => ({
  bricks: { ...seen(bricks), value: seenValue(bricks).map((brick) => ({ ...brick, isUp: false })) },
}));
const withDoubts: Change = onServer('gluster3', ({ gluster }) => ({
  gluster: {
    ...seen(gluster),
    value: {
      ...seenValue(gluster),
      version: '9.6',
      peers: seenValue(gluster).peers.map((peer) => ({ ...peer, isConnected: false })),
    },
  },
}));
const withOtherNames: Change = onServer('gluster1', ({ names }) => ({
  names: { ...seen(names), value: seenValue(names).map((name) => ({ ...name, addresses: ['10.9.9.9'] })) },
}));

const withOtherAliases: Change = onServer('gluster2', ({ gluster }) => ({
  gluster: {
    ...seen(gluster),
    value: {
      ...seenValue(gluster),
      peers: seenValue(gluster).peers.map((peer) => ({ ...peer, hostNames: ['10.9.9.9'] })),
    },
  },
}));

const withoutGlusterd: Change = onServer('gluster3', () => ({
  gluster: {
    kind: 'failed',
    failedAt: morning,
    code: 'command-failed',
    message: 'stopped',
    lastSeenAt: null,
  },
}));
const withOwnAllowList: Change = (report) =>
  onServer(report.server, ({ gluster }) => {
    const options = { 'auth.allow': report.server };
    const volumes = seenValue(gluster).volumes.map((volume) => ({ ...volume, options, checksum: 7 }));
    return { gluster: { ...seen(gluster), value: { ...seenValue(gluster), volumes } } };
  })(report);

/** Seconds since the step before, what has changed in the reports, and who is offline. */
const story: readonly (readonly [seconds: number, change: Change, offline?: string])[] = [
  [0, same],
  [1, same],
  [1, withFullDisk],
  [1, withDownBrick],
  [1, withoutFilms],
  [5, withoutFilms],
  [6, withoutFilms],
  [1, same],
  [1, withDoubts],
  [1, withOtherNames],
  [1, withoutGlusterd],
  [1, withOwnAllowList],
  [12, same, 'gluster2'],
  [70, withoutFilms, 'gluster2'],
  [1, same],
  [1, same],
];

/** Runs activations one after the other. Their copies are only concluded at the end, because each conclusion replaces what was kept. */
function createActivations() {
  const live = emptyLiveState();
  const done: { copy: State; now: number; viewed: Cluster; concluded: Reconciliation }[] = [];
  return {
    live,
    activate(now: number): void {
      const state = live.view();
      const concluded = reconcile(state, now);
      done.push({ copy: structuredClone(state), now, viewed: viewCluster(state, now), concluded });
      live.adopt(concluded);
    },
    /** Returns the codes of all findings. */
    compareWithCopies(): string[] {
      for (const [at, { copy, now, viewed, concluded }] of done.entries()) {
        expect(viewed, `step ${at}`).toEqual(viewCluster(copy, now));
        expect(concluded, `step ${at}`).toEqual(reconcile(copy, now));
      }
      return done.flatMap(({ concluded }) => concluded.findings.map(({ code }) => code));
    },
  };
}

test('every activation concludes what one without memory would', () => {
  const { live, activate, compareWithCopies } = createActivations();
  let now = morning;
  for (const [at, [seconds, change, offline]] of story.entries()) {
    now += 1_000 * seconds;
    for (const { report } of buildState(cluster, { now, change }).servers.values()) {
      if (report.server === offline) continue;
      const told = { ...structuredClone(report), sequence: 2 * at + 1 };
      live.takeReport(told, now);
      live.takeBeat(beatOf(told), now);
    }
    activate(now);
  }
  // The story has what it is about.
  expect(compareWithCopies()).toEqual(
    expect.arrayContaining([
      'brick-down',
      'server-silent',
      'volume-full',
      'peer-disconnected',
      'name-disagrees',
      'glusterd-down',
      'allow-lists-differ',
    ]),
  );
});

const names = ['gluster3', 'gluster1', 'gluster2'] as ServerName[];

const two = { gluster1: '10.0.0.1', gluster2: '10.0.0.2' };
const all = declare({ ...two, gluster3: '10.0.0.9' });
const mount = { volume: 'films', on: names, at: '/mnt/films', options: [] as string[] } as DeclaredMount;

/** `report` of a server that has applied `wanted`, if there is one. */
function withApplied(report: Report, wanted: ServerConfiguration | undefined): Report {
  if (wanted === undefined) return report;
  const hosts = { state: 'applied' as const, problem: null, difference: [], repaired: null, conflicts: [] };
  const value = { generation: wanted.generation, hash: wanted.hash, parts: { hosts } };
  return {
    ...report,
    sections: { ...report.sections, configuration: { kind: 'seen', seenAt: report.sentAt, value } },
  };
}

/** The time since the step before, which is negative if the clock was set back, and the news of one server. */
const anyStep = fc.record({
  waitMs: fc.constantFrom(0, 0, 0, 1, 1_000, 4_000, 10_000, 66_000, -1),
  server: fc.constantFrom(...names),
  news: fc.constantFrom(
    'none',
    'report',
    'report',
    'beat',
    'view',
    'failed-probes',
    'removal',
    'declaration',
  ),
  declared: fc.constantFrom(declare(two), all, { ...all, mounts: [mount] }),
  hasApplied: fc.boolean(),
  change: fc.constantFrom(
    same,
    withoutFilms,
    withFullDisk,
    withDownBrick,
    withDoubts,
    withOtherNames,
    withOtherAliases,
    withoutGlusterd,
    withOwnAllowList,
  ),
});

test('also if only one server has news, or only the time has passed', async () => {
  await fc.assert(
    fc.property(fc.array(anyStep, { minLength: 20, maxLength: 40 }), (steps) => {
      const { live, activate, compareWithCopies } = createActivations();
      let now = morning;
      for (const [at, { waitMs, server, news, change, declared, hasApplied }] of steps.entries()) {
        now += waitMs;
        const { report } = present(buildState(cluster, { now, change }).servers.get(server), 'the server');
        const applied = hasApplied ? live.view().configurations.get(server) : undefined;
        const told = { ...withApplied(report, applied), sequence: 2 * at + 1 };
        const views = meshViews(names, () => (news === 'view' ? {} : unreachable()));
        const view = { ...present(views.get(server), 'the view'), sequence: at };
        if (news === 'report') live.takeReport(told, now);
        if (news === 'report' || news === 'beat') live.takeBeat(beatOf(told), now);
        if (news === 'view' || news === 'failed-probes') live.takeView(viewMessage(view, morning), now);
        if (news === 'declaration') live.apply({ declaration: { cluster: declared, changedAt: now } });
        if (news === 'removal') live.forget(server, now);
        activate(now);
      }
      compareWithCopies();
    }),
    { numRuns: randomCases(25) },
  );
});

function seen<T extends { kind: string }>(section: T): Extract<T, { kind: 'seen' }> {
  return section as Extract<T, { kind: 'seen' }>;
}
