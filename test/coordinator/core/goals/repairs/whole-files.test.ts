// A repair shows, saves and discards all parts of a file, and nothing leaves the volume unless it is named.
import { describe, expect, test } from 'vitest';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import type { Preview } from '../../../../../coordinator/core/plans/goal-rule.ts';
import { writeInquiries } from '../../../../../coordinator/core/redundancy/heals/write-inquiries.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { RepairChoices } from '../../../../../shared/model/plan/repair.ts';
import type { DamagedFile } from '../../../../../shared/model/report/damaged-files.ts';
import type { Tree } from '../../../../../shared/model/report/file-parts.ts';
import type { Copy, HealEntry } from '../../../../../shared/model/report/heal-entries.ts';
import { morning } from '../../../../support/clusters/cluster-builder.ts';
import { previewRepair } from '../../../../support/plans/repairs.ts';
import { brickOn, entry, gfidOf, inspectedState } from '../../../../support/reports/inspected-state.ts';

const preview = (state: State, choices: RepairChoices): Preview =>
  previewRepair(state, 'split-brain', 'vol1', choices);
const risksOf = ({ plan }: Preview): string => JSON.stringify(plan?.risks);
const rowsOf = ({ guidance }: Preview): string[] =>
  guidance?.details.flatMap(({ rows }) => rows.map((row) => row.join(' '))) ?? [];
const askedOf = (state: State) =>
  [...writeInquiries(viewCluster(state, morning)).values()].map(({ bricks }) => bricks[0]);

/** Such as `save 2 name shards`, with the number of the server. */
const workOf = ({ plan }: Preview): string[] =>
  plan?.steps.flatMap((step) =>
    'copies' in step
      ? [step.kind.split('-')[0], step.server.at(-1), ...step.copies.map(({ loses }) => loses.kind)].join(' ')
      : [],
  ) ?? [];

const treeOf = (...examples: string[]): Tree => ({
  files: examples.length,
  bytes: 1024 * examples.length,
  newestAt: 1,
  examples,
  sharded: [],
});
const named = (gfid: number, copy: Partial<Copy> = {}, rest: Partial<HealEntry> = {}): HealEntry =>
  entry({}, { gfid: gfidOf(gfid), ...copy }, rest);
const absent = entry({}, null);
const sharded = { sizeBytes: 99, blockBytes: 10 };
const ofImages = { members: 2, options: { 'features.shard': 'on' } };

describe('a name with a link file', () => {
  const link = named(2, { isLinkFile: true, sizeBytes: 0 });
  const data = named(2, { sizeBytes: 50 });
  const state = inspectedState([link, named(3), data, data], { members: 2 });

  test('is looked for on all subvolumes', () => {
    for (const inquiry of askedOf(inspectedState([link, named(3), [], []], { members: 2 })))
      expect(inquiry).toMatchObject({ asked: [{ path: 'a' }], counted: ['a'] });
  });

  test('has the size of its file', () => {
    expect(rowsOf(preview(state, {}))[0]).toContain('link file 50 B');
    expect(preview(state, { keep: 'largest' }).plan?.steps[1]).toMatchObject({
      server: 'gluster2',
      copies: [{ kept: { brick: brickOn(3), sizeBytes: 50 } }],
    });
  });

  test('loses that file too', () => {
    expect(workOf(preview(state, { keep: 'gluster2' }))).toEqual(
      ['save', 'discard'].flatMap((verb) => [1, 3, 4].map((server) => `${verb} ${server} name`)),
    );
  });

  test('is repaired alike if the other subvolume was asked with its other gfid', () => {
    const asked = { ...data, gfid: gfidOf(3), copy: null };
    const other = inspectedState([link, named(3), asked, asked], { members: 2 });
    expect(workOf(preview(other, { keep: 'gluster2' }))).toEqual(
      workOf(preview(state, { keep: 'gluster2' })),
    );
  });

  test('cannot be kept without it', () => {
    const dangling = inspectedState([link, named(3), absent, absent], { members: 2 });
    expect(preview(dangling, { keep: 'gluster1' }).decision.sentence).toContain(
      'a file that no subvolume has',
    );
  });
});

