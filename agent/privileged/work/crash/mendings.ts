// Repairs each fenced brick in the background, starts it, and reports that. After a restart, the next order begins again.

import { MortarError } from '../../../../shared/lib/errors.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { listFences } from '../../../../shared/model/report/fence.ts';
import type { GlusterCli } from '../../gluster/gluster-cli.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { JobTools } from '../../jobs/job.ts';
import type { WithRunner } from '../../jobs/runner.ts';
import type { CrashWatch } from './crash-watch.ts';
import { describeRepair, fenceOf, liftFence, putFence } from './fence.ts';
import { keyOf } from './follow-crashes.ts';

type MendStep = StepOf<'mend-brick'>;

export interface Mendings {
  /** Starts the repair, unless it runs. For a brick that has no fence any more, it only starts an index heal. */
  start(step: MendStep): Promise<void>;
  /** Starts an index heal. Its errors are ignored. */
  requestHeal(brick: Pick<Brick, 'volume'>): Promise<unknown>;
  /** Takes each look at the bricks, and adds `mending`. */
  withMendings(bricks: Brick[]): Brick[];
}

/** Between index heals. A file is only healed after its directory. */
const healPausesMs = [5_000, 10_000, 20_000];
/** Just below the longest timer of Node. */
const timeoutMs = 24 * dayMs;

export function createMendings(
  edges: HostEdges & WithRunner & { readonly gluster: Pick<GlusterCli, 'change'> },
  crashes: CrashWatch,
): Mendings {
  const { filesystem, storeDirectory, runCommand } = edges;
  const jobs = edges.runner.add<MendStep, void>({ failure: 'cannot repair a fenced brick', keyOf, run });
  const isFenced = async (path: string): Promise<boolean> =>
    (await fenceOf(path, listFences(await edges.readMounts()), filesystem))?.fence === 'unproved';
  /** GlusterFS reports a failure while any brick of the volume is down, and heals the others. */
  const requestHeal = ({ volume }: Pick<Brick, 'volume'>) => edges.gluster.change(['volume', 'heal', volume]);

  async function run(step: MendStep, { runTask, pause }: JobTools<void>): Promise<void> {
    const { volume, volumeId, path, since } = step;
    if (since !== null) {
      const isCopy = crashes.of(step)?.crash?.cause !== undefined;
      const input = { volume, volumeId, brick: path, since, isCopy, storeDirectory };
      const limits = { timeoutMs, unit: [`Description=${describeRepair(path)}`] };
      edges.log.info({ path, ...(await runTask('mend-brick', input, limits)) }, 'repaired a fenced brick');
    }
    const { crash } = crashes.of(step) ?? {};
    if (crash?.id !== step.crash) throw new MortarError('conflict', `${path} has crashed again`);
    if (!(await isFenced(path))) return;
    if (since !== null) await crashes.change(step, { ...crash, isMended: true });
    await liftFence(path, volume, runCommand).catch(async (error: unknown) => {
      if (!(await isFenced(path))) await putFence(path, 'unproved', runCommand);
      throw error;
    });
    for (const pauseMs of healPausesMs) {
      await pause(pauseMs);
      if (crashes.of(step)?.crash !== undefined) await requestHeal(step);
    }
  }

  return {
    async start(step) {
      const last = jobs.of(keyOf(step));
      if (!(await isFenced(step.path))) await requestHeal(step);
      else if (last?.status !== 'running' || last.input.crash !== step.crash) jobs.start(step);
    },

    requestHeal: (brick) => requestHeal(brick).catch(() => null),

    withMendings: (bricks) =>
      bricks.map((brick) => {
        const job = jobs.of(keyOf(brick));
        if (job === undefined || job.input.crash !== brick.crash?.id) return brick;
        // Also if it is up, because a beat of another moment may say that it is down.
        if (job.status === 'running') return { ...brick, mending: { problem: null } };
        return job.problem === null || brick.isUp ? brick : { ...brick, mending: { problem: job.problem } };
      }),
  };
}
