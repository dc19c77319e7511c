// What a coordinator of the first release gets of a report that has more than it knows, and what a newer one does.
import { expect, test } from 'vitest';
import { writeReport } from '../../../agent/link/report-writer.ts';
import { createReportReader } from '../../../coordinator/link/read-report.ts';
import type { HostName, VolumeName } from '../../../shared/model/names.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { decodeMessage } from '../../../shared/protocol/messages.ts';
import { sampleReport } from '../../support/reports/sample-report.ts';
import { sampleBrick, sampleGluster, sampleVolume } from '../../support/reports/sample-sections.ts';
import { seenAt } from '../../support/reports/seen-at.ts';

const long = 'x'.repeat(64) as VolumeName;
const seen = seenAt(7);
const withSections = (sections: Partial<Report['sections']>): Report => {
  const report = sampleReport('gluster1');
  return { ...report, sections: { ...report.sections, ...sections } };
};

const [brick] = sampleVolume().bricks;
const onAddress = { ...brick!, host: 'fd00::1' as HostName };
const unread = { kind: 'volume', name: 'vol9', id: null, problem: 'it is damaged' } as const;
const probed = { kind: 'peer', name: 'gluster9', id: null, problem: 'no UUID' } as const;

test.each<[string, Partial<Report['sections']>, string[]]>([
  ['a long name', { gluster: seen(sampleGluster({ volumes: [sampleVolume({ name: long })] })) }, ['gluster']],
  [
    'a brick on an address of IPv6',
    { gluster: seen(sampleGluster({ volumes: [sampleVolume({ bricks: [onAddress] })] })) },
    ['gluster'],
  ],
  ['a volume that cannot be read', { gluster: seen(sampleGluster({ unread: [unread] })) }, ['gluster']],
  [
    'a brick of a volume with a long name',
    { gluster: seen(sampleGluster()), bricks: seen([sampleBrick({ volume: long })]) },
    ['bricks'],
  ],
  ['a server that is being probed', { gluster: seen(sampleGluster({ unread: [probed] })) }, []],
  ['nothing new', { gluster: seen(sampleGluster()), bricks: seen([sampleBrick()]) }, []],
])('with %s', (_, sections, failed) => {
  const report = withSections(sections);
  const bytes = writeReport(report);
  expect(createReportReader()(bytes)).toEqual({ ok: true, body: report });

  // An earlier coordinator knows no `newer`: what it has is in the sections.
  const decoded = decodeMessage('report', bytes);
  if (!decoded.ok) throw new Error(decoded.problem);
  const { newer = {}, sections: known } = decoded.body;
  expect(Object.keys(newer)).toEqual(failed);
  for (const name of ['gluster', 'bricks'] as const) {
    if (!failed.includes(name)) expect(known[name]).toEqual(report.sections[name]);
    else expect(known[name]).toMatchObject({ kind: 'failed', code: 'unsupported', lastSeenAt: 7 });
  }
});
