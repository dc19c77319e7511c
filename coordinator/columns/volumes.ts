// The columns of volumes and their parts, PURE.

import { formatDuration } from '../../shared/lib/duration.ts';
import { formatAmount } from '../../shared/lib/format-amount.ts';
import { usedPercent } from '../../shared/lib/percent.ts';
import { describeTrend } from '../../shared/model/report/heal-reasons.ts';
import { describeAspects } from '../../shared/model/volume/scrub-words.ts';
import {
  decisionKinds,
  decisionWords,
  policyModes,
  volumeKinds,
} from '../../shared/model/volume/volume-words.ts';
import type { DirectoryQuotaView } from '../api/views/directory-quota-view.ts';
import type { HealView } from '../api/views/heal-view.ts';
import type { ScrubView } from '../api/views/scrub-view.ts';
import type { SubvolumeView, VolumeSummary, VolumeView } from '../api/views/volume-view.ts';
import type { Field } from './field.ts';
import { shareField, stateField, usageField } from './field.ts';
import { freePercentOf } from './wording.ts';

export const volumeFields: readonly Field<VolumeSummary>[] = [
  { title: 'VOLUME', names: 'volume', value: ({ name }) => name },
  {
    title: 'KIND',
    canDrop: true,
    // As `kindOf` writes them.
    words: [...volumeKinds, 'created', 'stopped'],
    value: kindOf,
    // The state has the status.
    text: ({ kind }) => kind,
  },
  usageField('USED', ({ space }) => freePercentOf(space)),
  {
    ...usageField<VolumeSummary>('MOST USED SUBVOLUME', ({ fullest }) => fullest?.freePercent ?? null),
    key: 'fullest-subvolume',
    canDrop: true,
    text: describeFullest,
  },
  {
    title: 'FREE',
    kind: 'bytes',
    value: ({ space }) => space?.freeBytes ?? null,
    whole: ({ space }) => space?.sizeBytes ?? null,
  },
  { title: 'SIZE', kind: 'bytes', canDrop: true, value: ({ space }) => space?.sizeBytes ?? null },
  shareField('BRICKS UP', ({ bricksUp, shape }) => [bricksUp.up, shape.bricks, bricksUp.unknown]),
  { title: 'POLICY', words: policyModes, value: ({ mode }) => mode },
  {
    title: 'DECISION',
    words: decisionKinds,
    shown: decisionWords,
    value: ({ decision }) => decision?.kind ?? null,
    standing: ({ growthStanding }) => growthStanding,
    text: ({ growthStanding }) => growthStanding?.word ?? '-',
  },
  {
    title: 'PROVED EQUAL',
    kind: 'time',
    canDrop: true,
    value: ({ scrub }) => scrub?.proved.metadataAt ?? null,
    text: describeProved,
  },
  { title: 'REASON', isText: true, isWide: true, value: reasonOf },
  {
    ...stateField(['online', 'degraded', 'offline', 'unknown', 'stopped', 'created']),
    usual: 'online',
    canDrop: true,
  },
  { title: 'FULL', kind: 'time', isOptional: true, value: ({ fullAt }) => fullAt?.likely ?? null },
];

/** Returns `3d 4h ago (metadata)`. */
function describeProved({ scrub }: VolumeSummary): string {
  if (scrub == null) return '-';
  if (scrub.differing > 0) return 'copies differ';
  const { metadataAt, contentAt } = scrub.proved;
  if (metadataAt === null) return 'never';
  const age = formatDuration(Math.max(1000, Date.now() - metadataAt));
  return `${age} ago (${contentAt === metadataAt ? 'content' : 'metadata'})`;
}

const hasRoom = 'files have room';

function describeFullest({ fullest, filledSubvolumes = [] }: VolumeSummary): string {
  if (fullest?.freePercent == null) return '?%';
  return `${usedPercent(fullest.freePercent)}%${filledSubvolumes.includes(fullest.index) ? `, ${hasRoom}` : ''}`;
}

/** A volume that needs no action has no reason in a list. */
function reasonOf({ decision }: VolumeSummary): string | null {
  return decision === null || decision.kind === 'nothing-to-do' ? null : decision.sentence;
}

function kindOf({ kind, status }: VolumeSummary): string {
  return status === 'started' ? kind : `${kind}, ${status}`;
}

export function subvolumeFields({ filledSubvolumes = [] }: VolumeView): Field<SubvolumeView>[] {
  const note: Field<{ index: number }> = {
    title: 'NOTE',
    value: ({ index }) => (filledSubvolumes.includes(index) ? `filled, but its ${hasRoom}` : null),
  };
  return [
    { title: 'SUBVOLUME', kind: 'count', value: ({ index }) => index + 1 },
    usageField('USED', ({ freePercent }) => freePercent),
    { title: 'FREE', kind: 'bytes', value: ({ freeBytes }) => freeBytes },
    { title: 'SIZE', kind: 'bytes', value: ({ sizeBytes }) => sizeBytes },
    ...(filledSubvolumes.length === 0 ? [] : [note]),
  ];
}

export const quotaFields: readonly Field<DirectoryQuotaView>[] = [
  { title: 'DIRECTORY', value: ({ path }) => path },
  {
    title: 'USED',
    kind: 'count',
    value: ({ used }) => used,
    text: ({ used, unit }) => (used === null ? '-' : formatAmount(used, unit)),
  },
  {
    title: 'QUOTA',
    kind: 'count',
    value: ({ limit }) => limit,
    text: ({ limit, unit }) => formatAmount(limit, unit),
  },
  { title: 'FULL', kind: 'time', value: ({ fullAt }) => fullAt?.likely ?? null },
];

export const backlogFields: readonly Field<HealView['bricks'][number]>[] = [
  { title: 'BRICK', canShrink: true, value: ({ brick }) => brick },
  { title: 'PENDING', kind: 'count', value: ({ pending }) => pending },
  { title: 'TREND', value: ({ changePerMinute }) => describeTrend(changePerMinute) },
];

export const healFields: readonly Field<HealView['entries'][number]>[] = [
  { title: 'PATH', canShrink: true, value: ({ path }) => path },
  {
    title: 'WAITING',
    kind: 'time',
    value: ({ since }) => since,
    text: ({ since }) => formatDuration(Math.max(0, Date.now() - since)),
  },
  { title: 'REASON', isText: true, value: ({ sentence }) => sentence },
];

export const differenceFields: readonly Field<ScrubView['differences'][number]>[] = [
  {
    title: 'PATH',
    canShrink: true,
    value: ({ path, shardOf }) => (shardOf ? `${path} (of ${shardOf})` : path),
  },
  { title: 'DIFFERENCE', value: ({ aspects }) => describeAspects(aspects) },
  { title: 'OUTLIERS', isText: true, value: ({ outliers }) => outliers.join(', ') || 'unknown' },
];
