// Bricks and sets are found by their types, whatever the options and the name of the volume are.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { VolumeInfo } from '../../../../agent/privileged/gluster/parse-volume-info.ts';
import { holdScript } from '../../../../agent/privileged/mount/scripts.ts';
import { readGraph } from '../../../../agent/privileged/mount/volume-graph.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { clientVolfile } from '../gluster/client-volfile.ts';

function directoryWith(files: Record<string, string>): string {
  const top = mkdtempSync(join(tmpdir(), 'mortar-graph-'));
  onTestFinished(() => rmSync(top, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(top, path)), { recursive: true });
    writeFileSync(join(top, path), text);
  }
  return top;
}

function volumeOf(counts: Partial<VolumeInfo>): VolumeInfo {
  const bricks = [0, 1, 2, 3, 4, 5].map((at) => ({
    host: `gluster${(at % 3) + 1}`,
    path: `/bricks/b${Math.floor(at / 3)}`,
    isArbiter: counts.arbiterCount === 1 && at % 3 === 2,
  }));
  return { name: 'acme-client', replicaCount: 1, disperseCount: 0, bricks, ...counts } as VolumeInfo;
}

function graphOf(volfile: string, volume: VolumeInfo) {
  const storeDirectory = directoryWith({ 'vols/acme-client/trusted-acme-client.tcp-fuse.vol': volfile });
  return readGraph(volume.name, { filesystem: systemFilesystem, storeDirectory }, volume);
}

test.each<[Partial<VolumeInfo>, string]>([
  [{ replicaCount: 3 }, 'acme-client-replicate-1'],
  [{ replicaCount: 3, arbiterCount: 1 }, 'acme-client-replicate-1'],
  [{ disperseCount: 3 }, 'acme-client-disperse-1'],
  [{}, 'acme-client-client-5'],
])('a translator above each set hides no brick of %j', async (counts, subvolume) => {
  const volume = volumeOf(counts);
  const graph = await graphOf(clientVolfile(volume, { between: 'performance/readdir-ahead' }), volume);
  expect(graph).toMatchObject({ top: 'acme-client', distribute: 'acme-client-dht' });
  expect(graph.bricks.slice(5)).toEqual([
    {
      client: 'acme-client-client-5',
      subvolume,
      spec: 'gluster3:/bricks/b1',
      isArbiter: 'arbiterCount' in counts,
    },
  ]);
});

const three = volumeOf({ replicaCount: 3 });

test.each<[string, VolumeInfo]>([
  ['fewer bricks', { ...three, bricks: three.bricks.slice(0, 3) }],
  ['another order', { ...three, bricks: three.bricks.toReversed() }],
  ['other sets', volumeOf({ replicaCount: 2 })],
  ['an arbiter', volumeOf({ replicaCount: 3, arbiterCount: 1 })],
])('a graph with %s is refused', (_, other) =>
  expect(graphOf(clientVolfile(other), three)).rejects.toThrow('does not have the bricks of acme-client'),
);

test('only bricks count as unconnected', () => {
  const parts: [string, string, string, number][] = [
    ['acme-client-dht', 'cluster/distribute', '', 0],
    ['acme-client-snapd-client', 'protocol/client', 'snapd-acme-client', 0],
    ['acme-client-client-0', 'protocol/client', '/b', 1],
    ['acme-client-client-1', 'protocol/client', '/down', 0],
  ];
  const files = parts.flatMap(([name, type, path, connected]) =>
    Object.entries({
      type,
      'options/remote-host': 'gluster1',
      'options/remote-subvolume': path,
      private: `connected = ${connected}`,
    }).map(([file, text]) => [`mount/.meta/graphs/active/${name}/${file}`, `${text}\n`]),
  );
  const script = `set -e; top=. attempts=1; ${holdScript.split('systemd-notify')[0]} echo $missed`;
  const list = (cwd: string): string => execFileSync('sh', ['-c', script], { cwd, encoding: 'utf8' });
  expect(list(directoryWith(Object.fromEntries(files)))).toBe('gluster1:/down\n');
  expect(() => list(directoryWith({}))).toThrow();
});
