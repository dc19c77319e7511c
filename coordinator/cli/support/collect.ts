// Reads the parts of a support bundle, redacts them and limits their size. A part that fails is noted, and never ends the collection.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { describeError } from '../../../shared/lib/errors.ts';
import { redactJson, redactText } from './redact.ts';

/** Compressed, such a bundle fits into a bug tracker. */
const most = { fileBytes: 2 * 1024 ** 2, totalBytes: 64 * 1024 ** 2 };

export interface Collection {
  /** By their path in the archive. */
  readonly files: ReadonlyMap<string, Buffer>;
  readonly problems: readonly string[];
  /** Adds the result of `read`, as JSON unless it is a text. Returns that result, or null if it failed. */
  add<T>(name: string, read: () => Promise<T>): Promise<T | null>;
  note(name: string, problem: string): void;
}

export function createCollection(): Collection {
  const files = new Map<string, Buffer>();
  const problems: string[] = [];
  let leftBytes = most.totalBytes;

  function note(name: string, problem: string): void {
    problems.push(redactText(`${name}: ${problem}`));
  }

  /** Cuts after the redaction, which would not recognise half a secret. A log keeps its end. */
  function keep(name: string, value: unknown): void {
    const isText = typeof value === 'string';
    const all = Buffer.from(isText ? redactText(value) : redactJson(value));
    const bytes = Math.min(all.length, most.fileBytes, leftBytes);
    if (bytes < all.length) note(name, `cut from ${formatBytes(all.length)} to ${formatBytes(bytes)}`);
    leftBytes -= bytes;
    files.set(name, Buffer.from(isText ? all.subarray(all.length - bytes) : all.subarray(0, bytes)));
  }

  return {
    files,
    problems,
    note,
    async add(name, read) {
      try {
        const value = await read();
        keep(name, value);
        return value;
      } catch (error) {
        note(name, describeError(error));
        return null;
      }
    },
  };
}
