// A cluster with something on every screen: a volume that fills and waits for approval, one that grows slowly, one at rest, a brick
// that is down, a slot without its disk, and three weeks of history.

import type { State } from '../../coordinator/core/cluster/state.ts';
import type { SubvolumeKey } from '../../coordinator/core/cluster/subvolume-key.ts';
import type { Sample } from '../../coordinator/core/forecast/sample.ts';
import { hourMs, minuteMs } from '../../shared/lib/time.ts';
import type { VolumeName } from '../../shared/model/names.ts';
import type { Report } from '../../shared/model/report/report.ts';
import type { ShareName } from '../../shared/model/share/share.ts';
import { volumeIdOf } from '../support/clusters/build-gluster.ts';
import { buildState, type ClusterSpec, GiB, morning } from '../support/clusters/cluster-builder.ts';
import { declare } from '../support/clusters/declare.ts';
import { declaring } from '../support/clusters/declaring.ts';
import { historyOf } from '../support/clusters/history-of.ts';
import { reportingDisks, seenDisk } from '../support/clusters/seen-disks.ts';
import { withWorkers } from '../support/reports/geo-replicated.ts';
import { loaded, working } from '../support/reports/loaded-state.ts';
import { meshViews, unreachable } from '../support/reports/mesh-views.ts';

const sizeGiB = 8_000;
const historyHours = 21 * 24;

const spec: ClusterSpec = {
  servers: Object.fromEntries(
    [1, 2, 3, 4, 5, 6].map((number) => [
      `gluster${number}`,
      {
        b1: { sizeGiB, freePercent: 14, ...(number === 5 && { isDown: true }) },
        b2: { sizeGiB, freePercent: 41 },
        b3: { sizeGiB, freePercent: 68 },
        b4: { sizeGiB, freePercent: 99.5 },
        ...(number === 6 && { b5: { isMounted: false } }),
      },
    ]),
  ),
  zones: Object.fromEntries(
    [1, 2, 3, 4, 5, 6].map((number) => [`gluster${number}`, `dc1/rack${((number - 1) % 3) + 1}`]),
  ),
  volumes: {
    films: {
      kind: 'replicate',
      members: 3,
      bricks: ['gluster1:b1/films', 'gluster2:b1/films', 'gluster3:b1/films'],
    },
    home: {
      kind: 'replicate',
      members: 3,
      bricks: [1, 2, 3, 4, 5, 6].map((number) => `gluster${number}:b2/home`),
      options: {
        'features.quota': 'on',
        'cluster.lookup-optimize': 'off',
        'performance.aggregate-size': '0',
        'auth.allow': `/(10.0.6.*|${[1, 2, 3, 4, 5, 6].map((number) => `gluster${number}`).join('|')}),/shares/photos(10.0.5.*)`,
      },
      shares: [{ name: 'photos', limitBytes: 200 * GiB, usedBytes: 62 * GiB }],
    },
    archive: {
      kind: 'disperse',
      members: 6,
      redundancy: 2,
      bricks: [1, 2, 3, 4, 5, 6].map((number) => `gluster${number}:b3/archive`),
    },
    scratch: { kind: 'distribute', bricks: ['gluster5:b1/scratch'] },
  },
};

/** Growth of a day in GiB, by the first brick of the subvolume; the use ends where the cluster has it now. */
const growths = [
  { volume: 'films', brick: 'gluster1:/bricks/b1/films', usedPercent: 86, perDayGiB: 90 },
  { volume: 'home', brick: 'gluster1:/bricks/b2/home', usedPercent: 59, perDayGiB: 22 },
  { volume: 'home', brick: 'gluster4:/bricks/b2/home', usedPercent: 59, perDayGiB: 18 },
];

export interface ShownHistory {
  readonly key: SubvolumeKey;
  readonly samples: readonly Sample[];
}

