// A volume is made, set and started once each, only as it was meant, and Gluster's words are passed on.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { parseVolumeInfo } from '../../../../../agent/privileged/gluster/parse-volume-info.ts';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import type { AbsolutePath, ServerName, VolumeId, VolumeName } from '../../../../../shared/model/names.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import { type GlusterStandIn, glusterFixture } from '../../gluster-stand-in.ts';
import { self } from '../../orders/make-order.ts';
import { openVerbs } from '../verbs-on-stand-in.ts';

let gluster: GlusterStandIn;
let edges: VerbEdges;
let close: () => Promise<void>;
beforeEach(async () => {
  ({ gluster, edges, close } = await openVerbs());
});
afterEach(() => close());

const info = glusterFixture('volume-info-one.xml');
const unknown = glusterFixture('volume-info-unknown.xml');
const known = parseVolumeInfo(info).read[0]!;
const volume = known.name as VolumeName;
const volumeId = known.id as VolumeId;
const create: StepOf<'create-volume'> = {
  ...{ kind: 'create-volume', server: self, volume },
  replicaCount: known.replicaCount,
  arbiterCount: known.arbiterCount,
  disperseCount: known.disperseCount,
  redundancyCount: known.redundancyCount,
  bricks: known.bricks.map(({ host, path }) => ({ host: host as ServerName, path: path as AbsolutePath })),
  expectedBytes: 0,
};
const specs = known.bricks.map(({ host, path }) => `${host}:${path}`).join(' ');

test('a volume is made once', async () => {
  gluster.set({ info: unknown, answer: glusterFixture('create-disperse.xml'), after: info });
  expect(await runStep(create, edges)).toMatchObject({ kind: 'done' });
  expect(await runStep(create, edges)).toEqual({ kind: 'done', message: 'already done' });
  expect(gluster.changes()).toEqual([
    `--mode=script --xml volume create ${volume} disperse 3 redundancy 1 ${specs}`,
  ]);
});

test.each<[string, string, Partial<StepOf<'create-volume'>>, RegExp]>([
  [
    'one of that name and of other bricks',
    info,
    { bricks: create.bricks.toReversed() },
    /already exists, with other bricks/,
  ],
  ['one of that name and of another type', info, { arbiterCount: 1 }, /or another type/],
  ['half a set', unknown, { bricks: create.bricks.slice(1) }, /are not whole subvolumes/],
  [
    'two bricks of a set on one server',
    unknown,
    { bricks: create.bricks.map((brick) => ({ ...brick, host: self })) },
    /would have two bricks on one server/,
  ],
  [
    'a brick twice',
    unknown,
    { disperseCount: 0, redundancyCount: 0, bricks: [create.bricks[0]!, create.bricks[0]!] },
    /names a brick twice/,
  ],
])('%s is refused without a call', async (_, there, change, message) => {
  gluster.set({ info: there, answer: glusterFixture('create-disperse.xml') });
  expect(await runStep({ ...create, ...change }, edges)).toEqual({
    kind: 'refused',
    message: expect.stringMatching(message),
  });
  expect(gluster.changes()).toEqual([]);
});

test.each([
  ['create-fail-exists.xml', 'failed'],
  ['create-fail-part-of-volume.xml', 'busy'],
  ['create-fail-unknown-host.xml', 'busy'],
])('after %s it is %s', async (fixture, kind) => {
  gluster.set({ info: unknown, answer: glusterFixture(fixture) });
  expect(await runStep(create, edges)).toMatchObject({ kind });
});

const option: StepOf<'set-option'> = {
  ...{ kind: 'set-option', server: self, volume, volumeId },
  ...{ option: 'performance.cache-size', value: '512MB' },
};

test('an option is set, and one that has the value is left alone', async () => {
  gluster.set({ info, answer: glusterFixture('set.xml') });
  // The stand-in's volume does not change, so the effect is not seen.
  expect(await runStep(option, edges)).toMatchObject({ kind: 'unknown' });
  const [[name = '', value = ''] = []] = Object.entries(known.options);
  expect(await runStep({ ...option, option: name, value }, edges)).toMatchObject({ kind: 'done' });
  expect(gluster.changes()).toEqual([
    `--mode=script --xml volume set ${volume} performance.cache-size 512MB`,
  ]);
});

test.each([
  ['another volume of that name', { volumeId: '00000000-0000-4000-8000-000000000009' as VolumeId }],
  ['a volume that has not been seen yet', { volumeId: null }],
])('%s is neither set nor started', async (_, change) => {
  gluster.set({ info, answer: glusterFixture('set.xml') });
  expect(await runStep({ ...option, ...change }, edges)).toMatchObject({ kind: 'refused' });
  const start = { kind: 'start-volume', server: self, volume, ...change } as const;
  expect(await runStep(start, edges)).toMatchObject({ kind: 'refused' });
  expect(gluster.changes()).toEqual([]);
});
