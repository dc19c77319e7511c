// What the repair of `copies-differ` plans for each kind of difference and choice.
import { describe, expect, test } from 'vitest';
import type { Difference, ScrubCopy } from '../../../../../shared/model/report/scrub.ts';
import { morning, type VolumeSpec } from '../../../../support/clusters/cluster-builder.ts';
import { approveRepair, previewRepair } from '../../../../support/plans/repairs.ts';
import {
  at,
  bare,
  directory,
  file,
  fragment,
  gfid,
  newer,
  ofContent,
  other,
} from '../../../../support/reports/differing-copies.ts';
import { type Case, check, preview, stateWith } from './differing-cases.ts';

const arbiter: Partial<VolumeSpec> = { kind: 'arbiter' };
const dispersed: Partial<VolumeSpec> = { kind: 'disperse', redundancy: 1 };

describe('content', () => {
  const three = [at('/a', file(), other({ size: 200 }), file({ digest: 'c' }))];
  const advised = { keep: 'newest,largest,majority,gluster1' };
  const outvoted = [at('/a', other(), file(), file())];
  const lostWrite = [at('/a', file(), newer(), file())];
  check([
    [
      'the majority is proposed',
      [at('/a', file(), other(), file())],
      {},
      ['2: overwrite a from 1,3', 'heal a'],
    ],
    ['an older one is not', lostWrite, {}, new RegExp(`older than another copy.*--keep ${advised.keep}`)],
    [
      'nor is an empty one',
      [at('/a', other({ size: 0 }), file(), other({ size: 0 }))],
      {},
      /shorter than another/,
    ],
    [
      'a later truncation is',
      [at('/a', newer({ size: 0 }), file(), newer({ size: 0 }))],
      {},
      ['2: overwrite a from 1,3', 'heal a'],
    ],
    ['the operator can insist', lostWrite, { keep: 'majority' }, ['2: overwrite a from 1,3', 'heal a']],
    [
      'two losers are saved before one mark',
      lostWrite,
      { keep: 'newest' },
      ['1: save a', '3: overwrite a from 2', 'heal a'],
    ],
    ['the advice keeps a majority', outvoted, advised, ['1: overwrite a from 2,3', 'heal a']],
    ['three versions need a choice', three, {}, /no version has a majority/],
    ['a rule never guesses', three, { keep: 'newest' }, /no version has a majority/],
    ['the next word ends a tie', three, advised, ['1: save a', '3: overwrite a from 2', 'heal a']],
    ['an unknown word is refused', three, { keep: 'newest,best' }, /"best" is not a brick or server/],
    ['an unknown path is refused', three, { paths: ['/b'] }, /no listed difference is at \/b/],
    [
      'the verdict counts without digests',
      [ofContent(at('/a', bare(), bare(), bare()), 0)],
      {},
      ['1: overwrite a from 2,3', 'heal a'],
    ],
    [
      'an owner leaves the content alone',
      [at('/a', file(), file({ uid: 1 }), file())],
      {},
      ['2: overwrite a (metadata) from 1,3', 'heal a'],
    ],
    [
      'hard links are one file',
      [at('/a', file(), other(), file()), at('/b', file(), other(), file())],
      { paths: ['/a'] },
      ['2: overwrite a from 1,3', 'heal a', 'heal b'],
    ],
    [
      'an arbiter has no vote on it',
      [at('/a', file(), other(), bare())],
      {},
      /no version has a majority/,
      arbiter,
    ],
    [
      'an arbiter cannot win',
      [at('/a', file(), other(), bare())],
      { keep: 'gluster3' },
      /no version has/,
      arbiter,
    ],
    [
      'an arbiter votes on an owner',
      [at('/a', file({ uid: 1 }), file(), bare())],
      {},
      ['1: overwrite a (metadata) from 2,3', 'heal a'],
      arbiter,
    ],
    [
      'a foreign file is left to its repair',
      [at('/a', null, file({ gfid: null }), null)],
      {},
      /brick-tampered/,
    ],
  ]);
});

