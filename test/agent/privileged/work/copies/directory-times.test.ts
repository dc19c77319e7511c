// A directory stands for the mount; lab/remedies/healed-sizes.test.ts has a real one.
import { expect, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { ServerName } from '../../../../../shared/model/names.ts';
import { systemClock } from '../../../../../shared/runtime/clock.ts';
import { gfidOf } from '../../../../support/reports/inspected-state.ts';
import { describeWithAttributes } from '../../brick/entries/scratch-brick.ts';
import { markedBrick, partner } from '../heals/marked-brick.ts';
import { withRepairs } from './scratch-set.ts';

describeWithAttributes('the directory of a repaired name', () => {
  test.each([
    [0, true],
    [15_000_000_000, true],
    [1_000_000_000, false],
  ])('with the time %i is corrected: %s', async (seconds, isCorrected) => {
    const { sh, place, edges } = markedBrick(
      `kept a 2; cd ../vol1; cp -a ../vol1-client-5/a .; touch -d @${seconds} .`,
    );
    const chosen = [{ gfid: gfidOf(2), path: 'a', brick: partner, shown: null }];
    const step = {
      kind: 'heal-entries' as const,
      server: 'gluster1' as ServerName,
      ...place,
      paths: ['a'],
      chosen,
    };
    await runStep(step, withRepairs({ ...edges, clock: systemClock }));
    expect(Number(sh('stat -c %Y ../vol1'))).toBeCloseTo(isCorrected ? Date.now() / 1_000 : seconds, -2);
  });
});
