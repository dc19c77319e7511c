// Tests the message of a lab that cannot run here, and the handling of its tests. Needs no root.
import { describe, expect, test } from 'vitest';
import { fateOfLabTests } from '../machinery/describe-lab.ts';
import { missingForLab } from '../machinery/host/requirements.ts';

describe('what is missing for a lab', () => {
  test.each([
    ['not Linux', { platform: 'darwin', uid: 0 }, 'the lab needs Linux, and this is darwin'],
    ['not root', { platform: 'linux', uid: 65534 }, 'the lab needs root, and this runs as user 65534'],
  ])('is one sentence when this is %s', (_, asker, sentence) => {
    expect(missingForLab(asker)).toBe(sentence);
  });
});

describe('a test that needs a lab', () => {
  test.each([
    ['runs where a lab can run', null, {}, 'run'],
    ['runs where it is required, too', null, { MORTAR_REQUIRE_LAB: '1' }, 'run'],
    ['is skipped where it cannot', 'no root', {}, 'skip'],
    ['is skipped where it cannot, in CI too', 'no root', { CI: 'true' }, 'skip'],
    ['fails where it cannot and is required', 'no root', { MORTAR_REQUIRE_LAB: '1' }, 'fail'],
  ] as const)('%s', (_, missing, environment, fate) => {
    expect(fateOfLabTests(missing, environment)).toBe(fate);
  });
});
