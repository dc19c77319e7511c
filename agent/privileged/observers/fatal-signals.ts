// Tells a crashed brick or self-heal daemon from one that was stopped. A crash leaves the pid file, and the signal in the log. glusterd
// deletes the pid file of a brick after a SIGTERM, `reset-brick` and `volume stop`. A SIGKILL logs nothing and may come from an operator, so
// it is no crash. After the OOM killer, systemd restarts glusterd with all its processes (OOMPolicy=stop, Restart=on-abnormal).
import { join } from 'node:path';
import type { Brick } from '../../../shared/model/report/brick.ts';
import type { BrickPlace } from '../gluster/gluster-processes.ts';
import {
  brickPidFile,
  healDaemonPidFile,
  type ProcessEdges,
  readOrEmpty,
} from '../gluster/gluster-processes.ts';
import { readLogTail } from '../host/read-log-tail.ts';

/** A daemon that was started again for one volume logs its graph after the crash that the other volumes still have. */
export const tailBytes = 256 * 1024;

export const defaultLogDirectory = '/var/log/glusterfs';

const crashRecord =
  /^signal received: (\d{1,2})\ntime of crash: \n(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d) \+0000$/gm;
/** A process can crash while it shuts down, or because its disk has failed. */
const wasEnding = /received signum \((2|15)\)|health-check failed/;

/** The signal that has ended the process whose pid file was written at `startedAt` (ms since 1970); undefined if it did not crash. */
export function fatalSignalIn(log: string, startedAt: number): number | undefined {
  const crash = [...log.matchAll(crashRecord)].at(-1);
  if (crash === undefined) return undefined;
  const [, signal, day, time] = crash;
  // The record has whole seconds.
  const isOwn = Date.parse(`${day}T${time}.999Z`) >= startedAt;
  const life = log.slice(Math.max(0, log.lastIndexOf('Started running', crash.index)), crash.index);
  return isOwn && !wasEnding.test(life) ? Number(signal) : undefined;
}

/** Relative to the directory of logs. */
export function brickLogFile(path: string): string {
  return `bricks/${path.slice(1).replaceAll('/', '-')}.log`;
}

export interface SignalEdges extends ProcessEdges {
  logDirectory?: string;
}

/** Adds the signals to the bricks whose process or self-heal daemon has crashed. What cannot be read is no crash. */
export async function withFatalSignals(
  bricks: readonly { readonly place: BrickPlace; readonly seen: Brick }[],
  edges: SignalEdges,
): Promise<Brick[]> {
  const { filesystem, runDirectory, logDirectory = defaultLogDirectory } = edges;
  /** By PID, because one process serves many volumes, and with multiplexing many bricks, but has only the log of the first. */
  const signals = new Map<string, number | undefined>();
  const read = new Set<string>();

  async function inspect(pidFile: string, logFile: string): Promise<string> {
    const [path, log] = [join(runDirectory, pidFile), join(logDirectory, logFile)];
    const pid = (await readOrEmpty(filesystem, path).catch(() => '')).trim();
    if (pid === '' || signals.get(pid) !== undefined) return pid;
    const changedAt = async (file: string) => (await filesystem.lstat(file).catch(() => null))?.mtimeMs;
    const [startedAt, loggedAt] = [await changedAt(path), await changedAt(log)];
    if (startedAt === undefined || loggedAt === undefined || loggedAt < startedAt) return pid;
    if (!read.has(`${pid} ${log}`))
      signals.set(pid, fatalSignalIn(await readLogTail(log, tailBytes), startedAt));
    read.add(`${pid} ${log}`);
    return pid;
  }

  const pids: string[] = [];
  for (const { place, seen } of bricks) {
    if (seen.isUp === false) pids.push(await inspect(brickPidFile(place), brickLogFile(place.path)));
    else
      pids.push(
        seen.isHealDaemonDown ? await inspect(healDaemonPidFile(place.volume), 'glustershd.log') : '',
      );
  }
  return bricks.map(({ seen }, index) => {
    const signal = signals.get(pids[index] ?? '');
    if (signal === undefined) return seen;
    return seen.isUp === false ? { ...seen, fatalSignal: signal } : { ...seen, healDaemonSignal: signal };
  });
}
