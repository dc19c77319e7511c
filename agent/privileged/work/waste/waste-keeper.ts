// Keeps the last count of each brick's waste for the reports and for a repair. It is only in memory: after a restart, the coordinator asks
// for another count.
import { hash } from 'node:crypto';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { largestFirst } from '../../../../shared/model/report/brick-usage.ts';
import type { GlusterMount } from '../../../../shared/model/report/gluster-mount.ts';
import {
  type BrickWaste,
  maxWasteExampleChars,
  mostWasteExamples,
  type OpenFiles,
} from '../../../../shared/model/report/waste.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { WithRunner } from '../../jobs/runner.ts';
import { listWaste, type WasteWork } from './judge-waste.ts';
import { showsInodes } from './open-inodes.ts';
import { partsOf, type WasteBrick, type WasteList } from './waste-list.ts';

type Checked = NonNullable<BrickWaste['checked']>;

export interface WasteKeeper {
  /** Starts a count, unless one is running. Resolves when that has ended, even with an error, or after a moment. */
  count(work: WasteWork, askedAt: number): Promise<unknown>;
  /** Ends the running count of a brick. The last result stays. */
  stop(place: WasteBrick): void;
  /** What is left of the last count. */
  lastOf(place: WasteBrick): Counted;
  /** Keeps the ID of the list. */
  reduce(place: WasteBrick, left: WasteList): void;
  noteCheck(place: WasteBrick, checked: Checked): void;
  noteOpen(volume: string, checked: NonNullable<OpenFiles['checked']>): void;
  withWaste(bricks: Brick[]): Brick[];
  withOpenFiles(mounts: GlusterMount[]): GlusterMount[];
}

interface Counted extends Pick<BrickWaste, 'count' | 'hasFailed'> {
  readonly list?: WasteList;
}

/** The report after the order has the count of a small brick. Other orders wait meanwhile. */
const countWaitMs = 2_000;
/** A list of open files can be long, and is in every report meanwhile. */
const openKeptMs = 3 * hourMs;

/** Unless `isOn`, the reports do not offer counts. */
export function createWasteKeeper(
  { clock, procDirectory, runner }: Pick<HostEdges, 'clock' | 'procDirectory'> & WithRunner,
  isOn: boolean,
): WasteKeeper {
  const checks = new Map<string, Checked>();
  const opened = new Map<string | null, { at: number; told: OpenFiles }>();
  const counts = runner.add<{ work: WasteWork; askedAt: number }, Counted>({
    failure: 'cannot count the space that no file holds',
    logLevel: 'info',
    keyOf: ({ work }) => keyOf(work.place),
    async run({ work, askedAt }, { signal }) {
      const beganAt = clock.elapsed();
      const list = await listWaste({ ...work, signal });
      const tookMs = Math.round(clock.elapsed() - beganAt);
      const id = hash('sha256', list.entries.map(({ inode, path }) => `${inode} ${path}`).join('\n'));
      return { list, hasFailed: false, count: { askedAt, tookMs, list: id, ...summaryOf(list) } };
    },
    ifFailed: (_problem, _input, last) => ({ ...last, hasFailed: true }),
  });

  function toldOf(key: string): BrickWaste {
    const { list: _, ...counted } = counts.resultOf(key) ?? {};
    const checked = checks.get(key);
    const isCounting = counts.of(key)?.status === 'running';
    return { ...counted, ...(checked && { checked }), ...(isCounting && { isCounting }) };
  }

  return {
    count(work, askedAt) {
      counts.startIfDue({ work, askedAt });
      return counts.waitFor(keyOf(work.place), countWaitMs);
    },
    stop: (place) => void counts.stop(keyOf(place)),
    lastOf: (place) => counts.resultOf(keyOf(place)) ?? {},
    reduce(place, list) {
      const last = counts.resultOf(keyOf(place));
      if (last?.count === undefined) return;
      const { trash: _, ...count } = last.count;
      void counts.setResult(keyOf(place), { ...last, list, count: { ...count, ...summaryOf(list) } });
    },
    noteCheck: (place, checked) => void checks.set(keyOf(place), checked),
    noteOpen: (volume, checked) => void opened.set(volume, { at: clock.elapsed(), told: { checked } }),
    withWaste(bricks) {
      if (!isOn) return bricks;
      const keyAt = ({ volumeId, path }: Brick): string => keyOf({ volumeId, brick: path });
      const present = new Set(bricks.map(keyAt));
      counts.keepOnly(present);
      for (const key of checks.keys()) if (!present.has(key)) checks.delete(key);
      return bricks.map((brick) => ({ ...brick, waste: toldOf(keyAt(brick)) }));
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
  };
}

function keyOf({ volumeId, brick }: Pick<WasteBrick, 'volumeId' | 'brick'>): string {
  return `${volumeId} ${brick}`;
}

function summaryOf(list: WasteList) {
  const examples = largestFirst(list.entries.filter(({ kind, name }) => kind === 'orphans' && name !== null))
    .slice(0, mostWasteExamples)
    .map(({ name }) => (name ?? '').slice(0, maxWasteExampleChars));
  return { parts: partsOf(list), examples, ...(list.trash.inodes > 0 && { trash: list.trash }) };
}
