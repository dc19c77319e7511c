// The volumes on which single moves are tried. The first subvolume of each is the fuller one, and the tests call the reader themselves, so
// that no file has to be a minute old.
import { join } from 'node:path';
import type { BatchResult } from '../../../agent/privileged/work/moves/program/move-batch.ts';
import type { Distribution } from '../machinery/host/lab-record.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

export interface GuardedVolume {
  readonly name: string;
  readonly shape: string;
  /** The servers of the source, which is on /bricks/b1, and those of the destination on /bricks/b2. */
  readonly from: readonly number[];
  readonly to: readonly number[];
  /** Instead of both. */
  readonly slot?: string;
}

const all = [1, 2, 3];

export const guardedVolumes: readonly GuardedVolume[] = [
  { name: 'plain', shape: '', from: [1], to: [2] },
  { name: 'three', shape: 'replica 3', from: all, to: all },
  { name: 'judged', shape: 'replica 3 arbiter 1', from: all, to: all },
  { name: 'parts', shape: 'disperse 3 redundancy 1', from: all, to: all },
];

/** User 1234 may read. In the ACL of `own`, the group may not, although the mode says so. */
export const defaultAcl =
  '0x0200000001000700ffffffff02000500d204000004000500ffffffff10000500ffffffff20000500ffffffff';
export const ownAcl =
  '0x0200000001000600ffffffff020004006300000004000000ffffffff10000400ffffffff20000000ffffffff';
export const capability = '0x0100000200200000000000000000000000000000';

export function brickOf({ name, slot }: GuardedVolume, side: 'from' | 'to'): string {
  return `${slot ?? (side === 'from' ? '/bricks/b1' : '/bricks/b2')}/${name}-${side}`;
}

export function startGuardedLab(name: string, distribution: Distribution): Promise<MortarLab> {
  const binds = [
    {
      host: join(import.meta.dirname, 'races-inside.ts'),
      server: '/usr/lib/mortar/test/races.ts',
      readOnly: true,
    },
  ];
  return startMortarLab({ name: `${name}-${distribution}`, distribution, servers: 3, disks: 3, binds });
}

export async function createGuarded(
  mortar: MortarLab,
  volumes: readonly GuardedVolume[],
  filledMebibytes = 400,
): Promise<void> {
  const { lab } = mortar;
  await Promise.all(
    lab.servers.map((server) =>
      server.sh(`fallocate -l ${1 + filledMebibytes}M /bricks/b1/filler; sync -f /bricks/b1`),
    ),
  );
  for (const volume of volumes) {
    const { name, shape } = volume;
    const bricks = (['from', 'to'] as const).flatMap((side) =>
      volume[side].map((n) => `gluster${n}:${brickOf(volume, side)}`),
    );
    await lab.server(1).sh(`gluster --mode=script volume create ${name} ${shape} ${bricks.join(' ')}
      gluster volume set ${name} network.ping-timeout 5 cluster.lookup-optimize off; gluster volume start ${name}`);
    await untilReported(mortar, name, bricks.length);
    for (const n of volume.to)
      await lab
        .server(n)
        .sh(`until [ -e ${brickOf(volume, 'to')}/.glusterfs/mortar/stamp ]; do sleep 0.2; done`);
  }
}

/**
 * For the first server. `remount` mounts the volume again and enters it. `named DIRECTORY START N` prints a path that belongs on subvolume
 * N. `misplace PATH` renames a file of the first subvolume to such a path of the second, and prints that. `move NAME…` moves one
 * file for `$need`, and prints a BatchResult.
 */
export function guardedPrelude(volume: GuardedVolume): string {
  const { name } = volume;
  return `remount() {
      cd /; umount -l /mnt/${name} 2>/dev/null || true; mkdir -p /mnt/${name}
      glusterfs -s localhost --volfile-id=${name} --acl --capability /mnt/${name} || { tail -n 20 /var/log/glusterfs/mnt-${name}.log >&2; return 1; }
      cd /mnt/${name}
    }
    named() {
      for n in $(seq 200); do
        getfattr --only-values -n "dht.file.hashed-subvol.$2$n" "$1" | tr -d '\\0' | grep -q -- "-$3$" && { echo "$1/$2$n"; return; }
      done
      echo "no name in $1 belongs on subvolume $3" >&2; return 1
    }
    misplace() { set -- "$1" "$(named "$(dirname "$1")" "$(basename "$1")-" 1)"; mv "$1" "$2"; echo "$2"; }
    request() {
      printf '{"task":"move-files","input":{"id":"test","volume":"${name}","volumeId":"%s","brick":"${brickOf(volume, 'from')}",' \\
        "$(sed -n 's/^volume-id=//p' /var/lib/glusterd/vols/${name}/info)"
      printf '"storeDirectory":"/var/lib/glusterd","stateDirectory":"/var/lib/mortar/privileged","permit":"/",'
      printf '"need":"%s","isLenient":false,"coldMs":0,"files":[[%s]]}}\\n' "\${need:-space}" "$(printf '"%s",' "$@" | sed 's/,$//')"
    }
    move() { request "$@" | /usr/lib/mortar/bin/node /usr/lib/mortar/reader.mjs; }`;
}

/** A script that prints the pins and open records of a server. */
export const listOpenMoves = `find /bricks/*/*/.glusterfs/mortar/stamp -perm 700 2>&- || true; find /bricks -name '.mortar-pin-*' 2>&- || true`;

export function resultIn(answer: string): BatchResult {
  const { result, error } = JSON.parse(answer);
  if (error !== undefined) throw new Error(error.message);
  return result;
}

/** The paths in the finding about the volume. */
export async function doubtfulIn(mortar: MortarLab, { name }: GuardedVolume): Promise<string> {
  const { findings } = await mortar.get('/v1/health');
  const isIt = (each: { code: string; subject: string }) =>
    each.code === 'files-doubtful' && each.subject === name;
  return findings.find(isIt)?.sentence ?? '';
}
