// Hands the shared settings and their secret files to a new coordinator. They travel like the databases: over mutual TLS, and only to a member.
import { access, constants } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type Static, Type } from 'typebox';
import { describeError, errorCodeOf } from '../../../shared/lib/errors.ts';
import { readFileBytes } from '../../../shared/runtime/files.ts';
import { systemFilesystem } from '../../../shared/runtime/filesystem.ts';
import type { CoordinatorConfig } from '../../config.ts';
import { readCloud } from '../../disks/openstack/clouds-file.ts';
import { isLoopbackHost } from '../../host-setting.ts';
import type { Joined } from '../group-requests.ts';
import {
  type Adopted,
  type OwnSettings,
  originalPath,
  readAdopted,
  SharedSettings,
  sharedSettings,
  withAdopted,
  withPaths,
  writeAdopted,
} from './adopted-settings.ts';

export const Offer = Type.Object({
  settings: SharedSettings,
  /** Contents in base64, by the path in `settings`. */
  files: Type.Record(Type.String(), Type.String()),
  /** Why the leader cannot read a file, by its path. */
  unread: Type.Record(Type.String(), Type.String()),
  /** Whether other hosts can reach the leader's API. */
  isApiOpen: Type.Boolean(),
});
export type Offer = Static<typeof Offer>;

const maxFileBytes = 1024 ** 2;
/** OpenStack's tools also read these beside clouds.yaml. */
const cloudFiles = ['secure', 'clouds-public'].flatMap((stem) =>
  ['yaml', 'yml', 'json'].map((end) => `${stem}.${end}`),
);

/** Returns the files that `settings` name, and those that may be beside them. */
function filesOf(settings: SharedSettings): { named: string[]; beside: string[] } {
  const named = new Set<string>();
  withPaths(settings, (path) => {
    named.add(path);
    return path;
  });
  const clouds = settings['[disks]']?.openstack?.clouds_file;
  return {
    named: [...named],
    beside: clouds === undefined ? [] : cloudFiles.map((name) => join(dirname(clouds), name)),
  };
}

export async function makeOffer(config: CoordinatorConfig): Promise<Offer> {
  const { notify, disks, http, state_directory } = config;
  const offer: Offer = {
    settings: sharedSettings(config),
    files: {},
    unread: {},
    isApiOpen: !isLoopbackHost(http.host),
  };
  const { named, beside } = filesOf({ '[notify]': notify, ...(disks && { '[disks]': disks }) });
  for (const path of [...named, ...beside]) {
    const original = originalPath(state_directory, path);
    try {
      const bytes = await readFileBytes(systemFilesystem, path, { maxBytes: maxFileBytes });
      offer.files[original] = Buffer.from(bytes).toString('base64');
    } catch (error) {
      if (named.includes(path) || errorCodeOf(error) !== 'not-found')
        offer.unread[original] = describeError(error);
    }
  }
  return offer;
}

/** Writes what `own` leaves open into the state directory `incoming`. `address` is that of this host in the group. */
export async function acceptOffer(
  offer: Offer,
  own: OwnSettings,
  { incoming, address }: { incoming: string; address: string },
): Promise<Omit<Joined, 'self'>> {
  const offered = Object.entries(offer.settings).filter(([name]) => own.open.some((each) => each === name));
  const shared: SharedSettings = Object.fromEntries(offered);
  const { webhooks = {}, email, page } = shared['[notify]'] ?? {};
  if (Object.keys(webhooks).length === 0 && email === undefined && page === undefined)
    delete shared['[notify]'];
  const wanted = Object.values(filesOf(shared)).flat();
  const files = Object.fromEntries(Object.entries(offer.files).filter(([path]) => wanted.includes(path)));
  const adopted = { ...shared, ...(offer.isApiOpen && openedApi(own, address)) };
  await writeAdopted(incoming, adopted, files);

  const config = withAdopted(own, adopted, incoming);
  const unread = Object.entries(offer.unread).filter(([path]) => wanted.includes(path));
  const problems = [
    ...unread.map(
      ([path, why]) =>
        `${path} was not copied, because the leader cannot read it (${why}): put it at ${join(config.state_directory, 'adopted/files', path)} for the user mortar-coordinator`,
    ),
    ...(await findProviderProblems(config)),
  ];
  if (offer.isApiOpen && isLoopbackHost(config.http.host) && !isLoopbackHost(address))
    problems.push(
      'other hosts cannot reach the API of this coordinator: set host under [http] in its coordinator.toml',
    );
  return { adopted: [...Object.keys(shared), ...Object.keys(files)], problems };
}

/** A program may need anything of its host, so it is not copied. Nor are certificates that clouds.yaml names. */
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

/** Lets the API of the first member listen where its other ports do, since clients must reach whichever member survives. */
export async function openOwnApi(own: OwnSettings, address: string): Promise<void> {
  const directory = own.config.state_directory;
  await writeAdopted(directory, { ...(await readAdopted(directory)), ...openedApi(own, address) });
}

function openedApi({ config: { nats }, open }: OwnSettings, address: string): Adopted {
  if (!open.includes('http.host')) return {};
  return { 'http.host': nats.host === '0.0.0.0' && address.includes(':') ? '::' : nats.host };
}
