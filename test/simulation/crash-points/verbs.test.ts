// Tests every verb with its process killed around each of its actions. Power failures are tested in proof/power-cuts.test.ts.
import { describe, test } from 'vitest';
import { killEverywhere } from './kill-everywhere.ts';
import { verbExamples } from './verb-examples.ts';

describe.each(Object.values(verbExamples).flat())('to $name', ({ prepare }) => {
  test('comes to the same end, wherever the process is killed', () => killEverywhere(prepare, 'nothing'));
});
