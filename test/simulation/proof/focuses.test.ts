// Runs the situations that are rare in random worlds. The drills run in seeds.test.ts.
import { test } from 'vitest';
import { drills } from '../drills.ts';
import { focusNames } from '../focuses.ts';
import { seedsFrom } from '../seed-lists.ts';
import { expectLawsKept } from './expect-laws-kept.ts';

test('10 seeds of each focus keep all laws', async () => {
  await expectLawsKept(focusNames.flatMap((focus) => (focus in drills ? [] : seedsFrom(1, 10, focus))));
});
