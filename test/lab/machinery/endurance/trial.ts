// The course of a run on an installed cluster: faults with pauses, then the recovery. It throws `Broken` for the first broken promise.
import { setTimeout as sleep } from 'node:timers/promises';
import type { HealthView } from '../../../../coordinator/api/views/health-view.ts';
import type { Random } from '../../../simulation/random.ts';
import type { Alerts } from './alerts.ts';
import { checkFiles, countFiles, type VolumeProblem } from './check-files.ts';
import { setClock } from './clock.ts';
import { type Fault, type FaultName, faultNames, faults } from './faults.ts';
import type { Operator } from './operator.ts';
import { rebootAll } from './reboot-all.ts';
import type { Scene } from './scene.ts';
import { hasCopies } from './site.ts';
import type { Watch } from './watch-health.ts';

export class Broken extends Error {
  readonly problems: readonly VolumeProblem[];
  constructor(sentence: string, problems: readonly VolumeProblem[] = []) {
    super(sentence);
    this.problems = problems;
  }
}

export interface Trial {
  readonly scene: Scene;
  readonly watch: Watch;
  readonly operator: Operator;
  readonly random: Random;
  readonly note: (line: string) => void;
  readonly signal: AbortSignal;
  readonly tally: { checks: number; isStriking: boolean };
}

const minuteMs = 60_000;
/** After so long without OK, the next fault strikes anyway, and at the end the operator accepts losses. */
const patienceMs = 4 * minuteMs;
const recoveryMs = 8 * minuteMs;
/** The reboots take about five minutes, and a request up to half of that. */
const longRunMs = 15 * minuteMs;

export async function sufferFaults(
  trial: Trial,
  names: readonly FaultName[],
  durationMs: number,
): Promise<void> {
  const { scene, random, note, tally, signal } = trial;
  const endAt = Date.now() + durationMs;
  const [isLong, hasAll] = [durationMs >= longRunMs, names.length === faultNames.length];
  let rebootAt = isLong && hasAll ? Date.now() + random.next() * (durationMs / 2) : Infinity;
  for (let turn = 0; Date.now() < endAt && !signal.aborted; turn += 1) {
    const draw = random.stream(`turn ${turn}`);
    const isPatient = turn === 0 || draw.chance(0.7);
    const seeksPlans = turn > 0 && draw.chance(0.4);
    const pauseMs = isPatient ? patienceMs : draw.between(5, 30) * 1_000;
    await reachOk(
      trial,
      Math.min(pauseMs, endAt - Date.now()),
      (health) => seeksPlans && health.counts.plans.running > 0,
    );
    if (scene.isWhole() && Date.now() >= rebootAt) {
      rebootAt = Infinity;
      scene.beginFault();
      scene.beginOutage();
      await rebootAll(scene.cluster, note);
      continue;
    }
    const possible = names
      .map((name): Fault => faults[name])
      .filter((fault) => !fault.isRequest || isLong || !hasAll)
      .filter((fault) => !fault.isDestructive || scene.isWhole());
    if (possible.length === 0 || Date.now() >= endAt) {
      await sleep(Math.min(minuteMs / 2, Math.max(0, endAt - Date.now())));
      continue;
    }
    const fault = draw.pick(possible.flatMap((each) => Array<Fault>(each.weight).fill(each)));
    scene.beginFault();
    if (fault.isOutage) scene.beginOutage();
    tally.isStriking = true;
    await fault.strike(scene, draw.pick(scene.cluster.servers), draw);
    tally.isStriking = false;
    if (!fault.isRequest) note('its cause is undone');
  }
}

/** The cluster must reach OK, and stay so after a scrub of all content. */
export async function recover(trial: Trial): Promise<void> {
  const { scene, operator, note } = trial;
  async function mustReachOk(): Promise<void> {
    if (await reachOk(trial, patienceMs)) return;
    note('operator: accepts losses from now on');
    operator.acceptLosses();
    if (!(await reachOk(trial, recoveryMs)))
      throw new Broken('the cluster does not reach OK with mortar commands alone');
  }
  await mustReachOk();
  for (const { name } of scene.cluster.site.volumes.filter(hasCopies)) {
    for (let attempt = 1; (await scene.scrub(name)) !== 'equal'; attempt += 1) {
      if (attempt === 3) throw new Broken(`no scrub proves the copies of ${name} equal`);
      await mustReachOk();
    }
  }
  await mustReachOk();
}

/** An all-clear comes ten minutes after the end of its finding, so all clocks are put forward. */
export async function awaitAllClears({ scene, note }: Trial, alerts: Alerts): Promise<void> {
  // The steps of the clocks raise alerts of their own.
  const raised = alerts.open();
  const open = (): string[] => alerts.open().filter((alert) => raised.includes(alert));
  const areCleared = async (seconds: number): Promise<boolean> => {
    for (let second = 0; second < seconds && open().length > 0; second += 1) await sleep(1_000);
    return open().length === 0;
  };
  for (let step = 1; step <= 3 && open().length > 0; step += 1) {
    note(`${open().length} alerts are open; all clocks go forward by 11 minutes`);
    await Promise.all(scene.cluster.servers.map((server) => setClock(server, step * 11 * minuteMs)));
    if (await areCleared(45)) return;
  }
  // A step makes all reports old for a moment. That can bring a finding back, whose ten minutes then begin again.
  if (!(await areCleared(11 * 60))) throw new Broken(`these alerts are never resolved: ${open().join(', ')}`);
}

/** Waits until health is OK and the files were checked, and returns true; false after `limitMs`, or once `endsEarly`. */
async function reachOk(
  trial: Trial,
  limitMs: number,
  endsEarly: (health: HealthView) => boolean = () => false,
): Promise<boolean> {
  const { scene, watch, random, note, tally, signal } = trial;
  for (const endAt = Date.now() + limitMs; Date.now() < endAt && !signal.aborted;) {
    const health = await watch.next();
    if (health !== null && endsEarly(health)) return false;
    if (health?.status !== 'ok') continue;
    const problems = await checkFiles(scene, watch, random, note);
    if (problems === null) continue;
    if (problems.length > 0)
      throw new Broken(`health is OK, but ${countFiles(problems)} files are wrong`, problems);
    tally.checks += 1;
    note('all files are right');
    // Short heals and restarts are only notices.
    if (watch.latest()?.findings.every(({ code }) => !/heal|brick-down|brick-crashed|degraded/.test(code)))
      scene.becomeWhole();
    return true;
  }
  return false;
}
