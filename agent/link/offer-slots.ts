// The options of `mortar-agent join` that offer slots. They are appended to agent.toml, whose settings and comments stay as they are.
import { chown, readFile, realpath, stat } from 'node:fs/promises';
import { MortarError } from '../../shared/lib/errors.ts';
import { createMountTable } from '../../shared/lib/mount-table.ts';
import { shellWord } from '../../shared/lib/shell-word.ts';
import { whyNoBrickPath } from '../../shared/model/declared/mount-rules.ts';
import {
  type AgentConfig,
  AgentConfigFile,
  findAgentProblems,
  resolveAgentConfig,
} from '../../shared/protocol/agent-config.ts';
import { ConfigError, maxConfigBytes, parseConfig } from '../../shared/runtime/config-file.ts';
import { readWrittenText, unlessMissing, writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';

export interface Offers {
  /** Directories on filesystems of their own. */
  readonly slots: readonly string[];
  readonly rootSlot: string | undefined;
}

/** Returns the text of the file at `path`, which holds `config`, with `offers`; null if it has them all. Throws MortarError. */
export async function configWithOffers(
  path: string,
  config: AgentConfig,
  { slots, rootSlot }: Offers,
): Promise<string | null> {
  const tables = new Map<string, string>();
  for (const slot of slots) {
    const { directory, mountPoint } = await locate(slot);
    tables.set(directory, `[[slots]]\n${setting('path', directory)}${setting('mount', mountPoint)}`);
  }
  if (rootSlot !== undefined) tables.set(rootSlot, `[root_slot]\n${setting('path', rootSlot)}`);
  for (const slot of config.slots) tables.delete(slot.path);
  if (tables.size === 0) return null;
  const text = [
    await readWrittenText(systemFilesystem, path, { maxBytes: maxConfigBytes }),
    ...tables.values(),
  ].join('\n');
  const name = `${path} would be invalid with the new slots, so correct the options or edit that file`;
  const problems = findAgentProblems(
    resolveAgentConfig(parseConfig(name, text, AgentConfigFile), config.name),
  );
  if (problems.length > 0)
    throw new ConfigError(
      name,
      problems.map(({ sentence }) => sentence),
    );
  return text;
}

/** Keeps owner and mode, because the file can hold the password of a bus. */
export async function replaceConfig(path: string, text: string): Promise<void> {
  const { uid, gid, mode } = await stat(path);
  await writeFileDurably(systemFilesystem, await realpath(path), text, { mode: mode & 0o777 });
  await chown(path, uid, gid);
}

async function locate(slot: string): Promise<{ directory: string; mountPoint: string }> {
  const refusal = (why: string): MortarError =>
    new MortarError('bad-input', `--slot ${shellWord(slot)}: ${why}`);
  const directory = await unlessMissing(realpath(slot));
  if (directory === null || !(await stat(directory)).isDirectory())
    throw refusal(
      'no such directory. Give the mount point of a filesystem for bricks. A blank disk is declared in cluster.toml instead',
    );
  const whyNot = whyNoBrickPath(directory);
  if (whyNot !== null) throw refusal(whyNot);
  const { mountPoint } = createMountTable(await readFile('/proc/self/mountinfo', 'utf8')).mountOf(directory);
  if (mountPoint === '/')
    throw refusal(
      'it is on the root filesystem. Mount its disk first, or use --root-slot to put bricks on the root',
    );
  return { directory, mountPoint };
}

/** A string in JSON is also one in TOML. */
function setting(key: string, value: string): string {
  return `${key} = ${JSON.stringify(value)}\n`;
}
