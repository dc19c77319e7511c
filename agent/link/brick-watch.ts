// Checks every second whether each brick process runs. The command line tells which brick a process serves, but reading it blocks while the
// process hangs on its disk. It is therefore read once per process, identified by PID and start time.
import { systemCodeOf } from '../../shared/lib/errors.ts';
import type { Brick } from '../../shared/model/report/brick.ts';
import type { Beat } from '../../shared/model/report/report.ts';
import type { Files } from '../observe/files.ts';

type Watched = Beat['bricks'][number];
/** Returns the result of `call` if it is ready in time for this beat, else null. */
type Answered = <T>(key: string, call: () => Promise<T>) => Promise<T | null>;

/** Only every fifth beat reads /proc/PID/stat. The others check that it exists, so a zombie or a reused PID is noticed up to 4 s later. */
const beatsPerRead = 5;

/** Returns whether each of `bricks` is up, based on the last look of the privileged process. Bricks with an unknown state are omitted. */
export function createBrickWatch(
  files: Files,
  answered: Answered,
): (bricks: readonly Brick[]) => Promise<Watched[]> {
  /** Results by brick path; `identity` is the PID and start time of the process. */
  const known = new Map<string, { identity: string; isUp: true | null }>();
  /** Start times of the running processes, by PID. With multiplexing, hundreds of bricks have one process. */
  const starts = new Map<number, string>();
  let beats = 0;

  function startOf(pid: number): string | null {
    const start = starts.get(pid) ?? startOfProcess(files.readKernelText(`/proc/${pid}/stat`) ?? '');
    if (start !== null) starts.set(pid, start);
    return start;
  }

  async function isUp({ path, pid, isUp }: Brick): Promise<boolean | null> {
    if (pid === null || isUp !== true) return isUp;
    const start = startOf(pid);
    if (start === null) return false;
    const identity = `${pid} ${start}`;
    const before = known.get(path);
    if (before?.identity === identity) return before.isUp;
    const cmdline = await answered(`the process of ${path}`, () => readCommandLine(pid, files));
    if (cmdline === null) return null;
    const serves = servesBrick(cmdline, path);
    if (serves === 'no') return false;
    // Either the process of another brick serves this one too, or the PID was reused. The privileged process finds out which.
    const now = { identity, isUp: serves === 'yes' ? (true as const) : null };
    known.set(path, now);
    return now.isUp;
  }

  return async (bricks) => {
    // Most entries belong to removed bricks; the others are restored at the cost of one read each.
    if (known.size > 2 * bricks.length + 100) known.clear();
    if (beats++ % beatsPerRead === 0) starts.clear();
    for (const pid of starts.keys()) if (!files.hasKernelFile(`/proc/${pid}/stat`)) starts.delete(pid);
    const states = await Promise.all(bricks.map(isUp));
    return bricks.flatMap(({ path }, index) => {
      const state = states[index] ?? null;
      return state === null ? [] : { path, isUp: state };
    });
  };
}

/** Returns '' if the process does not exist. */
async function readCommandLine(pid: number, files: Files): Promise<string> {
  try {
    return await files.readText(`/proc/${pid}/cmdline`);
  } catch (error) {
    const code = systemCodeOf(error);
    if (code === 'ENOENT' || code === 'ESRCH') return '';
    throw error;
  }
}

/**
 * Whether `cmdline`, a NUL-separated command line, is a glusterfsd that may serve the brick at `path`. With brick multiplexing one process
 * serves many bricks but names only the first.
 */
export function servesBrick(cmdline: string, path: string): 'yes' | 'perhaps' | 'no' {
  const words = cmdline.split('\0');
  if (!words[0]?.endsWith('glusterfsd')) return 'no';
  return words[words.indexOf('--brick-name') + 1] === path ? 'yes' : 'perhaps';
}

/**
 * Returns the start time of a process from its /proc/PID/stat (proc_pid_stat(5)), in clock ticks since boot. Null for a zombie, or if the
 * text is invalid.
 */
export function startOfProcess(stat: string): string | null {
  // The name in parentheses may itself contain spaces and parentheses.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const [state, start] = [fields[0], fields[19]];
  if (!state || 'ZXx'.includes(state) || !start || !/^\d+$/.test(start)) return null;
  return start;
}
