// Why entries wait, and what the servers are asked about them.
import { describe, expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { waitingEntries } from '../../../../coordinator/core/redundancy/heals/waiting-entries.ts';
import { writeInquiries } from '../../../../coordinator/core/redundancy/heals/write-inquiries.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { HealEntry, HealInquiry } from '../../../../shared/model/report/heal-entries.ts';
import type { HealReason } from '../../../../shared/model/report/heal-reasons.ts';
import { decodeMessage, encodeMessage } from '../../../../shared/protocol/messages.ts';
import {
  alikeServers,
  buildState,
  morning,
  onServer,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import {
  disputed,
  entry,
  gfidOf,
  inspectedState,
  nameless,
} from '../../../support/reports/inspected-state.ts';
import { bricks } from '../../../support/reports/section-changes.ts';

const other = { gfid: gfidOf(3) };
const created = entry({ data: [2], parent: [2] });
const since = (at: number): Partial<HealEntry> => ({ markedSince: at, sameSince: { copy: at, path: at } });
const ordinary = [entry({ data: [2] }), entry()];

const cases: [string, HealReason, ...Parameters<typeof inspectedState>][] = [
  ['one brick has missed a write', 'queued', ordinary],
  ['both have', 'data-split', disputed],
  [
    'both have, but all copies are empty',
    'queued',
    [entry({ data: [2] }, { sizeBytes: 0 }), entry({ data: [1] }, { sizeBytes: 0 })],
  ],
  [
    'the blames were not seen at the same time',
    'not-compared',
    [disputed[0], entry({ data: [1] }, {}, since(morning))],
  ],
  ['a brick has not answered', 'not-compared', [disputed[0], []]],
  ['a witness blames itself', 'queued', [disputed[0], entry({ data: [1, 2] })]],
  ['a third brick is not blamed', 'queued', [...disputed, entry()]],
  ['only an arbiter is not blamed', 'data-split', [...disputed, entry()], { kind: 'arbiter' }],
  ['an arbiter blames both', 'data-split', [entry(), entry(), entry({ data: [1, 2] })], { kind: 'arbiter' }],
  [
    'three blame in a circle',
    'data-split',
    [entry({ data: [2] }), entry({ data: [3] }), entry({ data: [1] })],
  ],
  [
    'one has new content, the other a new mode',
    'queued',
    [disputed[0], entry({ metadata: [1] }, { mode: 0o600 })],
  ],
  [
    'both have a new mode',
    'metadata-split',
    [entry({ metadata: [2] }), entry({ metadata: [1] }, { mode: 0o600 })],
  ],
  [
    'both have new ACLs',
    'metadata-split',
    [entry({ metadata: [2] }), entry({ metadata: [1] }, { attributesHash: 'x' })],
  ],
  ['both have only new times', 'queued', [entry({ metadata: [2] }), entry({ metadata: [1] })]],
  [
    'directories need a full heal',
    'queued',
    [entry({ data: [2] }, { type: 'directory' }), entry({ data: [1] }, { type: 'directory' })],
  ],
  ['both have created the name', 'gfid-split', [created, entry({ parent: [1] }, other)]],
  [
    'one has created it as a directory',
    'type-split',
    [created, entry({ parent: [1] }, { ...other, type: 'directory' })],
  ],
  ['a file was replaced during an outage', 'directory-first', [created, entry({}, other)]],
  ['a writer keeps replacing it', 'not-compared', [disputed[0], entry({}, other, since(morning))]],
  [
    'the directories are different ones',
    'directory-first',
    [created, entry({}, other, { parent: { gfid: gfidOf(9), blames: [] } })],
  ],
  ['a file was created during an outage', 'directory-first', [created, entry({}, null)]],
  ['its directory has lost its mark', 'not-created', [disputed[0], entry({}, null)]],
  ['no copy has a name', 'nameless', nameless],
  ['another copy has a name', 'queued', [entry({ data: [2] }, { isNameless: true }), entry()]],
  ['the file was deleted a minute ago', 'deleted', [entry({ data: [2] }, null), entry({}, null)]],
  ['it was deleted long ago', 'stale-mark', [entry({}, null, since(0)), entry({}, null, since(0))]],
  ['a brick is down', 'brick-down', ordinary, {}, { isUp: false }],
  ['healing is off', 'healing-off', ordinary, { options: { 'cluster.self-heal-daemon': 'off' } }],
  ['the source has no daemon', 'daemon-down', [entry(), disputed[1]], {}, { isHealDaemonDown: true }],
  [
    'a fragment is outdated',
    'queued',
    [disputed[0], entry(), entry({}, other)],
    { kind: 'disperse', redundancy: 1 },
  ],
];

test.each(cases)('%s: %s', (_, reason, ...spec) => {
  const entries = viewCluster(inspectedState(...spec), morning).volumes.flatMap(waitingEntries);
  expect(entries.map((each) => each.reason)).toEqual([reason]);
});

test('old marks of deleted files do not hide the files that wait', () => {
  const gone = entry({}, null, { ...other, path: null, markedSince: 0 });
  const state = inspectedState(ordinary.map((each) => [gone, each]));
  const entries = viewCluster(state, morning).volumes.flatMap(waitingEntries);
  expect(entries.map(({ reason }) => reason)).toEqual(['queued', 'deleted']);
});

describe('inquiries', () => {
  const inquiriesIn = (state: State): HealInquiry[] => [
    ...writeInquiries(viewCluster(state, morning)).values(),
  ];

  function backlogs(count: number): State {
    const volumes = Array.from({ length: count }, (_, at): [string, VolumeSpec] => [
      `vol${at}`,
      { kind: 'replicate', members: 2, bricks: [`gluster1:b1/vol${at}`, `gluster2:b1/vol${at}`] },
    ]);
    return buildState(
      { servers: alikeServers(2, { b1: { freePercent: 50 } }), volumes: Object.fromEntries(volumes) },
      {
        change: onServer('gluster1', bricks({ pendingHeals: 9 })),
      },
    );
  }

  test('are not sent without pending heals', () => {
    expect(inquiriesIn(inspectedState([entry(), entry()]))).toEqual([]);
  });

  test('share the work of a server among its bricks', () => {
    expect(inquiriesIn(backlogs(50))[0]?.bricks.map(({ sampleSize }) => sampleSize)).toEqual(
      Array(32).fill(2),
    );
  });

  test('begin with the shortest sample, and fit into a message', () => {
    const many = Array.from({ length: 128 }, (_, at) =>
      entry({ data: [2] }, {}, { gfid: gfidOf(at + 10), path: '\\377'.repeat(4_000) }),
    );
    const [inquiry = { bricks: [] }] = inquiriesIn(inspectedState([many, disputed[1]]));
    expect(inquiry.bricks[0]?.asked[0]).toEqual({ gfid: gfidOf(2), path: 'a' });
    expect(decodeMessage('inquiry', encodeMessage('inquiry', inquiry)).ok).toBe(true);
  });

  test('keep a conflict that has left the samples', () => {
    const state = inspectedState([entry({ parent: [2] }), entry({ parent: [1] }, other)]);
    expect(inquiriesIn(state).map((inquiry) => inquiry.bricks[0]?.asked.length)).toEqual([1, 1]);
  });
});
