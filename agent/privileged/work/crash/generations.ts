// Keeps the stamps of this server's bricks. A brick that has started is compared with what its server and its peers remember of it, which
// also finds what the program before its start could not, and is then stopped and fenced. While it serves, its generation rises.

import { dirname, join } from 'node:path';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { type Fence, listFences } from '../../../../shared/model/report/fence.ts';
import { warnOfFailure } from '../../../../shared/runtime/failures.ts';
import { isThere, readTextOrNull, writeFileDurably } from '../../../../shared/runtime/files.ts';
import { readHealIndex } from '../../brick/read-heal-index.ts';
import { readStore } from '../../gluster/read-store.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { JobTools } from '../../jobs/job.ts';
import type { WithRunner } from '../../jobs/runner.ts';
import type { CrashWatch } from './crash-watch.ts';
import { fenceOf, liftFence, liftMarkOf, putFence, stopBrick } from './fence.ts';
import { keyOf } from './follow-crashes.ts';
import { holdHeals } from './hold-heals.ts';
import { type Evidence, judgeStamp } from './judge-return.ts';
import { canBeSpared } from './spare-brick.ts';
import { type OwnStamp, readOwnStamp, setField, stampFileOf, writeStamp } from './stamp.ts';
import { findPlace, type Placed, rememberedBy, visitPeers, type Witness } from './visit-peers.ts';

export interface Generations {
  /** Takes each look at the bricks, and adds `fence`. Its errors are only logged. */
  withFences(bricks: Brick[]): Promise<Brick[]>;
  /** Stamps a brick whose copies are proved. */
  renew(brick: Pick<Brick, 'volume' | 'volumeId' | 'path'>): Promise<void>;
}

/** A start of a brick, with its stamp as it was found. */
interface Return extends Omit<Evidence, 'remembered'> {
  readonly stamp: OwnStamp;
  readonly brick: Brick;
  readonly placed: Placed;
  readonly generation: number;
}

/** A disk that is put back by less than this and stops with its server can go unnoticed. */
const raiseEveryMs = 20_000;
/** Between the attempts to reach a peer. */
const pausesMs = [5_000, 30_000, ...Array.from({ length: 12 }, () => 5 * minuteMs)];
const verdictMs = 5_000;
/** For the heals of a brick that is to be fenced. */
const [healLooks, healLookMs] = [30, 2_000];
const hookPath = 'hooks/1/start/pre/S00mortar';
const hook = `#!/bin/sh
# Written by Mortar: fences the bricks of this server that must not start. See mortar-agent(8).
if [ -e /usr/lib/mortar/privileged.mjs ]; then
  timeout --signal=KILL 45 /usr/lib/mortar/bin/node /usr/lib/mortar/privileged.mjs prove-bricks "$@"
fi
exit 0
`;

