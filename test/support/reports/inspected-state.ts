// A volume with one brick on each server, whose pending heals were inspected.
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { rootGfid } from '../../../shared/model/entry-names.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import type { Copy, HealEntry } from '../../../shared/model/report/heal-entries.ts';
import { alikeServers, buildState, morning, onServer, type VolumeSpec } from '../clusters/cluster-builder.ts';
import { bricks } from './section-changes.ts';

export const gfidOf = (number: number): string =>
  `00000000-0000-0000-0000-${String(number).padStart(12, '0')}`;
export const brickOn = (server: number): string => `gluster${server}:/bricks/b1/vol1`;

/** The servers that a copy blames, and in `parent` those that its directory blames. */
type Blames = { readonly [K in 'data' | 'metadata' | 'parent']?: number[] };

/** A brick's answer about /a with the gfid 2. It has `found` at that path. */
export function entry(
  blames: Blames = {},
  found: Partial<Copy> | null = {},
  rest: Partial<HealEntry> = {},
): HealEntry {
  const { data = [], metadata = [], parent = [] } = blames;
  const { gfid = gfidOf(2) } = rest;
  const since = morning - 60_000;
  const copy: Copy | null = found && {
    ...{ gfid, type: 'file', sizeBytes: 10, modifiedAt: since, uid: 33, gid: 34, mode: 0o644 },
    ...{ attributesHash: '', isNameless: false, nameCount: 1 },
    blames: { data: data.map(brickOn), metadata: metadata.map(brickOn), names: [] },
    ...found,
  };
  const isMarked = data.length + metadata.length > 0;
  return {
    ...{ gfid, path: 'a', isSampled: isMarked, markedSince: isMarked ? since : null },
    copy: copy?.gfid === gfid ? copy : null,
    atPath: copy?.isNameless ? null : copy,
    parent: { gfid: rootGfid, blames: parent.map(brickOn) },
    isBelowHeal: parent.length > 0,
    sameSince: { copy: since, path: since },
    ...rest,
  };
}

/** `answers` has the entries of each brick, and `last` changes the last brick. */
export function inspectedState(
  answers: readonly (HealEntry | HealEntry[])[],
  shape: Partial<VolumeSpec> = {},
  last: Partial<Brick> = {},
): State {
  const vol1: VolumeSpec = {
    kind: 'replicate',
    members: answers.length,
    bricks: answers.map((_, at) => `gluster${at + 1}:b1/vol1`),
    ...shape,
  };
  return buildState(
    { servers: alikeServers(answers.length, { b1: { freePercent: 50 } }), volumes: { vol1 } },
    {
      change(report) {
        const number = Number(report.server.at(-1));
        const entries = [answers[number - 1] ?? []].flat();
        const pendingHeals = entries.filter(({ markedSince }) => markedSince !== null).length;
        const heals = { startedAt: morning, earlier: { at: morning - 120_000, count: 7 }, entries };
        const change = bricks({ pendingHeals, heals, ...(number === answers.length && last) });
        return onServer(report.server, change)(report);
      },
    },
  );
}

/** The first copy is larger, and the second newer. */
export const disputed: readonly [HealEntry, HealEntry] = [
  entry({ data: [2] }, { sizeBytes: 20 }),
  entry({ data: [1] }, { modifiedAt: morning }),
];
export const nameless: readonly HealEntry[] = [
  entry({ data: [2] }, { isNameless: true }, { path: null }),
  entry({}, null, { path: null }),
];
