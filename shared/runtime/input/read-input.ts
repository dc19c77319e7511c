// Reads the text of what users name as a file. That may be a pipe or a device without an end, so the bytes are counted as they arrive.
import { decodeText } from '../../lib/decode-text.ts';
import { MortarError } from '../../lib/errors.ts';
import { describeTooLarge, inputLimits } from '../../lib/input-limits.ts';
import { readWrittenText } from '../files.ts';
import { systemFilesystem } from '../filesystem.ts';

/** Returns the text at `path`. Throws MortarError: `not-found`, `too-large`, `bad-input` for its encoding, `internal` if it is unreadable. */
export function readInputText(path: string): Promise<string> {
  return readWrittenText(systemFilesystem, path, { maxBytes: inputLimits.bytes });
}

/** The same for standard input, up to its end or until the bytes so far are enough. */
export async function readStandardInput(isEnough?: (bytes: Buffer) => boolean): Promise<string> {
  const chunks: Buffer[] = [];
  let sizeBytes = 0;
  for await (const chunk of process.stdin) {
    sizeBytes += chunk.length;
    if (sizeBytes > inputLimits.bytes) throw new MortarError('too-large', describeTooLarge('standard input'));
    chunks.push(chunk);
    if (isEnough?.(Buffer.concat(chunks))) break;
  }
  return decodeText(Buffer.concat(chunks));
}
