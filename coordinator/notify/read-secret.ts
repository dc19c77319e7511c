// Reads a secret from its file at each use, so a changed secret takes effect at once.
import { MortarError } from '../../shared/lib/errors.ts';
import { readWrittenText } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { currentPath } from '../settings/adopted-files.ts';

const maxSecretBytes = 4096;

/**
 * Returns the text of the file at `path` without the line break at its end. Throws MortarError('bad-config') if the file is unreadable or
 * empty.
 */
export async function readSecret(path: string): Promise<string> {
  let text: string;
  try {
    text = await readWrittenText(systemFilesystem, await currentPath(path), { maxBytes: maxSecretBytes });
  } catch (cause) {
    const advice = 'the user mortar-coordinator must be able to read it';
    throw new MortarError('bad-config', `${path} cannot be read; ${advice}`, { cause });
  }
  const secret = text.trim();
  if (secret === '') throw new MortarError('bad-config', `${path} is empty`);
  return secret;
}
