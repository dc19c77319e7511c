// Tests every verb with a power failure around each of its actions, which loses unsynced file names, file contents, or some of both.
import { describe, test } from 'vitest';
import { losses } from '../crash-points/crash-world.ts';
import { killEverywhere } from '../crash-points/kill-everywhere.ts';
import { verbExamples } from '../crash-points/verb-examples.ts';

const cuts = losses.filter((loss) => loss !== 'nothing');

describe.each(Object.values(verbExamples).flat())('to $name', ({ prepare }) => {
  test.each(cuts)('comes to the same end, wherever the power is cut and takes %s along', (loss) =>
    killEverywhere(prepare, loss),
  );
});
