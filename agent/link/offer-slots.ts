// The options of `mortar-agent join` that offer slots. They are appended to agent.toml, whose settings and comments stay as they are.
import { chown, readFile, realpath, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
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
import { ConfigError, parseConfig } from '../../shared/runtime/config-file.ts';
import { unlessMissing, writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { readInputText } from '../../shared/runtime/input/read-input.ts';

interface Offer {
  readonly path: string;
  readonly mountPoint: string;
}

export interface SlotOptions {
  /** Directories on filesystems of their own. */
  readonly slots: readonly string[];
  readonly rootSlot: string | undefined;
}

/** Returns the text of the file at `path`, which holds `config`, with the offered slots; null if it has them all. Throws MortarError. */
export async function configWithOffers(
  path: string,
  config: AgentConfig,
  { slots, rootSlot }: SlotOptions,
): Promise<string | null> {
  const wanted = await Promise.all([
    ...slots.map(onDisk),
    ...(rootSlot === undefined ? [] : [onRoot(rootSlot)]),
  ]);
  const tables = new Set(wanted.map(tableOf)).difference(new Set(config.slots.map(tableOf)));
  if (tables.size === 0) return null;
  const text = [await readInputText(path), ...tables].join('\n');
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

async function onDisk(slot: string): Promise<Offer> {
  const refusal = (why: string): MortarError =>
    new MortarError('bad-input', `--slot ${shellWord(slot)}: ${why}`);
  const path = await unlessMissing(realpath(slot));
  if (path === null || !(await stat(path)).isDirectory())
    throw refusal(
      'no such directory. Give the mount point of a filesystem for bricks. A blank disk is declared in cluster.toml instead',
    );
  const whyNot = whyNoBrickPath(path);
  if (whyNot !== null) throw refusal(whyNot);
  const mountPoint = await mountPointOf(path);
  if (mountPoint !== '/') return { path, mountPoint };
  throw refusal(
    'it is on the root filesystem. Mount its disk first, or use --root-slot to put bricks on the root',
  );
}

/** The directory need not exist yet. */
async function onRoot(slot: string): Promise<Offer> {
  const path = resolve(slot);
  const mountPoint = await mountPointOf(path);
  if (mountPoint === '/') return { path, mountPoint };
  throw new MortarError(
    'bad-input',
    `--root-slot ${shellWord(slot)}: it is on the filesystem ${mountPoint}, so use --slot`,
  );
}

async function mountPointOf(path: string): Promise<string> {
  return createMountTable(await readFile('/proc/self/mountinfo', 'utf8')).mountOf(path).mountPoint;
}

/** A string in JSON is also one in TOML. */
function tableOf({ path, mountPoint }: Offer): string {
  return mountPoint === '/'
    ? `[root_slot]\npath = ${JSON.stringify(path)}\n`
    : `[[slots]]\npath = ${JSON.stringify(path)}\nmount = ${JSON.stringify(mountPoint)}\n`;
}
