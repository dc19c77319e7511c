// The examples of the steps that verify a move.
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { changelogOption, ownChangelogValue } from '../../../shared/model/volume/changelog.ts';
import { self, volumeIn } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

export const censusExamples: {
  readonly [K in 'record-files' | 'verify-files' | 'take-census']: readonly VerbExample<K>[];
} = {
  'record-files': [
    {
      name: 'turn the changelog on',
      prepare: ({ pool }) => ({ kind: 'record-files', server: self, ...volumeIn(pool) }),
    },
  ],
  'verify-files': [
    {
      name: 'turn the changelog off',
      async prepare({ pool, gluster }) {
        await gluster(`volume set vol1 ${changelogOption} ${ownChangelogValue}`);
        return { kind: 'verify-files', server: self, ...volumeIn(pool) };
      },
    },
  ],
  'take-census': [
    {
      name: 'open the census of a brick',
      async prepare({ pool, gluster }) {
        const path = '/bricks/b3/vol2' as AbsolutePath;
        await gluster(`volume create vol2 ${self}:${path}`);
        return {
          kind: 'take-census',
          server: self,
          ...volumeIn(pool, 'vol2'),
          census: 'plan',
          path,
          task: 'open',
        };
      },
    },
  ],
};
