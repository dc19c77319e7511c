// The columns of shares and their keys, PURE.

import type { ShareKeyView } from '../api/views/s3-view.ts';
import type { ShareView } from '../api/views/share-view.ts';
import type { Field } from './field.ts';
import { stateField } from './field.ts';

export const shareFields: readonly Field<ShareView>[] = [
  { title: 'SHARE', names: 'item', value: ({ name }) => name },
  { title: 'VOLUME', names: 'volume', value: ({ volume }) => volume },
  {
    title: 'USED',
    kind: 'bytes',
    value: ({ usedBytes }) => usedBytes,
    whole: ({ sizeBytes }) => sizeBytes,
  },
  { title: 'SIZE', kind: 'bytes', value: ({ sizeBytes }) => sizeBytes },
  { title: 'FULL', kind: 'time', canDrop: true, value: ({ fullAt }) => fullAt?.likely ?? null },
  { title: 'CLIENTS', canShrink: true, value: ({ allow }) => allow.join(', ') || 'none' },
  stateField(['pending', 'ready', 'failed', 'offline', 'stopped', 'unknown']),
  { title: 'MOUNT COMMAND', isText: true, isWide: true, value: ({ mounts }) => mounts[0]?.command ?? null },
];

export const keyFields: readonly Field<ShareKeyView>[] = [
  { title: 'NAME', names: 'item', value: ({ name }) => name },
  { title: 'ACCESS KEY', names: 'item', value: ({ accessKey }) => accessKey },
  { title: 'CREATED', kind: 'time', value: ({ createdAt }) => createdAt },
  { title: 'CREATED BY', names: 'item', canDrop: true, value: ({ createdBy }) => createdBy },
];
