// Long reports of one pool: what comes out is what went in, and the volumes that all of them list are there once.
import { expect, test } from 'vitest';
import { createReportReader } from '../../../coordinator/link/read-report.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { type Decoded, encodeMessage, type Message } from '../../../shared/protocol/messages.ts';
import { largeState, tebibyte } from '../../support/clusters/large-cluster.ts';

const { servers } = largeState({
  zones: Array.from({ length: 300 }, () => null),
  ...{ disksOf: () => [tebibyte, tebibyte], volumes: 2, subvolumes: 90, freePercent: 50 },
});
const reports = [...servers.values()].map(({ report }) => report);
const [first, second] = reports as [Message<'report'>, Message<'report'>];

function volumesIn(decoded: Decoded<'report'>): Volume[] {
  return decoded.ok ? (seen(decoded.body.sections.gluster)?.volumes ?? []) : [];
}

/** `report` with other volumes in it. */
function withVolumes(report: Message<'report'>, change: (volumes: Volume[]) => Volume[]) {
  const copy = structuredClone(report);
  const gluster = seen(copy.sections.gluster);
  if (gluster !== null) gluster.volumes = change(gluster.volumes);
  return copy;
}

test('each report is read as it was sent, and those of one pool share their volumes', () => {
  const read = createReportReader();
  const [one, other] = [first, second].map((report) => read(encodeMessage('report', report)));
  expect([one, other]).toEqual([
    { ok: true, body: first },
    { ok: true, body: second },
  ]);
  expect(volumesIn(one as Decoded<'report'>)).toHaveLength(2);
  expect(volumesIn(other as Decoded<'report'>)).toBe(volumesIn(one as Decoded<'report'>));
});

test.each([
  ['a volume less', (volumes: Volume[]) => volumes.slice(1)],
  ['a volume more', (volumes: Volume[]) => [...volumes, ...volumes.slice(1)]],
  ['none', () => []],
  ['another state', (volumes: Volume[]) => volumes.map((each) => ({ ...each, status: 'stopped' as const }))],
])('what a server says otherwise than the one before is kept: %s', (_, change) => {
  const read = createReportReader();
  read(encodeMessage('report', first));
  const other = withVolumes(second, change);
  expect(read(encodeMessage('report', other))).toEqual({ ok: true, body: other });
  expect(read(encodeMessage('report', second))).toEqual({ ok: true, body: second });
});

test('what a newer agent adds is left out and named, beside new and known volumes', () => {
  const read = createReportReader();
  const later = { ...second, sections: { ...second.sections, inventory: { kind: 'later' } } };
  const data = encodeMessage('report', later as unknown as Message<'report'>);
  const [beforeAny, besideKnown] = [read(data), read(encodeMessage('report', first)) && read(data)];
  expect(beforeAny).toMatchObject({ ok: true, lost: [expect.stringMatching(/inventory/)] });
  expect(besideKnown).toEqual(beforeAny);
});

test('what is wrong beside known volumes is found', () => {
  const read = createReportReader();
  read(encodeMessage('report', first));
  const wrong = { ...second, sequence: 'x' } as unknown as Message<'report'>;
  expect(read(encodeMessage('report', wrong))).toMatchObject({
    ok: false,
    problem: expect.stringMatching(/sequence/),
  });
  const packed = encodeMessage('report', second);
  expect(read(packed.subarray(0, packed.length / 2))).toMatchObject({
    ok: false,
    problem: expect.stringMatching(/not JSON/),
  });
});
