// A tampered or corrupt entry is shown and saved as the whole file that it belongs to.
import { expect, test } from 'vitest';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import type { Preview } from '../../../../../coordinator/core/plans/goal-rule.ts';
import { writeInquiries } from '../../../../../coordinator/core/redundancy/heals/write-inquiries.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { RepairChoices } from '../../../../../shared/model/plan/repair.ts';
import type { DamagedFile } from '../../../../../shared/model/report/damaged-files.ts';
import type { Copy, HealEntry } from '../../../../../shared/model/report/heal-entries.ts';
import { morning } from '../../../../support/clusters/cluster-builder.ts';
import { previewRepair } from '../../../../support/plans/repairs.ts';
import { brickOn, entry, gfidOf, inspectedState } from '../../../../support/reports/inspected-state.ts';

type Answers = (HealEntry | HealEntry[])[];

const sharded = { sizeBytes: 99, blockBytes: 10 };
const images = { members: 2, options: { 'features.shard': 'on' } };
const shardPath = `.shard/${gfidOf(2)}.4`;

/** The answers about a path, and about a gfid. */
const at = (path: string, copy: Partial<Copy> | null, rest: Partial<HealEntry> = {}): HealEntry =>
  entry({}, copy && { gfid: gfidOf(2), ...copy }, { gfid: gfidOf(0), path, ...rest });
const of = (gfid: number, copy: Partial<Copy> | null, name = 'a'): HealEntry =>
  entry({}, copy, { gfid: gfidOf(gfid), path: null, atPath: null, ...(copy && { names: [name] }) });
const asReleased = (answer: HealEntry): HealEntry =>
  JSON.parse(JSON.stringify(answer, (key, value) => (key === 'nameCount' ? undefined : value)));

/** The last brick reports `damaged`. */
function stateWith(answers: Answers, damaged: DamagedFile[], shape: object = images): State {
  const tampered = [{ kind: 'changed' as const, count: damaged.length, examples: ['a'] }];
  const walk = { passedFrom: 0, entries: 1, hasMore: false, tampered, damaged };
  const isCorrupt = damaged[0]?.sign === 'corrupt';
  return inspectedState(
    answers,
    shape,
    isCorrupt ? { hasCorruptFiles: true, corruptFiles: damaged } : { walk },
  );
}

function repair(
  answers: Answers,
  damaged: DamagedFile[],
  choices: RepairChoices = {},
  shape?: object,
): Preview {
  const code = damaged[0]?.sign === 'corrupt' ? 'files-corrupt' : 'brick-tampered';
  return previewRepair(stateWith(answers, damaged, shape), code, brickOn(answers.length), choices);
}

/** Such as `save 2 shards`, with the number of the server. */
const workOf = ({ plan }: Preview): string[] =>
  plan?.steps.map((step) => {
    const what = 'copies' in step ? step.copies.map(({ loses }) => loses.kind) : [];
    return ['stage' in step ? step.stage : 'save', step.server.at(-1), ...what].join(' ');
  }) ?? [];
const rowOf = ({ guidance }: Preview): string => guidance?.details[0]?.rows[0]?.join(' | ') ?? '';
const groupsOf = ({ plan }: Preview) => new Set(JSON.stringify(plan?.steps).match(/"group":"\w+"/g));

const changed: DamagedFile = { sign: 'changed', path: 'a' };
const corruptShard: DamagedFile = { sign: 'corrupt', path: `.glusterfs/00/00/${gfidOf(5)}`, gfid: gfidOf(5) };
const replacing = ['check 3', 'discard 4', 'heal 3'];

test('a changed first shard is saved with the shards of all subvolumes', () => {
  const found = repair([[], [], [], at('a', { sharded })], [changed]);
  expect(rowOf(found)).toContain('a | changed | 99 B');
  expect(workOf(found)).toEqual(['save-bad 4', 'save 1 shards', 'save 4 shards', ...replacing]);
  for (const index of [0, 4])
    expect(found.plan?.steps[index]).toMatchObject({ sharded: [{ path: 'a', gfid: gfidOf(2) }] });
  expect(groupsOf(found).size).toBe(1);
});

test('a corrupt shard is traced to its file', () => {
  const shard = of(5, {}, shardPath);
  const inquiries = writeInquiries(viewCluster(stateWith([[], [], [], shard], [corruptShard]), morning));
  expect([...inquiries.values()].map(({ bricks }) => bricks[0]?.asked.map(({ gfid }) => gfid))).toEqual(
    Array(4).fill([gfidOf(5), gfidOf(2)]),
  );
  const found = repair(
    [of(2, { sharded }), of(2, { sharded }), of(2, null), [shard, of(2, null)]],
    [corruptShard],
  );
  expect(rowOf(found)).toContain('(/a, shard 4) | corrupt | 99 B');
  expect(workOf(found)).toEqual(['save-bad 4', 'save 1 nothing shards', 'save 4 shards', ...replacing]);
  expect(groupsOf(found).size).toBe(1);
});