describe('a losing directory', () => {
  const directory = (gfid: number, tree?: Tree | null) =>
    named(gfid, { type: 'directory' }, tree === undefined ? {} : { tree });
  const withTree = (tree?: Tree | null): State =>
    inspectedState(
      [directory(2, treeOf()), directory(3, treeOf('a/1')), directory(2, treeOf()), directory(3, tree)],
      { members: 2 },
    );
  const state = withTree(treeOf('a/2', 'a/3'));
  const keep = 'gluster1';

  test.each<[string, State, RepairChoices]>([
    ['3 files of its losing copy would leave the volume; to accept that, add --discard /a', state, { keep }],
    ['/b, which is not in split-brain', state, { keep, discard: ['b'] }],
    ['are not counted yet', withTree(), { keep, discard: ['a'] }],
    ['cannot be saved', withTree(null), { keep, discard: ['a'] }],
  ])('stays: %s', (why, given, choices) => {
    expect(preview(given, choices)).toMatchObject({
      plan: null,
      decision: { sentence: expect.stringContaining(why) },
    });
  });

  test('is counted over all subvolumes, and listed', () => {
    const found = preview(state, { keep, discard: ['a/'] });
    expect(risksOf(found)).toMatch(/files-deleted.*\/a leaves the volume with 3 files \(3(\.0)? KiB\)/);
    expect(rowsOf(found)).toContain(`${brickOn(4)} /a/3`);
  });

  test('is counted over all losers, which may have missed different files', () => {
    const copies = [
      directory(2, treeOf()),
      directory(3, treeOf('a/1', 'a/2')),
      directory(3, treeOf('a/2', 'a/3')),
    ];
    const found = preview(inspectedState(copies, { members: 3 }), { keep, discard: ['a'] });
    expect(risksOf(found)).toContain('/a leaves the volume with at least 3 files');
  });

  test('takes the shards of its files along', () => {
    const tree = { ...treeOf('a/2'), sharded: [{ gfid: gfidOf(7), path: 'a/2', ...sharded }] };
    expect(workOf(preview(withTree(tree), { keep, discard: ['a'] })).slice(-4)).toEqual(
      [1, 2, 3, 4].map((server) => `discard ${server} shards`),
    );
  });
});

describe('a sharded file', () => {
  const shard = (...data: number[]): HealEntry =>
    entry({ data }, {}, { gfid: gfidOf(5), path: `.shard/${gfidOf(2)}.4` });
  const first = entry({}, { sharded }, { path: null, names: ['a'] });
  const noFirst = entry({}, null, { path: null });
  const withShards = (...more: HealEntry[]): State =>
    inspectedState([[first, ...more], first, [shard(4), noFirst], [shard(3), noFirst]], ofImages);

  test('shows its real size, and loses its shards after its name', () => {
    const found = preview(inspectedState([named(2), named(3, { sharded }), absent, absent], ofImages), {
      keep: 'gluster1',
    });
    expect(rowsOf(found)[1]).toContain('99 B');
    expect(workOf(found)).toEqual([
      ...['save 1 shards', 'save 2 name shards', 'save 3 shards', 'save 4 shards', 'discard 2 name'],
      ...[1, 2, 3, 4].map((server) => `discard ${server} shards`),
    ]);
  });

  test('is saved whole if one shard loses, and the mixture is named', () => {
    const found = preview(withShards(), { keep: 'gluster3', paths: ['/a'] });
    expect(workOf(found)).toEqual(['save 1 nothing shards', 'save 4 content shards', 'discard 4 content']);
    expect(risksOf(found)).toMatch(/shards-mixed.*\/a can be a mixture/);
  });

  describe('whose size was healed from a truncated copy', () => {
    const copies = [
      entry({ data: [2] }, { sizeBytes: 10, realBytes: 3, blockBytes: 10 }),
      entry({ data: [1] }, { sizeBytes: 3, blockBytes: 10 }),
    ];
    const state = inspectedState([...copies, absent, absent], ofImages);

    test('is looked for on all subvolumes', () => {
      const inquiries = askedOf(inspectedState([...copies, [], []], ofImages));
      expect(inquiries.map((inquiry) => inquiry?.asked)).toEqual(
        Array(4).fill([{ gfid: gfidOf(2), path: 'a' }]),
      );
    });

    test('is extended if the longer copy is kept', () => {
      const found = preview(state, { keep: 'gluster1' });
      expect(rowsOf(found)[0]).toContain('at least 10 B');
      expect(risksOf(found)).toMatch(/shards-mixed.*The plan extends \/a /);
      expect(found.plan?.steps.at(-1)).toMatchObject({ chosen: [{ isCut: true, shown: { sizeBytes: 10 } }] });
    });

    test('is saved with its shards if that copy loses', () => {
      const found = preview(state, { keep: 'gluster2' });
      expect(workOf(found)).toEqual(['save 1 content shards', 'save 3 shards', 'discard 1 content']);
      expect(risksOf(found)).toMatch(/shards-mixed.*truncate -s/);
    });
  });

  test('has no shards to save if it is small, and each side has its own size', () => {
    const copies = [2, 1].map((other) =>
      entry({ data: [other], metadata: [other] }, { sizeBytes: other, blockBytes: 10 }),
    );
    const found = preview(inspectedState([...copies, [], []], ofImages), { keep: 'gluster1' });
    expect(workOf(found)).toEqual(['save 2 content', 'discard 2 content']);
  });

  test('waits for the heal of its other shards', () => {
    const healing = entry({ data: [2] }, {}, { gfid: gfidOf(6), path: `.shard/${gfidOf(2)}.5` });
    expect(preview(withShards(healing), { keep: 'gluster3' }).decision.sentence).toContain(
      'still being healed; to heal them now, run: gluster volume heal vol1',
    );
  });

  test('needs a choice for each subvolume with a conflict', () => {
    const state = inspectedState(
      [
        entry({ data: [2] }, { sharded }),
        entry({ data: [1] }, { sharded }),
        [shard(4), absent],
        [shard(3), absent],
      ],
      ofImages,
    );
    expect(preview(state, { keep: 'gluster1' }).decision.sentence).toContain('no copy of it on subvolume 2');
    expect(workOf(preview(state, { keep: 'gluster1,gluster3', paths: ['/a'] })).slice(2)).toEqual([
      'discard 2 content',
      'discard 4 content',
    ]);
  });
});

