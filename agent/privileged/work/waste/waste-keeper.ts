// Keeps the last count of each brick's waste for the reports and for a repair. It is only in memory: after a restart, the coordinator asks
// for another count.
import { hash } from 'node:crypto';
import { AssertionError } from '../../../../shared/lib/assert.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { largestFirst } from '../../../../shared/model/report/brick-usage.ts';
import type { GlusterMount } from '../../../../shared/model/report/gluster-mount.ts';
import {
  type BrickWaste,
  maxWasteExampleChars,
  mostWasteExamples,
  type OpenFiles,
  type WasteCount,
} from '../../../../shared/model/report/waste.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { BrickKey } from '../scan/own-bricks.ts';
import { showsInodes } from './open-inodes.ts';
import { partsOf, type WasteList } from './waste-list.ts';

type Search = (signal: AbortSignal) => Promise<WasteList>;

/** A list of open files can be long, and is in every report meanwhile. */
const openKeptMs = 3 * hourMs;

export interface WasteKeeper {
  /** Starts a count, unless one is running. Resolves when that has ended, even with an error. */
  count(brick: BrickKey, askedAt: number, search: Search): Promise<void>;
  /** What is left of the last count; null if there is none. */
  listOf(brick: BrickKey): (WasteList & WasteCount) | null;
  /** Keeps the ID of the list. */
  reduce(brick: BrickKey, left: WasteList): void;
  noteCheck(brick: BrickKey, checked: NonNullable<BrickWaste['checked']>): void;
  noteOpen(volume: string, checked: NonNullable<OpenFiles['checked']>): void;
  /** Ends the running count of a brick, or those of all. The last result stays. */
  stop(brick?: BrickKey): void;
  withWaste(bricks: Brick[]): Brick[];
  withOpenFiles(mounts: GlusterMount[]): GlusterMount[];
}

interface Kept {
  told: Omit<BrickWaste, 'isCounting'>;
  list?: WasteList;
  running?: { readonly ended: Promise<void>; readonly stopping: AbortController } | undefined;
}

/** Unless `isOn`, the reports do not offer counts. */
export function createWasteKeeper(
  { clock, log, procDirectory }: Pick<HostEdges, 'clock' | 'log' | 'procDirectory'>,
  isOn: boolean,
): WasteKeeper {
  const known = new Map<string, Kept>();
  const opened = new Map<string | null, { at: number; told: OpenFiles }>();
  const keyOf = ({ volumeId, path }: BrickKey): string => `${volumeId} ${path}`;

  function keptFor(brick: BrickKey): Kept {
    const kept = known.get(keyOf(brick)) ?? { told: {} };
    known.set(keyOf(brick), kept);
    return kept;
  }

  async function run(
    path: string,
    kept: Kept,
    askedAt: number,
    search: Search,
    signal: AbortSignal,
  ): Promise<void> {
    const beganAt = clock.elapsed();
    try {
      const list = await search(signal);
      if (signal.aborted) return;
      const tookMs = Math.round(clock.elapsed() - beganAt);
      const id = hash('sha256', list.entries.map(({ inode, path }) => `${inode} ${path}`).join('\n'));
      kept.list = list;
      kept.told = {
        ...kept.told,
        hasFailed: false,
        count: { askedAt, tookMs, list: id, ...summaryOf(list) },
      };
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      if (signal.aborted) return;
      kept.told = { ...kept.told, hasFailed: true };
      log.info({ error: describeError(error), path }, 'cannot count the space that no file holds');
    } finally {
      kept.running = undefined;
    }
  }

  return {
    count(brick, askedAt, search) {
      const kept = keptFor(brick);
      const stopping = new AbortController();
      kept.running ??= { stopping, ended: run(brick.path, kept, askedAt, search, stopping.signal) };
      return kept.running.ended;
    },
    listOf(brick) {
      const { list, told } = keptFor(brick);
      return list && told.count ? { ...list, ...told.count } : null;
    },
    reduce(brick, { entries, open, directories, unlisted }) {
      const kept = keptFor(brick);
      const { count } = kept.told;
      kept.list = { entries, open, directories, unlisted };
      if (count) kept.told = { ...kept.told, count: { ...count, ...summaryOf(kept.list) } };
    },
    noteCheck(brick, checked) {
      const kept = keptFor(brick);
      kept.told = { ...kept.told, checked };
    },
    noteOpen(volume, checked) {
      opened.set(volume, { at: clock.elapsed(), told: { checked } });
    },
    withOpenFiles(mounts) {
      for (const [volume, { at }] of opened) if (clock.elapsed() - at > openKeptMs) opened.delete(volume);
      if (mounts.length === 0 || !showsInodes(procDirectory)) return mounts;
      return mounts.map((mount) =>
        mount === mounts.find(({ volume }) => volume === mount.volume)
          ? { ...mount, openFiles: opened.get(mount.volume)?.told ?? {} }
          : mount,
      );
    },
    stop(brick) {
      for (const { running } of brick ? [keptFor(brick)] : known.values()) running?.stopping.abort();
    },
    withWaste(bricks) {
      if (!isOn) return bricks;
      const present = new Set(bricks.map(keyOf));
      for (const key of known.keys()) if (!present.has(key)) known.delete(key);
      return bricks.map((brick) => {
        const { told, running } = keptFor(brick);
        return { ...brick, waste: { ...told, ...(running && { isCounting: true }) } };
      });
    },
  };
}

function summaryOf(list: WasteList) {
  const examples = largestFirst(list.entries.filter(({ kind, name }) => kind === 'orphans' && name !== null))
    .slice(0, mostWasteExamples)
    .map(({ name }) => (name ?? '').slice(0, maxWasteExampleChars));
  return { parts: partsOf(list), examples };
}
