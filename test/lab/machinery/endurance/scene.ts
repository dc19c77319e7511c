// What faults act on, and what the judge must know about them.
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ScrubView } from '../../../../coordinator/api/views/scrub-view.ts';
import type { Random } from '../../../simulation/random.ts';
import type { Server } from '../servers/server.ts';
import type { Cluster } from './cluster.ts';
import type { Cut } from './files/file-record.ts';
import type { VolumeRecord } from './files/volume-record.ts';
import type { Operator } from './operator.ts';
import { hasCopies } from './site.ts';

const scrubMs = 240_000;
/** The servers share this machine's kernel. It writes a change back when that has expired, and later if it is busy. */
const unsyncedMs = Number(readFileSync('/proc/sys/vm/dirty_expire_centisecs', 'utf8')) * 10 + 60_000;

export type Scene = ReturnType<typeof createScene>;

export function createScene(parts: {
  cluster: Cluster;
  records: ReadonlyMap<string, VolumeRecord>;
  operator: Operator;
  random: Random;
  note: (line: string) => void;
}) {
  const { cluster, records, operator, random, note } = parts;
  /** A power cut whose lost changes exist only on the other servers. */
  let unhealedCut: number | null = null;
  /** Whether all copies are known to be complete. */
  let isWhole = false;
  let wasWhole = false;
  let faultCount = 0;
  /** By volume: what to call when a scrub has passed the writes to its bricks. */
  const unscrubbed = new Map<string, (() => void)[]>();

  /** Notes a fault, and lets it last. */
  async function last(what: string, seconds = random.between(10, 50)): Promise<void> {
    faultCount += 1;
    note(`FAULT: ${what}`);
    await sleep(seconds * 1_000);
  }

  function loseCaches(
    cut: Omit<Cut, 'unsyncedMs'>,
    isMeant: (volume: (typeof cluster.site.volumes)[number]) => boolean = () => true,
  ): void {
    for (const volume of cluster.site.volumes.filter(isMeant))
      records.get(volume.name)?.loseCache({ ...cut, unsyncedMs });
  }

  /** Returns the verdict of a scrub of content, or null if none has ended. */
  async function scrub(volume: string): Promise<ScrubView['verdict'] | null> {
    const { stdout, stderr } = await cluster.mortar(
      ['volume', 'scrub', volume, '--content', '--json'],
      scrubMs,
    );
    const view: ScrubView | null = stdout === '' ? null : JSON.parse(stdout);
    note(
      `operator: mortar volume scrub ${volume} --content: ${view?.sentence ?? stderr.trim().split('\n').at(-1)}`,
    );
    if (view?.verdict !== 'equal' && view?.verdict !== 'differ') return view?.verdict ?? null;
    for (const onPassed of unscrubbed.get(volume) ?? []) onPassed();
    unscrubbed.delete(volume);
    return view.verdict;
  }

  return {
    ...{ cluster, records, note, last, scrub },
    /** Called before bricks are taken away from clients. */
    beginOutage(): void {
      for (const record of records.values()) record.loseConnections();
    },
    faultCount: (): number => faultCount,
    isWhole: (): boolean => isWhole && unscrubbed.size === 0,

    /** Called when health is OK and nothing is left to heal. */
    becomeWhole(): void {
      [isWhole, unhealedCut] = [true, null];
      for (const record of records.values()) record.regainConnections();
      if (unscrubbed.size === 0) operator.suspects.clear();
    },

    /** Called before each fault. It may take away the copies that have survived a power cut. */
    beginFault(): void {
      if (unhealedCut !== null) loseCaches({ at: unhealedCut, survivedUntil: Date.now() });
      [wasWhole, isWhole, unhealedCut] = [isWhole, false, null];
    },

    async withoutPower(victims: readonly Server[]): Promise<void> {
      const hasSurvivors = wasWhole && victims.length === 1;
      const beganAt = Date.now();
      await Promise.all(victims.map((server) => server.powerCut()));
      unhealedCut = hasSurvivors ? Date.now() : null;
      for (const cutAt of [beganAt, Date.now()])
        loseCaches({ at: cutAt }, (volume) => !hasSurvivors || !hasCopies(volume));
      await last(`power cut of ${victims.map(({ name }) => name).join(', ')}`);
      await Promise.all(victims.map((server) => server.boot()));
    },

    /** The operator learns of a write to a brick of `suspect`. */
    async scrubAfterWrite(volume: string, suspect: Server, onPassed: () => void): Promise<void> {
      operator.suspects.set(volume, suspect.name);
      unscrubbed.set(volume, [...(unscrubbed.get(volume) ?? []), onPassed]);
      await scrub(volume);
    },
  };
}
