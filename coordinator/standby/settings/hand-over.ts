// Hands the shared settings and their secret files to a new coordinator. They travel like the databases: over mutual TLS, and only to a member.
import { access, constants } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type Static, Type } from 'typebox';
import { describeError, errorCodeOf } from '../../../shared/lib/errors.ts';
import { readFileBytes } from '../../../shared/runtime/files.ts';
import { systemFilesystem } from '../../../shared/runtime/filesystem.ts';
import type { CoordinatorConfig } from '../../config.ts';
import { findTlsFiles, readCloud } from '../../disks/openstack/clouds-file.ts';
import { copyPath, currentPath, originalPath } from '../../settings/adopted-files.ts';
import type { Joined } from '../group-requests.ts';
import {
  type OwnSettings,
  SharedSettings,
  sharedSettings,
  withAdopted,
  withPaths,
  writeAdopted,
} from './adopted-settings.ts';
import { ApiSettings, apiSettings, findApiProblems } from './api-settings.ts';
import { openedApi } from './own-api.ts';

export const Offer = Type.Object({
  settings: SharedSettings,
  /** The paths that clouds.yaml names. */
  tlsFiles: Type.Array(Type.String()),
  /** Contents in base64, by the original path. */
  files: Type.Record(Type.String(), Type.String()),
  /** Why the leader cannot read a file, by its path. */
  unread: Type.Record(Type.String(), Type.String()),
  api: ApiSettings,
});
export type Offer = Static<typeof Offer>;

const maxFileBytes = 1024 ** 2;
/** OpenStack's tools also read these beside clouds.yaml. */
const cloudFiles = ['secure', 'clouds-public'].flatMap((stem) =>
  ['yaml', 'yml', 'json'].map((end) => `${stem}.${end}`),
);

/** Returns the files that `settings` name, and those that may be beside them. */
function filesOf(
  settings: SharedSettings,
  tlsFiles: readonly string[],
): { named: string[]; beside: string[] } {
  const named = new Set<string>();
  withPaths(settings, (path) => {
    named.add(path);
    return path;
  });
  const clouds = settings['[disks]']?.openstack?.clouds_file;
  return {
    named: [...named, ...(clouds === undefined ? [] : tlsFiles)],
    beside: clouds === undefined ? [] : cloudFiles.map((name) => join(dirname(clouds), name)),
  };
}

export async function makeOffer(config: CoordinatorConfig): Promise<Offer> {
  const { notify, disks } = config;
  const cloud = disks?.openstack;
  // The new coordinator reports a clouds.yaml that is unusable.
  const tlsFiles = cloud ? await findTlsFiles(cloud.clouds_file, cloud.cloud).catch(() => []) : [];
  const offer: Offer = {
    settings: sharedSettings(config),
    tlsFiles: tlsFiles.map(originalPath),
    files: {},
    unread: {},
    api: await apiSettings(config),
  };
  const { named, beside } = filesOf({ '[notify]': notify, ...(disks && { '[disks]': disks }) }, tlsFiles);
  for (const path of [...named, ...beside]) {
    try {
      offer.files[originalPath(path)] = await readCurrent(path);
    } catch (error) {
      if (named.includes(path) || errorCodeOf(error) !== 'not-found')
        offer.unread[originalPath(path)] = describeError(error);
    }
  }
  return offer;
}

/** In base64. */
async function readCurrent(path: string): Promise<string> {
  const bytes = await readFileBytes(systemFilesystem, await currentPath(path), { maxBytes: maxFileBytes });
  return Buffer.from(bytes).toString('base64');
}

/** Writes what `own` leaves open into the state directory `incoming`. `address` is that of this host in the group. */
export async function acceptOffer(
  offer: Offer,
  own: OwnSettings,
  { incoming, address }: { incoming: string; address: string },
): Promise<Omit<Joined, 'self'>> {
  const offered = Object.entries(offer.settings).filter(([name]) => own.open.some((each) => each === name));
  const shared: SharedSettings = structuredClone(Object.fromEntries(offered));
  // It may be the address of the leader, which is down after a takeover.
  delete shared['[notify]']?.page;
  const { webhooks = {}, email } = shared['[notify]'] ?? {};
  if (Object.keys(webhooks).length === 0 && email === undefined) delete shared['[notify]'];
  const wanted = Object.values(filesOf(shared, offer.tlsFiles)).flat();
  const files = Object.fromEntries(Object.entries(offer.files).filter(([path]) => wanted.includes(path)));
  const adopted = { ...shared, ...(offer.api.isOpen && openedApi(own, address)) };
  await writeAdopted(incoming, adopted, files);

  const config = withAdopted(own, adopted, incoming);
  const unread = Object.entries(offer.unread).filter(([path]) => wanted.includes(path));
  const problems = [
    ...unread.map(
      ([path, why]) =>
        `${path} was not copied, because the leader cannot read it (${why}): put it on this host, for the user mortar-coordinator`,
    ),
    // `incoming` is temporary, and the original path is the one to repair.
    ...(await findProviderProblems(config)).map((each) => each.replaceAll(copyPath(incoming, '/'), '/')),
    ...findApiProblems(offer.api, await apiSettings(config), address),
  ];
  for (const [path, content] of Object.entries(files))
    if (content !== (await readCurrent(copyPath(incoming, path)).catch(() => null)))
      problems.push(
        `${path} differs from that of the leader, and is used instead of the copy: replace or delete it`,
      );
  const page = offer.settings['[notify]']?.page;
  if (page !== undefined && config.notify.page === undefined)
    problems.push(
      `notify.page was not copied, because ${page} may be down after a takeover: for links in notifications, set page under [notify] here`,
    );
  return { adopted: [...Object.keys(shared), ...Object.keys(files)], problems };
}

/** A program may need anything of its host, so it is not copied. */
async function findProviderProblems({ disks }: CoordinatorConfig): Promise<string[]> {
  const { command, openstack } = disks ?? {};
  try {
    if (command !== undefined) await access(command, constants.X_OK);
    if (openstack !== undefined) await readCloud(openstack.clouds_file, openstack.cloud);
    return [];
  } catch (error) {
    const what = command === undefined ? describeError(error) : `install the program ${command} here`;
    return [`after a takeover, this coordinator could not create disks: ${what}`];
  }
}
