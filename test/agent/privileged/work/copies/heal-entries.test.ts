// What the last step of a repair accepts as proof. A directory stands for the mount; lab/remedies/whole-files.test.ts has real ones.
import { expect, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { ServerName } from '../../../../../shared/model/names.ts';
import { gfidOf } from '../../../../support/reports/inspected-state.ts';
import { describeWithAttributes } from '../../brick/entries/scratch-brick.ts';
import { markedBrick, partner } from '../heals/marked-brick.ts';
import { withRepairs } from './scratch-set.ts';

const acl = '0x0200000001000600ffffffff020004000900000004000400ffffffff10000400ffffffff20000400ffffffff';
/** No sample has this byte. */
const between = 'printf x | dd of=a bs=1 seek=1500000 conv=notrunc status=none';

describeWithAttributes('a repaired file', () => {
  test.each([
    ['', 'done', 'shows 1 entry as chosen'],
    ['rm a', 'busy', 'lists it 0 times'],
    ['echo lost >a', 'busy', 'other content'],
    ['echo more >>a', 'busy', '10 B instead of 5 B'],
    ['chmod 600 a', 'busy', 'another type, owner or mode'],
    ['setfattr -n user.colour -v red a', 'busy', 'other ACLs or attributes'],
    [`setfattr -n system.posix_acl_access -v ${acl} a; chmod 644 a`, 'busy', 'other ACLs or attributes'],
    ['truncate -s 70M a ../vol1-client-5/a', 'done', 'their whole content was read'],
    [`truncate -s 70M a ../vol1-client-5/a; ${between}`, 'busy', 'other content'],
    ['setfattr -n trusted.gfid -v $(printf 0x%032d 3) a', 'busy', 'another file'],
    ['rm ../vol1-client-5/a', 'busy', 'no longer has the chosen copy'],
    ['echo the loser | tee a ../vol1-client-5/a; touch -d @1 a', 'busy', 'the chosen copy had 5 B'],
    ['echo written since | tee a ../vol1-client-5/a', 'done', 'as chosen'],
  ])('after "%s" is %s', async (change, kind, message) => {
    const { place, edges } = markedBrick(`kept a 2; cd ../vol1; cp -a ../vol1-client-5/a .; ${change}`);
    const chosen = [
      { gfid: gfidOf(2), path: 'a', brick: partner, shown: { sizeBytes: 5, modifiedAt: 1_000 } },
    ];
    const step = {
      kind: 'heal-entries' as const,
      server: 'gluster1' as ServerName,
      ...place,
      paths: ['a'],
      chosen,
    };
    expect(await runStep(step, withRepairs(edges))).toEqual({
      kind,
      message: expect.stringContaining(message),
    });
  });
});
