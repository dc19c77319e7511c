// The volumes on which the repairs of files are tried. Each has two subvolumes, and all share one lab.
import { expect } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeTree, restoreSaved } from '../machinery/clients/saved-copies.ts';
import type { MortarLab } from '../mortar.ts';

export interface FileVolume {
  readonly name: string;
  readonly shape: string;
  readonly servers: readonly number[];
  readonly options?: string;
}

/** parallel-readdir puts a translator above each set. */
export const replicatedVolumes: readonly FileVolume[] = [
  { name: 'pair', shape: 'replica 2', servers: [1, 2] },
  {
    name: 'three',
    shape: 'replica 3',
    servers: [1, 2, 3],
    options: 'performance.readdir-ahead on performance.parallel-readdir on',
  },
  { name: 'judged', shape: 'replica 3 arbiter 1', servers: [1, 2, 3] },
  {
    name: 'images',
    shape: 'replica 2',
    servers: [1, 2],
    options: 'features.shard on features.shard-block-size 4MB',
  },
];

/** Its name looks like that of a translator. */
export const dispersedVolume: FileVolume = {
  name: 'acme-client',
  shape: 'disperse 3 redundancy 1',
  servers: [1, 2, 3],
};

/** Defines `own PATH…`, which sets an owner, a mode, an ACL and an attribute, and `fill TEXT SIZE`. */
export const filePrelude = `own() {
  chown 7:8 "$@"; chmod 750 "$@"; setfattr -n user.colour -v red "$@"
  setfattr -n system.posix_acl_access -v 0x0200000001000700ffffffff020004000900000004000000ffffffff10000500ffffffff20000000ffffffff "$@"
}
fill() { yes $1 | head -c $2 || true; }`;

export function bricksOf({ name }: FileVolume): string[] {
  return ['a', 'b'].map((set) => `/bricks/b1/${name}-${set}`);
}

export async function createVolume(mortar: MortarLab, volume: FileVolume, moreOptions = ''): Promise<void> {
  const { name, shape, servers, options = '' } = volume;
  const bricks = bricksOf(volume).flatMap((path) => servers.map((number) => `gluster${number}:${path}`));
  const first = mortar.lab.server(1);
  await first.sh(`gluster --mode=script volume create ${name} ${shape} ${bricks.join(' ')}`);
  await first.sh(`gluster volume set ${name} network.ping-timeout 5 ${options} ${moreOptions}`);
  await first.sh(`gluster volume start ${name}`);
}

/** Mounts the volume on /mnt/NAME, in place of an earlier mount. */
export function mountAgain({ name }: FileVolume): string {
  return `cd /; umount -l /mnt/${name} 2>/dev/null || true; mkdir -p /mnt/${name}
    mount -t glusterfs -o acl localhost:/${name} /mnt/${name}; cd /mnt/${name}`;
}

/** Repeats `mortar repair WORDS` until its output matches, and returns that. */
export function untilShown(
  mortar: MortarLab,
  words: readonly string[],
  wanted: (output: string) => boolean,
): Promise<string> {
  return mortar.until(
    `the preview of ${words.join(' ')}`,
    async () => {
      const { stdout, stderr } = await runMortar(['repair', ...words, '--dry-run'], { url: mortar.url });
      expect(wanted(stdout + stderr), stdout + stderr).toBe(true);
      return stdout + stderr;
    },
    240_000,
  );
}

/** Restores the saved copies beside their places. `expectedOf` gives the `describeTree` of each by `VOLUME/PATH`. */
export async function expectAllRestored(
  mortar: MortarLab,
  wanted: readonly { readonly volume: FileVolume; readonly path: string }[],
  expectedOf: (name: string) => string | undefined,
): Promise<void> {
  const first = mortar.lab.server(1);
  for (const [volume, copies] of Map.groupBy(wanted, (each) => each.volume)) {
    await first.sh(mountAgain(volume));
    for (const { path } of copies) {
      const restored = await restoreSaved(mortar, { volume: volume.name, path });
      const found = await describeTree(first, `/mnt/${volume.name}/${restored}`);
      await expectIntact(() => expect(found).toBe(expectedOf(`${volume.name}/${path}`)));
    }
  }
}