describe('names', () => {
  const only = [at('/d/a', null, file(), null)];
  const second = newer({ gfid: gfid(2) });
  const tree = { ...at('/d', directory(), null, directory()), below: { names: 3, bytes: 300 } };
  const rivals = [at('/d', directory(), directory({ gfid: gfid(8) }), directory())];
  const link = bare({ gfid: gfid(2), mode: 0o1000, isLinkFile: true, ctime: morning + 9 });
  check([
    ['an only copy stays', only, {}, ['heal d/a']],
    ['also if another brick is chosen', only, { keep: 'majority,gluster1' }, ['heal d/a']],
    ['also below a discarded directory', only, { discard: ['/d/', '/'] }, ['heal d/a']],
    ['it leaves by its name', only, { discard: ['/d/a'] }, ['2: remove d/a', 'gone d/a']],
    [
      'a name of the arbiter needs a choice',
      [at('/a', null, null, bare())],
      {},
      /only the arbiter has it.*--discard \/ /,
      arbiter,
    ],
    [
      'a directory chooses for all of those',
      [at('/a', null, null, bare())],
      { discard: ['/'] },
      ['3: remove a', 'gone a'],
      arbiter,
    ],
    ['a replaced file is deleted', [at('/a', second, file(), second)], {}, ['2: remove a', 'heal a']],
    ['a newer namesake is not', [at('/a', file(), second, file())], {}, /older than another copy/],
    [
      'a rename is completed',
      [at('/a', null, file(), null), at('/b', file(), null, file())],
      {},
      ['2: rename a to b', 'gone a', 'heal b'],
    ],
    [
      'so is one onto another file',
      [at('/a', second, file(), second), at('/new', null, second, null)],
      {},
      ['2: remove a', '2: rename new to a', 'heal a', 'gone new'],
    ],
    [
      'swapped names take a detour',
      [at('/a', file(), second, file()), at('/b', second, file(), second)],
      {},
      [
        '2: rename a to a.mortar-renamed',
        '2: rename b to a',
        '2: rename a.mortar-renamed to b',
        'heal a',
        'heal b',
      ],
    ],
    [
      'a directory with too many names to check is left',
      [{ ...tree, below: { names: 2_001, bytes: 0 } }],
      {},
      /more than 2000 names/,
    ],
    ['a link file can win', [at('/a', link, file(), link)], {}, ['2: remove a', 'gone a']],
    [
      'also if one brick still has the former name of its file, which would be hidden without it',
      [
        at('/a', link, link, fragment(5000, '1')),
        at('/b', null, null, { ...fragment(5000, '2'), gfid: link.gfid }),
      ],
      { discard: ['/'] },
      ['3: remove a', '3: remove b', 'gone a', 'gone b'],
      dispersed,
    ],
    ['a directory only loses by its name', rivals, {}, /--discard \/d/],
    ['and then only the losing one', rivals, { discard: ['/d'] }, ['2: remove d', 'heal d']],
    [
      'a missing directory waits for a choice in it',
      [tree, at('/d/a', file(), null, other())],
      {},
      /2 files are skipped/,
    ],
    [
      'and is healed with it',
      [tree, at('/d/a', file(), null, other())],
      { keep: 'gluster1' },
      ['3: overwrite d/a from 1', 'heal d', 'heal d/a'],
    ],
    [
      'names wait for the rename of their directory',
      [tree, at('/d/a', file(), null, null), at('/e', null, directory(), null)],
      {},
      ['2: rename e to d', 'heal d', 'gone e'],
    ],
  ]);

  test('the plan says what only one brick has, and what leaves the volume', () => {
    expect(preview(only).plan?.reasons.join()).toMatch(/only gluster2:\S+ has \/d\/a; the plan copies it/);
    const { plan } = preview([tree], { discard: ['/d'] });
    expect(plan?.risks).toEqual([
      { code: 'files-deleted', sentence: expect.stringMatching(/^\/d leaves the volume with 3 names/) },
    ]);
  });
});

