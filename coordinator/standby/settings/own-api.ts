// Opens the API of a member where its other ports listen, since clients must reach whichever member survives. For the first member, this
// lasts only if a second one really joins.
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileDurably } from '../../../shared/runtime/files.ts';
import { systemFilesystem } from '../../../shared/runtime/filesystem.ts';
import { type Adopted, type OwnSettings, readAdopted, writeAdopted } from './adopted-settings.ts';

function trialPath(directory: string): string {
  return join(directory, 'api-on-trial');
}

export function openedApi({ config: { nats }, open }: OwnSettings, address: string): Adopted {
  if (!open.includes('http.host')) return {};
  return { 'http.host': nats.host === '0.0.0.0' && address.includes(':') ? '::' : nats.host };
}

/** Whether `openOwnApi` would change anything. */
export async function wouldOpenApi({ config, open }: OwnSettings): Promise<boolean> {
  return open.includes('http.host') && !('http.host' in (await readAdopted(config.state_directory)));
}

export async function openOwnApi(own: OwnSettings, address: string): Promise<void> {
  if (!(await wouldOpenApi(own))) return;
  const directory = own.config.state_directory;
  await writeFileDurably(systemFilesystem, trialPath(directory), '', { mode: 0o600 });
  await writeAdopted(directory, { ...(await readAdopted(directory)), ...openedApi(own, address) });
}

/** From now on, clients may depend on the API. */
export function keepApiOpen(directory: string): Promise<void> {
  return rm(trialPath(directory), { force: true });
}

/** Undoes `openOwnApi` unless `keepApiOpen` followed it. Returns whether it did. */
export async function closeUnusedApi(directory: string): Promise<boolean> {
  if (!existsSync(trialPath(directory))) return false;
  const { 'http.host': _, ...rest } = await readAdopted(directory);
  await writeAdopted(directory, rest);
  await rm(trialPath(directory));
  return true;
}
