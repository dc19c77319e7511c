// A log that stores its records, for tests of messages and their frequency.
import type { DaemonLog } from '../../../shared/runtime/logger.ts';

export interface LogRecord {
  level: 'debug' | 'info' | 'warn' | 'error' | 'fatal';
  fields: object;
  message: string;
}

/** Returns a log and the list of its records. */
export function recordLog(): { log: DaemonLog; records: LogRecord[] } {
  const records: LogRecord[] = [];
  const write = (level: LogRecord['level']) => (fields: object, message: string) => {
    records.push({ level, fields, message });
  };
  return {
    records,
    log: {
      debug: write('debug'),
      info: write('info'),
      warn: write('warn'),
      error: write('error'),
      fatal: write('fatal'),
      setLevel() {},
    },
  };
}