test('--path selects all damaged parts of a file', () => {
  const own = [at('a', { sharded }), at(shardPath, { gfid: gfidOf(5) }), of(2, { sharded })];
  const damaged: DamagedFile[] = [{ sign: 'changed', path: shardPath }, changed];
  const found = repair([of(2, null), of(2, null), of(2, { sharded }), own], damaged, { paths: ['a'] });
  expect(workOf(found)).toEqual(['save-bad 4', 'save 1 shards', 'save 4 shards', ...replacing]);
  expect(found.plan?.steps[4]).toMatchObject({ files: damaged, isPartial: false });
  expect(groupsOf(found).size).toBe(1);
});

test('all parts are saved before an adoption starts a heal', () => {
  const [nowhere, foreign] = [at('b', null), at('b', null, { foreign: { type: 'file', sizeBytes: 7 } })];
  const answers = [nowhere, nowhere, nowhere, [at('a', { sharded }), foreign]];
  const found = repair(answers, [changed, { sign: 'foreign', path: 'b' }]);
  expect(workOf(found)).toEqual(['save-bad 4', 'save 1 shards', 'save 4 shards', 'adopt 4', ...replacing]);
});

test('so is a plain file, but only then', () => {
  const [nowhere, foreign] = [at('b', null), at('b', null, { foreign: { type: 'file', sizeBytes: 7 } })];
  const answers = [nowhere, [at('a', {}), foreign]];
  const damaged: DamagedFile[] = [changed, { sign: 'foreign', path: 'b' }];
  const found = repair(answers, damaged, {}, {});
  expect(workOf(found)).toEqual(['save-bad 2', 'adopt 2', 'check 1', 'discard 2', 'heal 1']);
  expect(found.plan?.steps[0]).toMatchObject({ files: [changed] });
  expect(workOf(repair(answers, damaged, { paths: ['a'] }, {}))).toEqual(['check 1', 'discard 2', 'heal 1']);
});

test('a sharded file that leaves the volume takes its shards along', () => {
  const nowhere = at('a', null);
  const answers = [nowhere, nowhere, nowhere, at('a', { sharded })];
  const found = repair(answers, [{ sign: 'unlinked', path: 'a' }], { discard: ['a'] });
  expect(JSON.stringify(found.plan?.risks)).toContain('/a leaves the volume with 1 file (99 B)');
  expect(workOf(found)).toEqual([
    ...['save-bad 4', 'save 1 shards', 'save 4 shards', 'discard 4', 'heal 3'],
    ...[1, 2, 3, 4].map((server) => `discard-shards ${server}`),
  ]);
});

test('of an image that is too large, only the damaged shard is saved, and the plan says so', () => {
  const found = repair([[], [], [], at('a', { sharded: { ...sharded, sizeBytes: 2 ** 40 } })], [changed]);
  expect(workOf(found)).toEqual(replacing);
  expect(found.plan?.reasons.join()).toContain('only its damaged shards are saved');
});

test.each<[string, Answers, DamagedFile]>([
  ['not all bricks are compared', [[], [], [], []], changed],
  ['not all bricks are compared', [of(2, { sharded }), [], [], of(5, {}, shardPath)], corruptShard],
])('a part of a sharded file is skipped: %s', (why, answers, file) => {
  expect(repair(answers, [file])).toMatchObject({
    plan: null,
    decision: { sentence: expect.stringContaining(why) },
  });
});

test.each<[string, HealEntry, object]>([
  ['a (/b) | changed | 10 B', at('a', { nameCount: 2 }, { names: ['a', 'b'] }), {}],
  ['a | changed | 7 B', at('a', { realBytes: 7 }), { kind: 'disperse' }],
  ['a | changed | 10 B', asReleased(at('a', {})), {}],
])('another file is shown as %s', (row, answer, shape) => {
  const found = repair([[], [], answer], [changed], {}, shape);
  expect(rowOf(found)).toContain(row);
  expect(found.plan).not.toBeNull();
});

test('a link file on another brick is no copy', () => {
  const own = at('a', null, { foreign: { type: 'file', sizeBytes: 7 } });
  expect(
    repair([at('a', { isLinkFile: true }), own], [{ sign: 'foreign', path: 'a' }], {}, {}),
  ).toMatchObject({
    plan: null,
    decision: { sentence: expect.stringContaining('has another entry of that name') },
  });
});