describe('shards', () => {
  const shard = (index: number, ...copies: ScrubCopy[]): Difference => ({
    ...at(`/.shard/${gfid(7)}.${index}`, ...copies.map((copy) => ({ ...copy, gfid: gfid(index) }))),
    shardOf: '/vm.img',
  });
  const mixed = [shard(1, file(), other(), file()), shard(2, file(), file(), newer())];
  check([
    [
      'the whole file is saved',
      mixed.slice(0, 1),
      { paths: ['/vm.img'] },
      ['2: save all of vm.img', `2: overwrite .shard/${gfid(7)}.1 from 1,3`, `heal .shard/${gfid(7)}.1`],
    ],
    ['one undecided shard holds back the others', mixed, {}, /2 files are skipped/],
  ]);

  test('a mixture is a risk', () => {
    expect(preview(mixed, { keep: 'newest' }).plan?.risks?.map(({ code }) => code)).toContain('shards-mixed');
  });
});

describe('fragments', () => {
  const [old, next, last] = [fragment(2000, '1'), fragment(5000, '2'), fragment(9000, '3')];
  const unnamed = [ofContent(at('/a', old, old, old))];
  const cases: Case[] = [
    [
      'enough equal ones win, whatever is newer',
      [at('/a', old, next, old)],
      { keep: 'largest' },
      ['2: overwrite a from 1,3', 'heal a'],
    ],
    ['wrong content of 2+1 needs a choice', unnamed, {}, /cannot be named, so choose 2 bricks/],
    ['one brick is too few', unnamed, { keep: 'gluster1' }, /choose 2 bricks/],
    ['two are enough', unnamed, { keep: 'gluster1,gluster3' }, ['2: overwrite a from 1,3', 'heal a']],
    [
      'different writes are cut to their whole stripes',
      [at('/a', next, last, old)],
      { keep: 'largest', discard: ['/'] },
      ['1: save a', '2: save a', '3: overwrite a from 1,2, cut to 4096', 'heal a'],
    ],
    [
      'but not by --keep alone',
      [at('/d/a', next, last, old)],
      { keep: 'largest' },
      /at most 4096 B; to allow that loss, add --discard \/d\//,
    ],
    [
      'two that have lost an append keep what was synced',
      [at('/a', fragment(5000, '2', 1024), next, fragment(5000, '2', 1024))],
      { keep: 'largest', discard: ['/'] },
      ['1: save a', '2: save a', '3: overwrite a from 1,3, cut to 2048', 'heal a'],
    ],
    [
      'a single one holds back the heal of its directory',
      [at('/d', directory({ version: '1' }), directory(), directory()), at('/d/a', null, old, null)],
      {},
      /2 files are skipped/,
    ],
    [
      'and is saved if it is given up',
      [at('/d/a', null, old, null)],
      { discard: ['/'] },
      ['2: remove d/a', 'gone d/a'],
    ],
  ];
  check(
    cases.map(([title, differences, choices, expected]) => [
      title,
      differences,
      choices,
      expected,
      dispersed,
    ]),
  );

  test('a cut is a loss that names the file, and promises no saved copy', () => {
    const { plan } = preview([at('/a', next, last, old)], { keep: 'largest', discard: ['/'] }, dispersed);
    expect(plan?.stakes?.flatMap(({ losses }) => losses)).toMatchObject([{ name: '/a', bytes: 4904 }]);
    expect(plan?.risks?.map(({ sentence }) => sentence).join()).toMatch(
      /\/a keeps 4096 of 9000 B.*synced bytes can be lost.*cannot be restored/,
    );
  });

  test('a choice of fragments is a risk', () => {
    const { plan } = preview(unnamed, { keep: 'gluster1,gluster3' }, dispersed);
    expect(plan?.risks?.map(({ code }) => code)).toContain('fragments-mixed');
  });
});

test('one choice settles hundreds of files, each on its own brick', () => {
  const differences = Array.from({ length: 200 }, (_, n) =>
    at(`/${n}`, ...[0, 1, 2].map((brick) => (brick === n % 3 ? newer : file)({ gfid: gfid(n + 10) }))),
  );
  const state = stateWith(differences);
  const shown = previewRepair(state, 'copies-differ', 'vol1', { keep: 'newest' });
  expect(shown.guidance?.details[0]?.rows).toHaveLength(200);
  expect(approveRepair(state, shown).plan.steps.at(-1)).toMatchObject({
    stage: 'heal',
    names: { length: 200 },
  });
});
