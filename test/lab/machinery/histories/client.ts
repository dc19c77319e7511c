// A machine that only mounts volumes and does not run Mortar. It reports the output of `df`, and the errors of a program that reads, writes
// and creates directories. It only resolves the names that the site uses for its servers.

import { ok } from 'node:assert';
import { expectIntact } from '../clients/expect-intact.ts';
import { mountCommand, spaceOf } from '../cluster/volume.ts';
import type { Server } from '../servers/server.ts';
import { type Cluster, soundMemberOf, spell } from './cluster-model.ts';
import { keptDirectory } from './volume-steps.ts';

export interface ClientSight {
  readonly volume: string;
  readonly sizeBytes: number;
  readonly freeBytes: number;
  /** The distinct errors that programs got; empty if there were none. */
  readonly errors: readonly string[];
}

/** A file operation that takes longer counts as hanging. */
const patienceSeconds = 15;
/** Enough for each subvolume to get some. */
const files = 16;

export function mountPointOf(volume: string): string {
  return `/mnt/${volume}`;
}

/** Gives the client only the names that the site uses. A site that uses addresses needs none. */
export async function teachNames(client: Server, cluster: Cluster): Promise<void> {
  const names = cluster.isMember.map(
    (_, at) => `${spell(cluster, at + 1, 'address')}\t${spell(cluster, at + 1)}\n`,
  );
  const known = cluster.spelling === 'address' ? '' : names.join('');
  await client.writeFile('/etc/hosts', `127.0.0.1\tlocalhost\n${known}`);
}

/** Returns the command that mounts a volume from a server without damage. */
export function mountFrom(cluster: Cluster, volume: string, mountPoint: string): string {
  return mountCommand(
    { host: spell(cluster, soundMemberOf(cluster)), layout: cluster.layout },
    volume,
    mountPoint,
  );
}

/** Mounts a volume and creates files in it that must remain from then on. */
export async function mountVolume(client: Server, cluster: Cluster, volume: string): Promise<void> {
  const script = `
    mkdir -p "$1"; ${mountFrom(cluster, volume, '"$1"')}; mkdir -p "$1${keptDirectory}"
    for n in $(seq ${files}); do echo "file $n" >"$1${keptDirectory}/$n"; done`;
  const { code, stderr } = await client.run(['sh', '-euc', script, 'sh', mountPointOf(volume)]);
  if (code !== 0) throw new Error(`the client cannot use ${volume}: ${stderr.trim()}`);
}

export async function lookAtMount(client: Server, volume: string): Promise<ClientSight> {
  const script = `
    at=$(mktemp -d "$1/look-XXXXXX") || exit 0
    for n in $(seq ${files}); do
      echo "file $n" >"$at/$n"
      for file in "$at/$n" "$1${keptDirectory}/$n"; do
        read -r line <"$file" || { echo "$file cannot be read" >&2; continue; }
        [ "$line" = "file $n" ] || echo "$file has: $line"
      done
    done
    rm -r "$at"`;
  const mountPoint = mountPointOf(volume);
  const looked = await client.run(['timeout', `${patienceSeconds}`, 'sh', '-c', script, 'sh', mountPoint]);
  await expectIntact(() => ok(looked.stdout === '', looked.stdout));
  const errors = new Set(looked.stderr.split('\n').filter((line) => line !== ''));
  if (looked.code === 124) errors.add(`no answer within ${patienceSeconds} s`);
  const space = errors.size > 0 ? { sizeBytes: 0, freeBytes: 0 } : await spaceOf(client, mountPoint);
  return { volume, ...space, errors: [...errors] };
}