describe('a tampered file', () => {
  const asked = { gfid: gfidOf(0), copy: null };
  const nowhere = entry({}, null, asked);
  const foreign = entry({}, null, { ...asked, foreign: { type: 'file', sizeBytes: 7 } });
  const directory = entry({}, null, {
    ...asked,
    foreign: { type: 'directory', sizeBytes: 6 },
    tree: treeOf('a/1'),
  });
  const good = entry({}, { gfid: gfidOf(2) }, asked);

  function repair(
    other: HealEntry[],
    own: HealEntry,
    choices: RepairChoices = {},
    sign: DamagedFile['sign'] = 'foreign',
  ): Preview {
    const damaged = ['a', ...(own === directory ? ['a/1'] : [])].map((path) => ({ sign, path }));
    const tampered = [{ kind: 'foreign' as const, count: damaged.length, examples: ['a'] }];
    const walk = { passedFrom: 0, entries: 1, hasMore: false, tampered, damaged };
    return previewRepair(inspectedState([other, own], {}, { walk }), 'brick-tampered', brickOn(2), choices);
  }

  test.each<[string, Preview, string[], string[]]>([
    ['that the other brick has', repair([good], foreign), ['check', 'discard', 'heal'], ['copies-discarded']],
    ['that only this brick has', repair([nowhere], foreign), ['adopt'], []],
    ['in a foreign directory', repair([nowhere], directory, { paths: ['a/1'] }), ['adopt'], []],
    [
      'that is named',
      repair([nowhere], directory, { discard: ['/a'] }),
      ['discard', 'heal'],
      ['files-deleted'],
    ],
  ])('%s', (_, { plan }, stages, risks) => {
    expect(plan?.steps).toMatchObject(stages.map((stage) => ({ stage, files: [{ path: 'a' }] })));
    expect(plan?.risks?.map(({ code }) => code)).toEqual(risks);
  });

  test('is not healed on a dispersed volume while that could delete an only copy', () => {
    const damaged = ['a', 'b'].map((path) => ({ sign: 'foreign' as const, path }));
    const tampered = [{ kind: 'foreign' as const, count: 2, examples: ['a'] }];
    const walk = { passedFrom: 0, entries: 1, hasMore: false, tampered, damaged };
    const other = [good, { ...nowhere, path: 'b' }];
    const state = inspectedState(
      [other, other, [foreign, { ...foreign, path: 'b' }]],
      { kind: 'disperse' },
      { walk },
    );
    const draft = (choices: RepairChoices) => previewRepair(state, 'brick-tampered', brickOn(3), choices);
    expect(draft({ paths: ['a'] }).decision.sentence).toContain(`could delete ${brickOn(3)}/b`);
    expect(draft({}).plan?.steps).toMatchObject(
      ['save-bad', 'adopt', 'check', 'check', 'discard', 'heal'].map((stage) => ({ stage })),
    );
  });

  test.each<[string, Preview, string[]]>([
    ['is foreign too', repair([directory], directory), ['join 0 1,0', 'adopt 1 1,0', 'adopt 0 1,0']],
    ['is in the volume', repair([good], directory), ['join 1 0,1', 'adopt 1 0,1']],
  ])('is merged with a namesake that %s', (_, { plan }, expected) => {
    expect(
      plan?.steps.map(
        (step) => step.kind === 'repair-files' && `${step.stage} ${step.position} ${step.holders}`,
      ),
    ).toEqual(expected);
  });

  test.each<[string, Preview]>([
    ['not all bricks are compared', repair([], foreign)],
    ['it is gone', repair([nowhere], nowhere)],
    ['rename it on this brick', repair([entry({}, { gfid: gfidOf(2), isLinkFile: true }, asked)], directory)],
    ['no other brick has it', repair([nowhere], good, {}, 'replaced')],
  ])('is skipped: %s', (why, found) => {
    expect(found).toMatchObject({ plan: null, decision: { sentence: expect.stringContaining(why) } });
  });
});
