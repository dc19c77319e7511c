// One run: installs the site of a seed, lets it suffer, and returns the result.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createRandom } from '../../../simulation/random.ts';
import { installPrograms } from '../../../support/programs/install-programs.ts';
import type { Lab } from '../lab.ts';
import { type Alerts, receiveAlerts } from './alerts.ts';
import { countFiles } from './check-files.ts';
import { startClients } from './clients.ts';
import { type Cluster, listPlans } from './cluster.ts';
import { describeFiles, describeMortar } from './evidence.ts';
import { type FaultName, faultNames } from './faults.ts';
import { excuseHang } from './files/excuse-hang.ts';
import { createSiteLab, installSite } from './install-site.ts';
import { startOperator } from './operator.ts';
import { buildPackages, type PlantedBug } from './planted-bugs.ts';
import { createScene } from './scene.ts';
import { describeSite, drawSite } from './site.ts';
import { keepTrying } from './stranger.ts';
import { awaitAllClears, Broken, recover, sufferFaults, type Trial } from './trial.ts';
import { watchHealth } from './watch-health.ts';
import { watchSpace } from './watch-space.ts';

export interface Request {
  readonly seed: number;
  /** How long faults strike. */
  readonly minutes: number;
  /** Default: those of the bug, or all. */
  readonly faults?: readonly FaultName[] | undefined;
  readonly bug?: PlantedBug | undefined;
  /** Receives the timeline, and the evidence of a failure. */
  readonly say: (line: string) => void;
  /** The lab of a failed run stays until this resolves. */
  readonly onFailure?: ((lab: Lab) => Promise<void>) | undefined;
}

export interface Result {
  /** The broken promise; null if there is none. */
  readonly failure: string | null;
  /** From the first change of a client until the end or the failure. */
  readonly minutes: number;
  readonly faults: number;
  readonly plans: number;
  readonly files: number;
  readonly changes: number;
  readonly failedChanges: number;
  /** How often all files were read and right. */
  readonly checks: number;
  readonly alerts: number;
  readonly wrongFiles: number;
  /** How often the stranger has failed to mount. */
  readonly refusedMounts: number;
  /** Each names one hazard, and the names that it covers. */
  readonly excuses: readonly string[];
}

/** Throws if the site cannot be installed, or a fault cannot be caused. */
export async function endure(request: Request): Promise<Result> {
  const { seed, say } = request;
  const site = drawSite(seed);
  say(`seed ${seed}: ${describeSite(site)}`);
  await installPrograms(['packages'], say);
  await using stack = new AsyncDisposableStack();
  const scratch = stack.adopt(mkdtempSync(join(tmpdir(), 'mortar-endure-')), (path) =>
    rmSync(path, { recursive: true }),
  );
  const lab = await createSiteLab(
    `endure-${seed}-${process.pid}`,
    site,
    await buildPackages(scratch, request.bug ?? null),
    say,
  );
  await lab.start();
  stack.defer(lab.stop);
  try {
    const alerts = stack.adopt(await receiveAlerts(lab.hostAddress), ({ close }) => close());
    const result = await judge(await installSite(lab, site, alerts.url), alerts, request);
    if (result.failure !== null) await request.onFailure?.(lab);
    return result;
  } catch (error) {
    say(`${error}`);
    await request.onFailure?.(lab);
    throw error;
  }
}

async function judge(cluster: Cluster, alerts: Alerts, request: Request): Promise<Result> {
  const { seed, minutes, say } = request;
  const random = createRandom(`endure ${seed}`);
  const beganAt = Date.now();
  const timeOf = (at: number): string => new Date(at - beganAt).toISOString().slice(11, 19);
  const ending = new AbortController();
  const { signal } = ending;
  const note = (line: string): void => void (signal.aborted || say(`${timeOf(Date.now())} ${line}`));
  note(`is ${new Date(beganAt).toISOString()}`);

  const tally: Trial['tally'] = { checks: 0, isStriking: false };
  const excuses: string[] = [];
  let refusedMounts = 0;
  const watch = watchHealth(cluster, note, signal);
  const couldHaveGrown = watchSpace(cluster, watch, () => tally.isStriking, signal);
  const breach = Promise.withResolvers<never>();
  const clients = await startClients(cluster, random.stream('clients'), {
    onFull(volume) {
      if (couldHaveGrown(volume))
        breach.reject(new Broken(`a create on ${volume} fails for lack of space, although slots are free`));
    },
    onRemount(volume, change) {
      const excuse = excuseHang(volume, change, watch.okSince() !== null);
      if (excuse === null)
        return breach.reject(new Broken(`the removal of ${volume}/${change.path} hangs while health is OK`));
      excuses.push(excuse);
      note(`excused by ${excuse}; its client is remounted`);
    },
  });
  void keepTrying(cluster, random.stream('stranger'), signal, () => {
    refusedMounts += 1;
  }).then((sentence) => sentence && breach.reject(new Broken(sentence)));
  const operator = startOperator(cluster, clients.records, watch, note, signal);
  const scene = createScene({
    cluster,
    records: clients.records,
    operator,
    random: random.stream('scene'),
    note,
  });
  const trial: Trial = { scene, watch, operator, random: random.stream('trial'), note, signal, tally };

  async function run(): Promise<void> {
    await sufferFaults(trial, request.faults ?? request.bug?.faults ?? faultNames, minutes * 60_000);
    note('the faults end, and the clients stop');
    if (!(await clients.stop())) note('a change of a client still hangs');
    await recover(trial);
    await awaitAllClears(trial, alerts);
  }
  const broken = await Promise.race([run(), breach.promise, operator.ended]).then(
    () => null,
    (error: unknown) => error,
  );
  ending.abort();
  void clients.stop();
  const ranMs = Date.now() - beganAt;
  if (broken !== null && !(broken instanceof Broken)) throw broken;
  if (broken !== null) {
    const evidence = [
      ...(await describeFiles(cluster, broken.problems, timeOf)),
      ...(await describeMortar(cluster)),
    ];
    for (const line of [`${timeOf(beganAt + ranMs)} BROKEN: ${broken.message}`, ...evidence]) say(line);
  }
  return {
    failure: broken?.message ?? null,
    minutes: Math.round(ranMs / 60_000),
    faults: scene.faultCount(),
    plans: (await listPlans(cluster)).filter(({ startedAt }) => startedAt !== null).length,
    files: [...clients.records.values()].reduce((sum, record) => sum + record.count(), 0),
    changes: clients.counts.acknowledged,
    failedChanges: clients.counts.failed,
    checks: tally.checks,
    alerts: alerts.count(),
    wrongFiles: countFiles(broken?.problems ?? []),
    refusedMounts,
    excuses,
  };
}
