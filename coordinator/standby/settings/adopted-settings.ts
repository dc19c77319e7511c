// The settings that this host took over from its group. The coordinator may not write to /etc, so they are in adopted/ of the state directory,
// with copies of the files that they name. They outlast the group, and count only for what coordinator.toml leaves open.
import { mkdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type Static, Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { isRecord } from '../../../shared/lib/merge-patch.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { parseToml } from '../../../shared/runtime/config-file.ts';
import { syncPath, unlessMissing, writeFileDurably } from '../../../shared/runtime/files.ts';
import { systemFilesystem } from '../../../shared/runtime/filesystem.ts';
import { readInputText } from '../../../shared/runtime/input/read-input.ts';
import { CoordinatorConfig, readCoordinatorConfig } from '../../config.ts';
import { DisksConfig } from '../../disks/disks-config.ts';
import { NotifyConfig } from '../../notify/notify-config.ts';
import { copyPath, originalPath } from '../../settings/adopted-files.ts';
import { rowReaderOf } from '../../store/stored-json.ts';

/** By their names for users. Paths are as in the coordinator.toml that they are from. */
export const SharedSettings = Type.Object({
  '[notify]': Type.Optional(NotifyConfig),
  '[disks]': Type.Optional(DisksConfig),
  'nats.url': CoordinatorConfig.properties.nats.properties.url,
});
export type SharedSettings = Static<typeof SharedSettings>;

const Adopted = Type.Object({ ...SharedSettings.properties, 'http.host': Type.Optional(Type.String()) });
export type Adopted = Static<typeof Adopted>;

export interface OwnSettings {
  /** From coordinator.toml alone. */
  readonly config: CoordinatorConfig;
  /** What it does not set. */
  readonly open: readonly (keyof Adopted)[];
}

/** Throws as `readCoordinatorConfig` does. */
export async function readOwnSettings(path: string): Promise<OwnSettings> {
  const config = await readCoordinatorConfig(path);
  const { notify, http } = parseToml(path, await readInputText(path)).value as Record<string, unknown>;
  const isSet: Record<keyof Adopted, boolean> = {
    // An empty table means: no targets.
    '[notify]': isRecord(notify) && Object.keys(notify).join() !== 'page',
    '[disks]': config.disks !== undefined,
    'nats.url': config.nats.url !== undefined,
    // The other two were written for the loopback: for a proxy, or for readers without a token.
    'http.host': isRecord(http) && ['host', 'tls', 'anonymous'].some((key) => key in http),
  };
  return { config, open: (Object.keys(isSet) as (keyof Adopted)[]).filter((name) => !isSet[name]) };
}

/** Returns the settings in effect. Throws MortarError('bad-config'). */
export async function readRunningConfig(path: string): Promise<CoordinatorConfig> {
  const own = await readOwnSettings(path);
  return withAdopted(own, await readAdopted(own.config.state_directory), own.config.state_directory);
}

/** `directory` has the copies of the files. */
export function withAdopted(
  { config, open }: OwnSettings,
  adopted: Adopted,
  directory: string,
): CoordinatorConfig {
  const used: Adopted = Object.fromEntries(open.map((name) => [name, adopted[name]]));
  const { '[notify]': notify, '[disks]': disks } = withPaths(used, (path) => copyPath(directory, path));
  const { 'nats.url': url, 'http.host': opened } = used;
  // The state may have been restored on a host with another address.
  const host = opened === '::' && config.nats.host === '0.0.0.0' ? opened : opened && config.nats.host;
  return {
    ...config,
    ...(notify && { notify: { ...notify, ...(config.notify.page && { page: config.notify.page }) } }),
    ...(disks && { disks }),
    ...(url && { nats: { ...config.nats, url } }),
    ...(host && { http: { ...config.http, host } }),
  };
}

/** The reverse: what `config` has in common with its group, wherever it keeps the files. */
export function sharedSettings({ notify, disks, nats }: CoordinatorConfig): SharedSettings {
  const shared = {
    '[notify]': notify,
    ...(disks && { '[disks]': disks }),
    ...(nats.url && { 'nats.url': nats.url }),
  };
  return withPaths(shared, originalPath);
}

/** Replaces the path of each file with a secret. */
export function withPaths(settings: SharedSettings, replace: (path: string) => string): SharedSettings {
  const copy = structuredClone(settings);
  const replaced = (path: string): AbsolutePath => replace(path) as AbsolutePath;
  const { webhooks = {}, email } = copy['[notify]'] ?? {};
  for (const each of Object.values(webhooks))
    if (each.secret_file) each.secret_file = replaced(each.secret_file);
  if (email?.password_file) email.password_file = replaced(email.password_file);
  const openstack = copy['[disks]']?.openstack;
  if (openstack) openstack.clouds_file = replaced(openstack.clouds_file);
  return copy;
}

function settingsPath(directory: string): string {
  return join(directory, 'adopted/settings.json');
}

export async function readAdopted(directory: string): Promise<Adopted> {
  const path = settingsPath(directory);
  const row = rowReaderOf(Adopted)((await unlessMissing(readFile(path, 'utf8'))) ?? '{}');
  if ('value' in row) return row.value;
  throw new MortarError(
    'bad-config',
    `${path} is damaged: delete it, and copy the settings of the other coordinators into coordinator.toml`,
  );
}

/** `files` has contents in base64 by their original paths. Only the coordinator's user can read any of it. */
export async function writeAdopted(
  directory: string,
  adopted: Adopted,
  files: Record<string, string> = {},
): Promise<void> {
  async function write(path: string, content: string | Uint8Array): Promise<void> {
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    await writeFileDurably(systemFilesystem, path, content, { mode: 0o600 });
    for (let above = dirname(dirname(path)); above.length >= directory.length; above = dirname(above))
      await syncPath(systemFilesystem, above);
  }
  for (const [path, content] of Object.entries(files))
    await write(copyPath(directory, path), Buffer.from(content, 'base64'));
  await write(settingsPath(directory), JSON.stringify(adopted, null, 2));
}
