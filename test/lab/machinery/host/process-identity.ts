// Identifies processes. The kernel reuses PIDs, but a PID together with the start time of its process is unique. Only this pair may be
// stored, compared or killed.
import { readdirSync, readFileSync } from 'node:fs';

export type ProcessIdentity = { pid: number; startTicks: number };

/** Parses /proc/PID/stat (proc(5)): field 1 is the PID, field 4 the parent, field 22 the start time in clock ticks since boot. */
export function parseProcessStat(
  stat: string,
): { pid: number; parent: number; state: string; startTicks: number } | null {
  // Field 2 is the program's name in parentheses, which may itself contain spaces and parentheses.
  const nameEnd = stat.lastIndexOf(')');
  const pid = Number(stat.slice(0, stat.indexOf(' ')));
  const fields = stat.slice(nameEnd + 2).split(' ');
  const state = fields[0] ?? '';
  const parent = Number(fields[1]);
  const startTicks = Number(fields[19]);
  if (nameEnd < 0 || !Number.isInteger(pid) || !Number.isInteger(parent)) return null;
  if (!/^[A-Za-z]$/.test(state) || !Number.isInteger(startTicks)) return null;
  return { pid, parent, state, startTicks };
}

/** Returns the identity of the process that currently has the number `pid`; null if there is none or it is a zombie. */
export function identifyProcess(pid: number): ProcessIdentity | null {
  const seen = parseProcessStat(readProc(pid, 'stat'));
  return seen === null || seen.state === 'Z' || seen.state === 'X'
    ? null
    : { pid, startTicks: seen.startTicks };
}

/** Whether exactly this process is still running, and not another one with the same PID. */
export function isAlive(identity: ProcessIdentity): boolean {
  return identifyProcess(identity.pid)?.startTicks === identity.startTicks;
}

/** Kills exactly this process; does nothing if it is gone. */
export function killProcess(identity: ProcessIdentity): void {
  if (!isAlive(identity)) return;
  try {
    process.kill(identity.pid, 'SIGKILL');
  } catch (error) {
    // The process may end between the two lines. Any error except "no such process" is real.
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

/** Returns the processes of this machine with a given word in their command line, or a given NAME=value in their environment. */
export function findProcesses(
  where: 'cmdline' | 'environ',
  isWanted: (word: string) => boolean,
): ProcessIdentity[] {
  return allPids()
    .filter((pid) => readProc(pid, where).split('\0').some(isWanted))
    .map(identifyProcess)
    .filter((identity) => identity !== null);
}

export function childrenOf(pid: number): number[] {
  return allPids().filter((child) => parseProcessStat(readProc(child, 'stat'))?.parent === pid);
}

/** Whether the process is the first one (PID 1) of its own PID namespace. */
export function isInit(pid: number): boolean {
  const numbers = /^NSpid:\s*(.*)$/m.exec(readProc(pid, 'status'))?.[1]?.trim().split(/\s+/) ?? [];
  return numbers.length > 1 && numbers.at(-1) === '1';
}

function allPids(): number[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(Number);
}

/** Returns a file of /proc/PID, or an empty text if the process has ended in the meantime. */
function readProc(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}
