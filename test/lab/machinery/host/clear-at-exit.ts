// Clears a lab when its process ends for any reason except SIGKILL. All calls are synchronous, as an exit handler requires.
import { clearLab } from './clear-lab.ts';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const names = new Set<string>();

/** Registers the lab to be cleared when this process ends. */
export function clearAtExit(name: string): void {
  if (names.size === 0) {
    process.on('exit', clearAll);
    for (const signal of signals) process.on(signal, endBySignal);
  }
  names.add(name);
}

/** Cancels that, because the lab was already cleared. */
export function forgetAtExit(name: string): void {
  names.delete(name);
  if (names.size > 0) return;
  process.off('exit', clearAll);
  for (const signal of signals) process.off(signal, endBySignal);
}

/** If the program has its own handler, it decides when to exit, which triggers `exit`. Otherwise the signal ends it as usual. */
function endBySignal(signal: NodeJS.Signals): void {
  if (process.listenerCount(signal) > 1) return;
  clearAll();
  process.off(signal, endBySignal);
  process.kill(process.pid, signal);
}

function clearAll(): void {
  for (const name of names) clearLab(name);
  names.clear();
}
