// A client as Debian installs it: without the program that mounts GlusterFS, and without the names of the servers.
import { join } from 'node:path';
import { writeAptIndex } from '../../../../packaging/packages/apt-index.ts';
import type { Bind, Distribution } from '../host/lab-record.ts';
import { provideImage } from '../servers/image.ts';
import { downloadPackages } from '../servers/optional-packages.ts';
import type { Server } from '../servers/server.ts';

const mirror = '/var/cache/lab-mirror';

/** Returns a bind for `createLab` that stands in for Debian's mirror, which servers cannot reach. Its files are in `directory`. */
export async function provideClientMirror(distribution: Distribution, directory: string): Promise<Bind> {
  await downloadPackages(await provideImage(distribution, () => undefined), directory, ['glusterfs-client']);
  const host = join(directory, 'archives');
  await writeAptIndex(host);
  return { host, server: mirror, readOnly: true };
}

/** Needs the bind of `provideClientMirror`. */
export async function makeFreshClient(client: Server): Promise<void> {
  await client.sh(`dpkg --purge glusterfs-server glusterfs-client
    echo '127.0.0.1 localhost ${client.name}' >/etc/hosts
    rm -f /etc/apt/sources.list.d/*
    echo 'deb [trusted=yes] file:${mirror} ./' >/etc/apt/sources.list
    echo 'APT::Get::Assume-Yes "true";' >/etc/apt/apt.conf.d/yes
    apt-get update`);
}
