// The user's configuration of this command: the clusters to which it can connect.
import { mkdir, realpath, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type Static, Type } from 'typebox';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { pointerOf } from '../../shared/lib/json-pointer.ts';
import { Strict } from '../../shared/model/schema.ts';
import { parseConfig, readConfigFile } from '../../shared/runtime/config-file.ts';
import type { ConfigProblem } from '../../shared/runtime/config-problems.ts';
import { unlessMissing, writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { readInputText } from '../../shared/runtime/input/read-input.ts';
import { mostAddresses, readAddress } from './read-access.ts';

const ContextsFile = Strict({
  /** The one that is used without `--context`. */
  context: Type.Optional(Type.String()),
  contexts: Type.Record(
    Type.String(),
    Strict({
      url: Type.Union([Type.String(), Type.Array(Type.String(), { minItems: 1, maxItems: mostAddresses })]),
      fingerprint: Type.Optional(Type.String({ pattern: '^[0-9a-f]{64}$', 'x-kind': 'fingerprint' })),
      token: Type.Optional(Type.String()),
    }),
    { default: {} },
  ),
});

export type Context = Static<typeof ContextsFile>['contexts'][string];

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

/** Adds the context `name` to the file at `path`, or replaces it. It becomes the current one if it is the only one. Keeps all other text. Returns whether it is current. */
export async function writeContext(path: string, name: string, context: Context): Promise<boolean> {
  const target = await unlessMissing(realpath(path));
  const text = target === null ? '' : await readInputText(target);
  const before = parseConfig(path, text, ContextsFile);
  const contexts = { ...before.contexts, [name]: context };
  const isFirst = before.context === undefined && Object.keys(contexts).length === 1;
  const lines = Object.entries(context).map(([key, value]) => `${key} = ${JSON.stringify(value)}\n`);
  const added = withTable(text, name, `[contexts.${name}]\n${lines.join('')}`);
  const changed = isFirst ? withContext(added, name) : added;
  if (!hasContexts(path, changed, contexts))
    throw new MortarError(
      'bad-config',
      `cannot change ${path}: write each of its contexts as a table of its own, such as [contexts.${name}]`,
    );
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  await writeFileDurably(systemFilesystem, target ?? path, changed, { mode: 0o600 });
  return isFirst || before.context === name;
}

function hasContexts(path: string, text: string, wanted: Record<string, Context>): boolean {
  try {
    // The parser's tables may lack a prototype.
    const [found, expected] = [parseConfig(path, text, ContextsFile).contexts, wanted].map((each) =>
      structuredClone(each),
    );
    return isDeepStrictEqual(found, expected);
  } catch (error) {
    if (error instanceof MortarError) return false;
    throw error;
  }
}

/** Comments at the end of the old table stay, because they belong to the next one. */
function withTable(text: string, name: string, table: string): string {
  const parts = text.split(/^(?=[ \t]*\[)/m);
  const at = parts.findIndex(
    (part) => part.split(']', 1)[0]?.replaceAll(/[\s"']/g, '') === `[contexts.${name}`,
  );
  if (at < 0) return `${text}${text.trim() === '' ? '' : text.endsWith('\n') ? '\n' : '\n\n'}${table}`;
  const lines = parts[at]?.split('\n') ?? [];
  const rest = lines.slice(lines.findLastIndex((line) => !/^\s*(#|$)/.test(line)) + 1);
  return parts.with(at, table + rest.join('\n')).join('');
}

/** Keys outside tables stand before the first one. */
function withContext(text: string, name: string): string {
  const end = /^[ \t]*\[/m.exec(text)?.index ?? text.length;
  const [head, tables] = [text.slice(0, end), text.slice(end)];
  const line = `context = ${JSON.stringify(name)}`;
  const present = /^context\s*=\s*("[^"\n]*"|'[^'\n]*')/m;
  return (present.test(head) ? head.replace(present, () => line) : `${line}\n${head}`) + tables;
}
