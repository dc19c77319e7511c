// The columns of what a host has, PURE: disks, slots, bricks and mounts.

import { mountAnswers, mountStates } from '../../shared/model/report/mount-words.ts';
import type { BrickView } from '../api/views/brick-view.ts';
import type { DiskView } from '../api/views/disk-view.ts';
import type { MountView } from '../api/views/mount-view.ts';
import type { SlotView } from '../api/views/slot-view.ts';
import type { Field } from './field.ts';
import { freeField, labelOf, stateField, usageField } from './field.ts';
import { freePercentOf } from './wording.ts';

export const diskFields: readonly Field<DiskView>[] = [
  { title: 'SERVER', names: 'server', canShrink: true, value: ({ server }) => server },
  { title: 'DEVICE', names: 'item', value: ({ device }) => device },
  { title: 'SERIAL', names: 'item', canShrink: true, value: ({ serial }) => serial },
  { title: 'SIZE', kind: 'bytes', value: ({ sizeBytes }) => sizeBytes },
  {
    title: 'USE',
    words: ['system', 'bricks', 'slot', 'blank', 'other', 'unknown'],
    value: ({ use }) => use,
  },
  {
    title: 'SMART',
    words: ['passed', 'warning', 'failing', 'asleep', 'unknown'],
    standing: ({ standing }) => standing,
    value: ({ smart }) => smart?.health ?? null,
    text: ({ standing }) => (standing === null ? '-' : labelOf(standing)),
  },
  {
    title: 'SLOTS',
    names: 'item',
    canShrink: true,
    canDrop: true,
    value: ({ slots }) => slots.join(', ') || null,
  },
  {
    title: 'VOLUMES',
    names: 'volume',
    canShrink: true,
    canDrop: true,
    value: ({ volumes }) => volumes.join(', ') || null,
  },
  { title: 'NOTE', isText: true, value: noteOn },
];

export function noteOn({ isFresh, use, isPending, sentence, smart }: DiskView): string | null {
  const notes = [
    !isFresh && 'the server is offline',
    isPending && 'declared, waits to be formatted',
    (use === 'other' || use === 'unknown') && sentence,
    smart?.detail,
  ];
  return notes.filter(Boolean).join('; ') || null;
}

export const slotFields: readonly Field<SlotView>[] = [
  { title: 'SERVER', names: 'server', canShrink: true, value: ({ server }) => server },
  { title: 'SLOT', names: 'item', canShrink: true, value: ({ path }) => path },
  { title: 'SIZE', kind: 'bytes', value: ({ sizeBytes }) => sizeBytes },
  freeField,
  {
    title: 'BRICKS',
    names: 'volume',
    canShrink: true,
    value: ({ bricks }) => [...new Set(bricks.map((brick) => brick.volume))].join(', ') || null,
  },
  { title: 'TAGS', names: 'item', canShrink: true, value: ({ tags }) => tags.join(', ') || null },
  {
    title: 'STATE',
    words: ['ok', 'stale', 'full'],
    isText: true,
    standing: ({ standing }) => standing,
    value: ({ standing }) => standing.reason ?? standing.word,
  },
  {
    title: 'DEVICE',
    names: 'item',
    canDrop: true,
    value: ({ device, disk }) => device ?? disk?.device ?? null,
  },
  {
    title: 'SERIAL',
    names: 'item',
    canDrop: true,
    value: ({ serials }) => serials.join(', ') || null,
  },
  { ...usageField('USED', freePercentOf), isOptional: true },
  { title: 'RESERVED', kind: 'bytes', isOptional: true, value: ({ reservedBytes }) => reservedBytes },
];

export const brickNameOf = ({ host, path }: BrickView): string => `${host}:${path}`;

export const brickFields: readonly Field<BrickView>[] = [
  { title: 'VOLUME', names: 'volume', value: ({ volume }) => volume },
  {
    title: 'SUBVOLUME',
    kind: 'count',
    value: ({ subvolume }) => subvolume + 1,
  },
  {
    title: 'BRICK',
    names: 'item',
    canShrink: true,
    value: brickNameOf,
    text: (brick) => `${brickNameOf(brick)}${brick.isArbiter ? ' (arbiter)' : ''}`,
  },
  {
    ...stateField(['up', 'down', 'stopped', 'unknown', 'stale', 'unreachable', 'tampered']),
    value: ({ standing }) => labelOf(standing),
  },
  {
    title: 'PORT',
    kind: 'count',
    canDrop: true,
    value: ({ port }) => port,
    text: ({ port }) => String(port ?? '-'),
  },
  { title: 'SIZE', kind: 'bytes', canDrop: true, value: ({ sizeBytes }) => sizeBytes },
  freeField,
  { title: 'PENDING HEALS', key: 'heals', kind: 'count', value: ({ pendingHeals }) => pendingHeals },
  // Heals that are at least a minute old. Newer ones may be files that are just being written.
  {
    title: 'PENDING > 1 MIN',
    key: 'heals-1-min',
    kind: 'count',
    canDrop: true,
    value: ({ pendingHeals, lingeringHeals }) => (pendingHeals === 0 ? 0 : lingeringHeals),
  },
];

const mountWords = [...new Set([...mountAnswers, ...mountStates, 'unmounted', 'stale'])];

export const mountFields: readonly Field<MountView>[] = [
  { title: 'HOST', names: 'server', canShrink: true, value: ({ machine }) => machine },
  { title: 'MOUNT POINT', names: 'item', canShrink: true, value: ({ at }) => at },
  { title: 'VOLUME', names: 'volume', value: ({ volume }) => volume ?? '?' },
  { ...stateField(mountWords), value: ({ standing }) => labelOf(standing) },
  { title: 'MANAGED', words: ['yes', 'no'], value: ({ state }) => (state === null ? 'no' : 'yes') },
  { title: 'REASON', isText: true, value: ({ reason }) => reason },
];
