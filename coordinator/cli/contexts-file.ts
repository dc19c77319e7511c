// The user's configuration of this command: the clusters to which it can connect.
import { realpath, stat } from 'node:fs/promises';
import { type Static, Type } from 'typebox';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { pointerOf } from '../../shared/lib/json-pointer.ts';
import { Strict } from '../../shared/model/schema.ts';
import { parseConfig, readConfigFile } from '../../shared/runtime/config-file.ts';
import type { ConfigProblem } from '../../shared/runtime/config-problems.ts';
import { writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { readInputText } from '../../shared/runtime/input/read-input.ts';
import { readAddress } from './read-access.ts';

const ContextsFile = Strict({
  /** The one that is used without `--context`. */
  context: Type.Optional(Type.String()),
  contexts: Type.Record(
    Type.String(),
    Strict({
      url: Type.Union([Type.String(), Type.Array(Type.String(), { minItems: 1, maxItems: 9 })]),
      fingerprint: Type.Optional(Type.String({ pattern: '^[0-9a-f]{64}$', 'x-kind': 'fingerprint' })),
      token: Type.Optional(Type.String()),
    }),
    { default: {} },
  ),
});

/** Returns the content of the file at `path`. Throws MortarError('bad-config') as `readConfigFile` does. */
export function readContextsFile(path: string): Promise<Static<typeof ContextsFile>> {
  return readConfigFile(path, ContextsFile, { name: 'the mortar command', findProblems });
}

function findProblems({ contexts }: Static<typeof ContextsFile>): ConfigProblem[] {
  return Object.entries(contexts).flatMap(([name, { url }]) => {
    try {
      for (const address of [url].flat()) readAddress(address);
      return [];
    } catch (error) {
      return [{ pointer: pointerOf(['contexts', name, 'url']), sentence: describeError(error) }];
    }
  });
}

/** Sets `context` in the file at `path`, and keeps the rest of its text with all comments. */
export async function writeCurrentContext(path: string, name: string): Promise<void> {
  // The file may be a link into a directory under version control.
  const target = await realpath(path);
  const text = await readInputText(target);
  const changed = withContext(text, name);
  if (parseConfig(path, changed, ContextsFile).context !== name)
    throw new MortarError(
      'bad-config',
      `cannot change ${path}; write there: context = ${JSON.stringify(name)}`,
    );
  const { mode } = await stat(target);
  await writeFileDurably(systemFilesystem, target, changed, { mode: mode & 0o777 });
}

/** Keys outside tables stand before the first one. */
function withContext(text: string, name: string): string {
  const end = /^[ \t]*\[/m.exec(text)?.index ?? text.length;
  const [head, tables] = [text.slice(0, end), text.slice(end)];
  const line = `context = ${JSON.stringify(name)}`;
  const present = /^context\s*=\s*("[^"\n]*"|'[^'\n]*')/m;
  return (present.test(head) ? head.replace(present, () => line) : `${line}\n${head}`) + tables;
}
