// The example of the step that steers new files.
import { self, volumeIn } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

export const steerExample: VerbExample<'steer-files'> = {
  name: 'steer new files past a subvolume',
  async prepare({ pool, gluster }) {
    await gluster(`volume create vol2 ${self}:/bricks/b2/vol2 ${self}:/bricks/b3/vol2`);
    await gluster('volume set vol2 cluster.lookup-optimize off');
    await gluster('volume start vol2');
    return { kind: 'steer-files', server: self, ...volumeIn(pool, 'vol2'), brickCount: 2, spared: [0] };
  },
};
