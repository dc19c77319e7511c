// What the inspector reads from a real directory.
import { expect, test } from 'vitest';
import { createHealMarks } from '../../../../../agent/privileged/brick/heal-marks.ts';
import { createHealInspector } from '../../../../../agent/privileged/work/heals/heal-inspector.ts';
import type { Brick } from '../../../../../shared/model/report/brick.ts';
import type { EntryName, HealEntry } from '../../../../../shared/model/report/heal-entries.ts';
import { createOneAtATime } from '../../../../../shared/runtime/one-at-a-time.ts';
import { runTaskHere } from '../../../../support/agent/run-task.ts';
import { gfidOf } from '../../../../support/reports/inspected-state.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';
import { describeWithAttributes, oddName } from '../../brick/entries/scratch-brick.ts';
import { markedBrick, partner } from './marked-brick.ts';

function inspected(setup: string, programMs = 0) {
  const { place, edges, sh } = markedBrick(setup);
  const clock = createManualClock();
  const healMarks = createHealMarks();
  const inspector = createHealInspector({
    ...edges,
    runTask: (...call) => clock.advance(programMs).then(() => runTaskHere(...call)),
    clock,
    healMarks,
    log: recordLog().log,
    oneAtATime: createOneAtATime(clock),
  });
  const brick: Brick = {
    ...place,
    isUp: true,
    pid: 7,
    port: null,
    mountPoint: null,
    hasVolumeId: true,
    pendingHeals: 1,
  };
  const look = (): HealEntry[] | undefined => inspector.withHeals([brick])[0]?.heals?.entries;
  async function round(
    sampleSize: number,
    asked: EntryName[] = [],
    counted: string[] = [],
  ): Promise<HealEntry[]> {
    look();
    await clock.advance(15_000);
    await inspector.inspect({ bricks: [{ path: place.path, sampleSize, asked, counted }] });
    return look() ?? [];
  }
  return {
    round,
    look,
    clock,
    sh,
    noteMarks: (marks: string[]) => healMarks(place.path, 7, { count: marks.length, marks }, clock.now()),
  };
}

describeWithAttributes('the inspector of heals', () => {
  test('names marks, and the unmarked names in a marked directory', async () => {
    const { round } = inspected(`mkdir up; adopt up 2; mark up 2 0 0 1; ln -s /etc up/link; adopt up/link 3 2
      echo abc >"./$odd"; chmod 640 "./$odd"; adopt "./$odd" 4; mark "./$odd" 4 1 0 0
      echo x >.glusterfs/00/00/$(gfid 5); touch .glusterfs/indices/xattrop/{$(gfid 5),$(gfid 6),xattrop-base}`);
    expect((await round(8)).sort((a, b) => a.gfid.localeCompare(b.gfid))).toMatchObject([
      { path: 'up', copy: { type: 'directory', blames: { data: [], names: [partner] } }, isBelowHeal: false },
      {
        path: 'up/link',
        markedSince: null,
        atPath: { type: 'symlink' },
        parent: { blames: [partner] },
        isBelowHeal: true,
      },
      {
        path: oddName,
        copy: { sizeBytes: 4, mode: 0o640, isNameless: false, blames: { data: [partner], metadata: [] } },
      },
      { path: null, copy: { isNameless: true } },
      { path: null, copy: null },
    ]);
  });

  test('keeps the oldest marks in its sample, and takes the others in turn', async () => {
    const { round, noteMarks } = inspected(
      'for n in $(seq 2 9); do touch .glusterfs/indices/xattrop/$(gfid $n); done',
    );
    noteMarks([gfidOf(4), gfidOf(7)]);
    const samples = [await round(4), await round(4), await round(4)].map((entries) =>
      entries.map(({ gfid }) => gfid),
    );
    for (const sample of samples) expect(sample.slice(0, -2).sort()).toEqual([gfidOf(4), gfidOf(7)]);
    expect(new Set(samples.flat()).size).toBe(8);
  });

  test('answers about the entries of other bricks, but not through a link', async () => {
    const { round } = inspected('touch a; adopt a 2; ln -s ../outside out; adopt ../outside/secret 3');
    expect(
      await round(
        0,
        ['a', 'out/secret'].map((path) => ({ gfid: gfidOf(9), path })),
      ),
    ).toMatchObject([
      { isSampled: false, copy: null, atPath: { gfid: gfidOf(2) } },
      { copy: null, atPath: null },
    ]);
  });

  test('reads entries at any depth, and knows one whose path fits in no report by its gfid', async () => {
    const { round } = inspected(`name=$(printf %0250d 0); top=$PWD
      for n in $(seq 2 80); do
        mkdir $name; setfattr -n trusted.gfid -v $(printf 0x%032d $n) $name
        ln -s ../../00/00/$(gfid $((n - 1)))/$name $top/.glusterfs/00/00/$(gfid $n); cd $name
      done
      touch $top/.glusterfs/indices/xattrop/{$(gfid 21),$(gfid 80)}`);
    const entries = (await round(64)).sort((a, b) => a.gfid.localeCompare(b.gfid));
    expect(entries.map(({ path, copy }) => [path?.length, copy?.type])).toEqual([
      [20 * 251 - 1, 'directory'],
      [undefined, 'directory'],
    ]);
  });

  test('counts the files below a directory, without link files', async () => {
    const { round } =
      inspected(`mkdir -p d/a; adopt d 2; echo 12 >d/a/f; echo 345 >"d/$odd"; touch -d @7 d/a/f d/-*
      install -m 1000 /dev/null d/link; setfattr -n trusted.glusterfs.dht.linkto -v other d/link`);
    const [entry] = await round(1, [{ gfid: gfidOf(2), path: 'd' }], ['d']);
    const examples = [`d/${oddName}`, 'd/a/f'];
    expect(entry?.tree).toEqual({ files: 2, bytes: 7, newestAt: 7_000, examples, sharded: [] });
  });

  test('still answers on an overloaded server, then with a smaller sample', async () => {
    const { round, look } = inspected(
      'for n in 2 3 4 5; do touch $n; adopt $n $n; mark $n $n 1 0 0; done',
      40_000,
    );
    for (const length of [4, 1]) {
      await round(4);
      await expect.poll(look, { timeout: 20_000 }).toHaveLength(length);
    }
  }, 60_000);

  test('notes since when the blames are the same, and forgets all without inquiries', async () => {
    const { round, look, clock, sh } = inspected('touch a; adopt a 2; mark a 2 1 0 0');
    await round(2);
    const first = clock.now();
    sh('setfattr -x trusted.afr.vol1-client-5 a');
    expect((await round(2))[0]?.sameSince).toEqual({ copy: clock.now(), path: first });
    await clock.advance(100_000);
    expect(look()).toBeUndefined();
  });
});