/** The use of each subvolume that grows, with the wave of a working day in it. */
export const shownHistories: readonly ShownHistory[] = growths.map(
  ({ volume, brick, usedPercent, perDayGiB }) => ({
    key: `${volumeIdOf(volume)} ${brick}` as SubvolumeKey,
    samples: Array.from({ length: historyHours }, (_, hour): Sample => {
      const daysAgo = (historyHours - 1 - hour) / 24;
      const wave = Math.sin((hour / 24) * 2 * Math.PI) * perDayGiB * 0.4;
      // It fills faster than it did.
      const before = perDayGiB * (Math.min(daysAgo, 7) + 0.7 * Math.max(0, daysAgo - 7));
      return {
        at: morning - daysAgo * 24 * hourMs,
        usedBytes: Math.round(((sizeGiB * usedPercent) / 100 - before + wave) * GiB),
        sizeBytes: sizeGiB * GiB,
      };
    }),
  }),
);

/** Declared as it is, but for the table of hosts of one server, which was edited by hand. */
const declared = declaring(
  declare(Object.fromEntries(Object.keys(spec.servers).map((name, index) => [name, `10.0.0.${index + 1}`]))),
  morning - 3 * 24 * hourMs,
);

function reportDeclared(report: Report): Report {
  const same = declared.change?.(report) ?? report;
  const { configuration } = same.sections;
  if (report.server !== 'gluster5' || configuration?.kind !== 'seen') return same;
  const { hosts } = configuration.value.parts;
  if (hosts === undefined) return same;
  const drifted = { ...hosts, state: 'drifted' as const, difference: ['- 10.0.0.2  gluster2'] };
  // Agents report a firewall that is neither declared nor present as applied.
  const value = {
    ...configuration.value,
    parts: { hosts: drifted, firewall: { ...hosts, unconfirmed: null, reverted: null } },
  };
  return { ...same, sections: { ...same.sections, configuration: { ...configuration, value } } };
}

const shares: State['shares'] = [
  {
    name: 'photos' as ShareName,
    volume: 'home' as VolumeName,
    ...{ size: 200 * GiB, allow: ['10.0.5.0/24'], nfs: false, rootSquash: false },
  },
];

/** Copies films to another cluster, which was slow for 20 minutes. */
const replicating = withWorkers(
  () => ({
    behindSince: morning - 20 * minuteMs,
    check: { at: morning - hourMs, files: 16, differing: [], problem: null },
  }),
  'films',
);

const withDisks = reportingDisks({
  gluster6: [
    seenDisk('sda', { smart: { health: 'passed', detail: null } }, '/'),
    seenDisk('sdb', { smart: { health: 'warning', detail: '8 reallocated sectors' } }, '/bricks/b1'),
    seenDisk('sdx', { isBlank: false, sentence: '/dev/sdx is not blank: it has ext4 “data”' }),
    seenDisk('sdy', { smart: { health: 'asleep', detail: null } }),
  ],
});

/** That cluster as the coordinator knows it in the morning. With `isCut`, gluster2 does not reach gluster6, and nothing may change. */
export function shownState({ isCut = false } = {}): State {
  const names = Object.keys(spec.servers);
  const views = meshViews(names, (from, to) =>
    isCut && from === 'gluster2' && to === 'gluster6' ? unreachable() : {},
  );
  const histories = new Map(shownHistories.map(({ key, samples }) => [key, historyOf(samples)]));
  const state = buildState(spec, {
    policies: { films: { mode: 'plan' }, archive: { mode: 'off' } },
    change: (report) => withDisks(replicating(reportDeclared(report))),
    rest: { views, histories, shares, ...declared.rest },
  });
  const wave = (server: string, minute: number) => 2 + Math.sin(minute / 6 + names.indexOf(server));
  return loaded(state, {
    minutes: 45,
    disk: (...at) => working(30 * wave(...at), 2 * wave(...at), 20 * wave(...at), 1),
    process: (server, minute) => ({ cpuPercent: 9 * wave(server, minute) }),
  });
}
