// Reads an uploaded declaration. A large one goes to a reader, so other requests and the servers do not wait for it.
import { extname, join } from 'node:path';
import { ConfigError } from '../../../shared/runtime/config-file.ts';
import { askReader } from '../../../shared/runtime/input/ask-reader.ts';
import { formatOf } from '../../../shared/runtime/input/parse-settings.ts';
import { isShortYaml } from '../../../shared/runtime/input/read-yaml.ts';
import { DescribedError } from '../errors.ts';
import { shortBytes } from '../json-body.ts';
import {
  describeMistake,
  type Examination,
  type Examined,
  examineUpload,
  type Upload,
} from './examine-upload.ts';

/** It is beside this file, both in the source tree and in a bundle. */
const program = join(import.meta.dirname, `upload-reader${extname(import.meta.filename)}`);

/** Throws DescribedError for a mistake in `upload`, and as `askReader` does. */
export async function readUpload<U extends Upload>(
  upload: U,
  signal: AbortSignal,
): Promise<Examined[U['kind']]> {
  const result = await examine(upload, signal);
  if ('problem' in result) throw new DescribedError(result.problem);
  return result.value as Examined[U['kind']];
}

async function examine(upload: Upload, signal: AbortSignal): Promise<Examination> {
  const content = upload.kind === 'body' ? upload.bytes : upload.text;
  const format = typeof content === 'string' ? (formatOf(content) ?? 'TOML') : 'JSON';
  const isShort = format === 'YAML' ? isShortYaml(content as string) : content.length <= shortBytes;
  if (isShort) return await examineUpload(upload);
  try {
    return await askReader(upload, { program, path: 'cluster.toml', format, signal });
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return { problem: describeMistake(error) };
  }
}