export function createGenerations(edges: HostEdges & WithRunner, crashes: CrashWatch): Generations {
  const { clock, filesystem, runCommand, oneAtATime } = edges;
  const warn = warnOfFailure(edges.log, 'cannot prove a brick');
  const visits = edges.runner.add<Return, void>({
    failure: 'cannot ask the peers of a brick',
    keyOf: ({ brick }) => keyOf(brick),
    run: askPeers,
  });
  /** The bricks that served at the last look, and the mounts of the fences whose bricks were judged. */
  let [serving, judged] = [new Set<string>(), new Set<number>()];
  let [raisedAt, hasHook] = [-Infinity, false];

  async function doubt(brick: Brick, evidence: Evidence): Promise<void> {
    const { crash } = crashes.of(brick) ?? {};
    // The reason for a fence may not have fitted into the stamp.
    const isUnexplained = brick.fence === 'unproved' && crash === undefined;
    const found = judgeStamp(evidence) ?? (isUnexplained ? ({ cause: 'outdated', since: 0 } as const) : null);
    // A crash also loses the last generations.
    if (found === null || (crash !== undefined && found.since >= crash.since - evidence.marginMs)) return;
    const at = clock.now();
    await crashes.change(brick, { id: `${found.cause}.${at}`, at, hadPendingHeals: false, ...found });
  }

  async function askPeers(
    { brick, placed, generation, stamp, ...evidence }: Return,
    tools: JobTools<void>,
  ): Promise<void> {
    const answered: Witness[] = [];
    const visit = (partners: Placed['partners']) =>
      visitPeers({ ...placed, partners }, { limitMs: minuteMs, generation }, { ...edges, ...tools });
    for (const pauseMs of [0, ...pausesMs]) {
      const silent = placed.partners.filter((each) => !answered.some((witness) => witness.brick === each));
      if (silent.length === 0) return;
      await tools.pause(pauseMs);
      answered.push(...(await visit(silent)));
      const remembered = rememberedBy(answered, placed).filter((each) => each < generation);
      if (remembered.some((each) => each > stamp.generation)) {
        await doubt(brick, { ...evidence, stamp, remembered });
        await showDoubt(brick);
      }
      if (crashes.of(brick)?.crash === undefined || (await isThere(filesystem, liftMarkOf(brick.path))))
        continue;
      if (!(await canBeSpared(brick, placed, answered, edges))) continue;
      // The brick may have served changes that another one still needs, and an earlier answer may be old.
      const isDelivered = async () => (await readHealIndex(brick.path, edges))?.count === 0;
      for (let left = healLooks; left > 0 && !(await isDelivered()); left--) await tools.pause(healLookMs);
      const isSpare = await canBeSpared(brick, placed, await visit(placed.partners), edges);
      if (isSpare && (await isDelivered())) return takeOut(brick, 'unproved');
    }
  }

  /** Its peers then count on it no more. */
  async function showDoubt(brick: Brick): Promise<void> {
    const { crash } = crashes.of(brick) ?? {};
    if (crash !== undefined) await setField([stampFileOf(brick.path)], 'unproved', crash.since, runCommand);
  }

  async function takeOut({ path, pid }: Brick, fence: Fence): Promise<void> {
    if (pid === null || (await isThere(filesystem, liftMarkOf(path)))) return;
    await stopBrick(path, pid, runCommand);
    await holdHeals(path, filesystem).catch(warn);
    await putFence(path, fence, runCommand);
    edges.log.warn({ path, fence }, 'stopped and fenced a brick');
  }

  async function raise(bricks: readonly Brick[]): Promise<number> {
    const generation = Math.max(
      clock.now(),
      ...bricks.map((each) => (crashes.of(each)?.generation ?? 0) + 1),
    );
    await setField(
      bricks.map(({ path }) => stampFileOf(path)),
      'generation',
      generation,
      runCommand,
    );
    await crashes.amend(bricks, { generation });
    return generation;
  }

  async function check(brick: Brick): Promise<void> {
    const { generation = 0, restartedAt = 0 } = crashes.of(brick) ?? {};
    const [stamp, placed] = await Promise.all([readOwnStamp(brick, runCommand), findPlace(brick, edges)]);
    const evidence = { stamp, place: placed.own.client, marginMs: crashes.marginMs };
    const isMisplaced = stamp !== null && stamp.place !== evidence.place;
    // A disk that has not served in the wrong place loses nothing.
    if (isMisplaced && !brick.isUp) return;
    await doubt(brick, { ...evidence, remembered: [generation] });
    if (!brick.isUp && stamp !== null && brick.fence === undefined) await raise([brick]);
    if (!brick.isUp) return;
    if (isMisplaced) await takeOut(brick, 'misplaced');
    if (stamp === null) await writeStamp(brick.path, { ...brick, ...evidence }, runCommand);
    await showDoubt(brick);
    const raised = await raise([brick]);
    if (stamp !== null && !isMisplaced)
      visits.start({ ...evidence, stamp, brick, placed, generation: raised });
    await crashes.amend([brick], { checkedAt: restartedAt });
  }

  async function tend(bricks: readonly Brick[], isNewFence: (brick: Brick) => boolean): Promise<void> {
    const readable = bricks.filter(
      (each) => each.hasVolumeId && !each.isBlank && !each.isDiskHanging && each.lostDisk === undefined,
    );
    const isChecked = (brick: Brick): boolean =>
      crashes.of(brick)?.checkedAt === crashes.of(brick)?.restartedAt;
    const doubted: Brick[] = [];
    for (const brick of readable) {
      const hasStopped = brick.isUp === false && serving.has(keyOf(brick));
      if (brick.isUp === false) await visits.stop(keyOf(brick));
      if (!(brick.isUp ? !isChecked(brick) : hasStopped || isNewFence(brick))) continue;
      await check(brick).catch(warn);
      if (crashes.of(brick)?.crash !== undefined) doubted.push(brick);
    }
    // Otherwise the coordinator would compare a brick that is about to be fenced, and ask about its differences.
    await Promise.all(doubted.map((brick) => visits.waitFor(keyOf(brick), verdictMs)));
    const up = readable.filter((brick) => brick.isUp && isChecked(brick));
    serving = new Set(up.map(keyOf));
    if (up.length === 0 || clock.elapsed() < raisedAt + raiseEveryMs) return;
    raisedAt = clock.elapsed();
    await raise(up);
  }

  async function installHook(): Promise<void> {
    const path = join(edges.storeDirectory, hookPath);
    hasHook = await isThere(filesystem, dirname(path));
    if (hasHook && (await readTextOrNull(filesystem, path, 4_096)) !== hook)
      await writeFileDurably(filesystem, path, hook, { mode: 0o755 });
  }

  return {
    async withFences(bricks) {
      if (!hasHook) await installHook().catch(warn);
      const all = listFences(await edges.readMounts());
      const usable = bricks.filter(({ lostDisk }) => lostDisk === undefined);
      const own = await Promise.all(
        usable.map(({ path, isDiskHanging }) =>
          isDiskHanging ? all.find(({ brick }) => brick === path) : fenceOf(path, all, filesystem),
        ),
      );
      // The brick has left its volume, or the fence would keep a failed disk from being unmounted.
      const spare = all.filter((each) => !own.includes(each));
      const isComplete = spare.length > 0 && (await readStore(edges, edges.storeDirectory)).unread.size === 0;
      for (const { brick } of isComplete ? spare : []) await liftFence(brick, null, runCommand).catch(warn);
      const fenced = new Map(usable.map((brick, at) => [keyOf(brick), own[at]]));
      const marked = bricks.map((brick) => {
        const { fence } = fenced.get(keyOf(brick)) ?? {};
        return fence === undefined || brick.isUp ? brick : { ...brick, fence };
      });
      const before = judged;
      judged = new Set(all.map(({ mountId }) => mountId));
      const isNewFence = (brick: Brick): boolean =>
        brick.fence !== undefined &&
        (crashes.of(brick)?.crash === undefined || !before.has(fenced.get(keyOf(brick))?.mountId ?? 0));
      await oneAtATime.run('the stamps', 10_000, () => tend(marked, isNewFence)).catch(warn);
      return marked.map((brick) => {
        const { crash } = crashes.of(brick) ?? {};
        return crash === undefined ? brick : { ...brick, crash };
      });
    },

    async renew(brick) {
      await visits.stop(keyOf(brick));
      const { own } = await findPlace(brick, edges);
      await writeStamp(brick.path, { ...brick, place: own.client }, runCommand);
    },
  };
}
