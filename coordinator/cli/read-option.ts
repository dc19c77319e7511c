// Reads durations and sizes in options and arguments. Each error names the one that is wrong.
import type { Command } from 'commander';
import { parseBytes } from '../../shared/lib/bytes.ts';
import { formatDuration, parseDuration } from '../../shared/lib/duration.ts';
import { describeError, MortarError } from '../../shared/lib/errors.ts';

/** Returns the ms in `text`, the value of `option`. Throws MortarError('bad-input') if it is no duration from 1 s to `mostMs`. */
export function readDuration(option: string, text: string, mostMs: number): number {
  const ms = readOption(option, () => parseDuration(text));
  if (ms >= 1000 && ms <= mostMs) return ms;
  throw new MortarError(
    'bad-input',
    `${option} must be from 1s to ${formatDuration(mostMs)} (found "${text}")`,
  );
}

/** Returns the seconds in `--ttl`, the lifetime of a token. Throws as `readDuration` does. */
export function readLifetime(ttl: string, mostSeconds: number): number {
  return Math.round(readDuration('--ttl', ttl, mostSeconds * 1000) / 1000);
}

/** Returns the bytes in `text`, the size that was given to `command`. Throws MortarError('bad-input') if it is no size. */
export function readSize(command: Command, text: string): number {
  return readOption(optionOf(command, 'size') ?? 'size', () => parseBytes(text));
}

/** Returns what `read` does, and names `option` in its error. */
export function readOption<T>(option: string, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    throw new MortarError('bad-input', `${option}: ${describeError(cause)}`);
  }
}

/**
 * Returns the option or argument of `command` for a field: `--reason` for `reason` and `freezeReason`, `--size` or `size` for `sizeBytes`.
 * Null if it has none.
 */
export function optionOf(command: Command, field: string): string | null {
  const words = [field, ...field.split(/(?=[A-Z])/).map((word) => word.toLowerCase())];
  const option = command.options.find((each) => words.includes(each.attributeName()))?.long;
  const argument = command.registeredArguments.find((each) => words.includes(each.name()))?.name();
  return option ?? argument ?? null;
}
