// Says how sizes without a unit are read, for the keys of a file that take them although their name does not say bytes.
import { formatBytes, plainBytesIn } from '../lib/bytes.ts';
import { counted } from '../lib/counted.ts';
import { pointerOf, valueAt } from '../lib/json-pointer.ts';
import { type ParsedFile, placesIn, withKey } from './config-file.ts';

/** Returns one sentence about all such sizes in `file`, or null if there are none. `keys` are written as `volumes.*.size`. */
export function describePlainSizes(file: ParsedFile, keys: readonly string[]): string | null {
  const [first, ...others] = keys
    .flatMap((key) => pathsIn(file.value, key.split('.')))
    .flatMap((path) => {
      const bytes = plainBytesIn(String(valueAt(file.value, path)));
      return bytes === null ? [] : [{ pointer: pointerOf(path), bytes }];
    });
  if (first === undefined) return null;
  const { pointer, bytes } = first;
  const more = others.length === 0 ? '' : `, like ${counted(others.length, 'other size')}`;
  const sentence = `${bytes} has no unit and is read as bytes (${formatBytes(bytes)})${more}; to confirm it, write "${bytes}B"`;
  return placesIn(file)(withKey({ pointer, sentence }));
}

/** Returns the paths that `pattern` stands for, with each index of a list in place of `*`. */
function pathsIn(value: unknown, [name, ...rest]: readonly string[]): string[][] {
  if (name === undefined) return [[]];
  const indexes = Array.isArray(value) ? Object.keys(value) : [];
  return (name === '*' ? indexes : [name]).flatMap((each) =>
    pathsIn(valueAt(value, [each]), rest).map((path) => [each, ...path]),
  );
}
