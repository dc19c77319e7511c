// A mounted volume as an agent reports it; tests change the fields that they need.

import type { AbsolutePath, VolumeName } from '../../../shared/model/names.ts';
import type { GlusterMount } from '../../../shared/model/report/gluster-mount.ts';
import { morning } from '../clusters/cluster-builder.ts';

export function sampleMount(over: Partial<GlusterMount> = {}): GlusterMount {
  return {
    mountPoint: '/mnt/films' as AbsolutePath,
    source: 'gluster1:/films',
    volume: 'films' as VolumeName,
    isOwn: false,
    isReadOnly: false,
    answer: 'answers',
    error: null,
    since: morning - 60_000,
    mended: null,
    ...over,
  };
}
