// The columns of servers and their zones, PURE.

import type { ServerSummary, ServerView } from '../api/views/server-view.ts';
import type { ThinPoolView } from '../api/views/thin-pool-view.ts';
import type { ZoneView } from '../api/views/zone-view.ts';
import type { Field, Parts } from './field.ts';
import { shareField, stateField, usageField } from './field.ts';
import { ago, freePercentOf, outOf } from './wording.ts';

const unknown = [undefined, undefined] as const;

/** Of the filesystems with usable slots. */
const spaceFields: readonly Field<Pick<ServerSummary, 'space'>>[] = [
  { ...usageField('USED', ({ space }) => freePercentOf(space)), isOptional: true },
  {
    title: 'FREE',
    kind: 'bytes',
    isOptional: true,
    value: ({ space }) => space?.freeBytes ?? null,
    whole: ({ space }) => space?.sizeBytes ?? null,
  },
  { ...usageField('MOST USED DISK', ({ space }) => space?.leastFreePercent ?? null), isOptional: true },
];

export const serverFields: readonly Field<ServerSummary>[] = [
  { title: 'SERVER', names: 'server', canShrink: true, value: ({ name }) => name },
  {
    title: 'TYPE',
    key: 'role',
    words: ['server', 'client'],
    usual: 'server',
    canDrop: true,
    value: ({ role }) => role,
  },
  { ...stateField(['online', 'offline', 'maintenance']), text: ({ standing }) => standing.word },
  {
    title: 'LAST SEEN',
    kind: 'duration',
    value: ({ silentMs }) => silentMs,
    text: ({ silentMs }) => ago(silentMs),
  },
  {
    title: 'GLUSTER',
    names: 'item',
    canDrop: true,
    value: ({ role, glusterVersion }) => (role === 'client' ? null : (glusterVersion ?? '?')),
  },
  ofServer('PEERS', ({ peers }) => [peers?.connected, peers?.total]),
  ofServer('BRICKS UP', ({ isFresh, bricks }) => (isFresh && bricks ? partsOf(bricks) : unknown)),
  {
    ...ofServer('SLOTS OK', ({ isFresh, slots }) => (isFresh ? [slots?.usable, slots?.total] : unknown)),
    canDrop: true,
  },
  { title: 'ERRORS', isText: true, value: ({ failedSections }) => failedSections.join(', ') || null },
  { title: 'NOTES', isText: true, usual: '-', value: notesOn },
  { title: 'ZONE', isOptional: true, value: ({ zone }) => zone },
  ...spaceFields,
];

/** The findings have a list of their own, but the reason for a maintenance has not. */
function notesOn({ standing: { notes, reason } }: ServerSummary): string | null {
  const explained = notes.map((note) =>
    note === 'maintenance' && reason !== null ? `${note}: ${reason}` : note,
  );
  return explained.join(', ') || null;
}

function partsOf({ up, down, total }: ZoneView['bricks']): Parts {
  return [up, total, total - up - down];
}

/** Returns a column that clients do not have. */
function ofServer(title: string, partOf: (server: ServerSummary) => Parts): Field<ServerSummary> {
  const text = (server: ServerSummary) => (server.role === 'client' ? '-' : outOf(...partOf(server)));
  return { ...shareField(title, partOf), text };
}

export const zoneFields: readonly Field<ZoneView>[] = [
  { title: 'ZONE', value: ({ zone }) => zone ?? 'no zone' },
  ...spaceFields,
  shareField('SERVERS ONLINE', ({ servers }) => [servers.fresh, servers.total]),
  shareField('BRICKS UP', ({ bricks }) => partsOf(bricks)),
];

export const sectionFields: readonly Field<ServerView['sections'][number]>[] = [
  { title: 'DATA', value: (section) => section.name },
  {
    title: 'COLLECTED',
    value: ({ seenAgeMs }) => (seenAgeMs === null ? 'never' : ago(seenAgeMs)),
  },
  { title: 'ERROR', isText: true, value: ({ problem }) => problem?.message ?? null },
];

export const thinPoolFields: readonly Field<ThinPoolView>[] = [
  { title: 'THIN POOL', canShrink: true, value: ({ name }) => name },
  stateField([]),
  { title: 'SIZE', kind: 'bytes', value: (pool) => pool.sizeBytes },
  { title: 'FREE', kind: 'bytes', value: (pool) => pool.freeBytes },
  { title: 'METADATA', kind: 'bytes', canDrop: true, value: (pool) => pool.metadataSizeBytes },
  { title: 'METADATA FREE', kind: 'bytes', value: (pool) => pool.metadataFreeBytes },
  { title: 'GROUP FREE', kind: 'bytes', value: (pool) => pool.groupFreeBytes },
  { ...usageField('USED', freePercentOf), isOptional: true },
];

export const peerFields: readonly Field<NonNullable<ServerView['peerList']>[number]>[] = [
  { title: 'PEER', canShrink: true, value: ({ hostNames }) => hostNames.join(', ') },
  { title: 'CONNECTED', value: ({ isConnected }) => (isConnected ? 'yes' : 'no') },
  { title: 'STATE', isText: true, value: ({ state }) => state },
];
