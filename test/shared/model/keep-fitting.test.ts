// What is kept of a report of a newer agent: all but the smallest part that holds what is not known here.
import { expect, test } from 'vitest';
import { seen } from '../../../shared/model/report/section.ts';
import { decodeMessage } from '../../../shared/protocol/messages.ts';
import { makeReport } from '../../support/reports/make-report.ts';

/** `report` with `value` at `path`. */
function withAt(report: object, path: string, value: unknown): object {
  const [first = '', ...rest] = path.split('/');
  const inner = (report as Record<string, object>)[first];
  const next = rest.length === 0 ? value : withAt(inner ?? {}, rest.join('/'), value);
  if (!Array.isArray(report)) return { ...report, [first]: next };
  return report.with(Number(first), next);
}

function decode(body: object): ReturnType<typeof decodeMessage<'report'>> {
  return decodeMessage('report', new TextEncoder().encode(JSON.stringify({ protocol: 1, body })));
}

const filesystems = 'sections/filesystems/value';
const gluster = 'sections/gluster/value';

test.each<[what: string, path: string, value: unknown, placeLost: string, left: unknown]>([
  ['a word in what may be unknown', 'zone', 5, 'zone', null],
  ['a word in an optional list', 'tags', [{ new: 1 }, 'ssd'], 'tags', ['ssd']],
  ['an item of a list', `${filesystems}/0/isRoot`, 'partly', filesystems, []],
  [
    'one slot’s problem',
    'sections/slots/value/0/problem',
    { code: 'new-one' },
    'sections/slots/value/0/problem',
    { code: 'unreadable', sentence: 'a problem that this version of Mortar cannot describe' },
  ],
  [
    'the kind of a slot’s problem',
    'sections/slots/value/0/problem',
    { code: 'failing', sentence: 'its disk reports bad sectors' },
    'sections/slots/value/0/problem',
    { code: 'unreadable', sentence: 'its disk reports bad sectors' },
  ],
  ['a kind of volume', `${gluster}/volumes/0/kind`, 'erasure', `${gluster}/volumes`, []],
  // Bricks make a subvolume by their order: a volume without one of them is another volume.
  ['one brick of a volume', `${gluster}/volumes/0/bricks/1/host`, 7, `${gluster}/volumes`, []],
  [
    'a list that is longer',
    'dropped',
    Array(17).fill({ sender: 'x', reason: 'limit', count: 1, problem: 'y' }),
    'dropped/length',
    16,
  ],
])('%s is left out, and the rest of the report is taken', (_, path, value, placeLost, left) => {
  const report = makeReport();
  const decoded = decode(withAt(report, path, value));
  if (!decoded.ok) return expect.fail(decoded.problem);
  expect(decoded.lost).toHaveLength(1);
  const at = (whole: object) =>
    placeLost.split('/').reduce<unknown>((inner, key) => (inner as Record<string, unknown>)[key], whole);
  expect(at(decoded.body)).toEqual(left);
  const [top = '', section = ''] = path.split('/');
  const { [top as 'sections']: _changed, ...others } = decoded.body;
  expect(report).toMatchObject(others);
  if (top !== 'sections') return;
  for (const [name, content] of Object.entries(report.sections))
    if (name !== section) expect(decoded.body.sections).toMatchObject({ [name]: content });
});

test('an outcome of an unknown kind counts as unknown, so the reports decide', () => {
  const outcome = {
    ...{ orderId: '1.grow-a.0.1', plan: 'grow-a', stepIndex: 0, server: 'gluster1', kind: 'skipped' },
    ...{ message: 'not needed', beganAt: 1, endedAt: 2 },
  };
  const text = JSON.stringify({ protocol: 1, body: outcome });
  expect(decodeMessage('outcome', new TextEncoder().encode(text))).toMatchObject({
    body: { ...outcome, kind: 'unknown' },
  });
});

test('a volume that is not understood is told as one that could not be read', () => {
  const report = makeReport();
  const decoded = decode(withAt(report, `${gluster}/volumes/0/kind`, 'erasure'));
  const { volumes } = seen(report.sections.gluster) ?? {};
  const { id, name } = volumes?.[0] ?? {};
  expect(decoded.ok && seen(decoded.body.sections.gluster)?.unread).toEqual([
    { kind: 'volume', id, name, problem: expect.stringMatching(/\/volumes\/0\/kind /) },
  ]);
});

test('what could not be read has its whole name and its own reason', () => {
  const report = makeReport();
  const name = 'x'.repeat(200);
  const volume = { ...seen(report.sections.gluster)?.volumes[0], id: 7, name };
  const peer = { uuid: 8, hostNames: ['gluster9'], isConnected: true, isMember: true, state: 'x' };
  const changed = withAt(report, `${gluster}/volumes`, [volume]);
  const decoded = decode(withAt(changed, `${gluster}/peers`, [peer]));
  expect(decoded.ok && seen(decoded.body.sections.gluster)?.unread).toEqual([
    { kind: 'volume', id: null, name, problem: expect.stringMatching(/\/volumes\/0\/id /) },
    { kind: 'peer', id: null, name: 'gluster9', problem: expect.stringMatching(/\/peers\/0\/uuid /) },
  ]);
});

test('a section that hangs on what is not known is one that was not seen, with the reason', () => {
  const decoded = decode(withAt(makeReport(), `${gluster}/opVersion`, 'twelve'));
  expect(decoded).toMatchObject({
    ok: true,
    body: {
      sections: {
        slots: { kind: 'seen' },
        gluster: {
          kind: 'failed',
          code: 'bad-message',
          message: expect.stringMatching(/opVersion must be integer/),
        },
      },
    },
    lost: [expect.stringMatching(/^\/sections\/gluster\/value\/opVersion /)],
  });
});

test('a report that does not say of which server it is, is none', () => {
  expect(decode(withAt(makeReport(), 'server', 'A B'))).toEqual({
    ok: false,
    problem: expect.stringMatching(/^report\/server must match pattern/),
  });
});
