// How long the repair of a fenced brick takes to find what has changed among many files.
import { assert } from '../../shared/lib/assert.ts';
import { makeVolume } from '../lab/machinery/cluster/volume.ts';
import { startMortarLab } from '../lab/mortar.ts';
import { type Bench, medianOf } from './bench.ts';

const fullEntries = 1_000_000;
const brick = '/bricks/b1/films-1';
const patiently = { timeoutMs: 3_600_000 };

/** Writes the same files, with their gfids, handles and times, directly to each brick. */
const fill = `
import hashlib, os, sys, uuid
os.chdir('${brick}')
times = bytes.fromhex('01' + '00' * 8 + ((10 ** 9).to_bytes(8, 'big').hex() + '00' * 8) * 3)
def mark(path):
    gfid = uuid.UUID(bytes=hashlib.md5(path.encode()).digest(), version=4)
    os.setxattr(path, 'trusted.gfid', gfid.bytes); os.setxattr(path, 'trusted.glusterfs.mdata', times)
    handle = f'.glusterfs/{gfid.hex[:2]}/{gfid.hex[2:4]}/{gfid}'
    os.makedirs(os.path.dirname(handle), exist_ok=True)
    return handle
for n in range(int(sys.argv[1])):
    top = f'd{n // 100}'
    if n % 100 == 0: os.mkdir(top); os.symlink(f'../../00/00/{uuid.UUID(int=1)}/{top}', mark(top))
    path = f'{top}/document-{n}.txt'
    os.close(os.open(path, os.O_CREAT, 0o644)); os.link(path, mark(path))`;

export const repair: Bench = {
  name: 'repair',
  question: 'How long does a fenced brick with many files stay down for its repair?',
  isOnlyByName: true,
  async run(say, isShort) {
    const entries = Number(process.env.MORTAR_BENCH_ENTRIES ?? (isShort ? 20_000 : fullEntries));
    const mortar = await startMortarLab({
      ...{ name: 'bench-repair', say, servers: 3, slots: ['/bricks/b1'] },
      diskSizeBytes: 2 ** 30 + 4_096 * entries,
    });
    const [{ servers }, server] = [mortar.lab, mortar.lab.server(1)];
    const timed = async (work: Promise<string>, check: RegExp): Promise<number> => {
      const beganAt = performance.now();
      const output = await work;
      assert(check.test(output), output);
      return (performance.now() - beganAt) / 1_000;
    };
    try {
      await makeVolume(servers, { name: 'films', shape: 'replica 3', slot: '/bricks/b1' });
      for (const each of servers) {
        await each.sh('systemctl stop mortar-agent mortar-privileged');
        await each.sh(`python3 - ${entries}`, { input: fill, ...patiently });
      }
      const volumeId = await server.sh("sed -n 's/^volume-id=//p' /var/lib/glusterd/vols/films/info");
      await server.sh(`kill $(cat /run/gluster/vols/films/gluster1-*.pid)
        mount -t tmpfs -o ro mortar-fence-unproved ${brick}/.glusterfs/indices`);
      const place = {
        volume: 'films',
        volumeId: volumeId.trim(),
        brick,
        storeDirectory: '/var/lib/glusterd',
      };
      const task = JSON.stringify({
        task: 'mend-brick',
        input: { ...place, since: Date.now(), isCopy: false },
      });
      const reader = 'unshare -m --propagation slave /usr/lib/mortar/bin/node /usr/lib/mortar/reader.mjs';
      const byHand = "find /mnt/films -type f -printf '%C@\\n' | wc -l";
      const [own, reference]: [number[], number[]] = [[], []];
      for (let run = 0; run < (entries < fullEntries ? 2 : 1); run += 1) {
        own.push(
          await timed(server.sh(reader, { input: `${task}\n`, ...patiently }), /"changed":0,"left":0/),
        );
        reference.push(await timed(server.sh(byHand, patiently), new RegExp(`^${entries}\n`)));
        say(`  ${own.at(-1)?.toFixed(1)} s, and ${reference.at(-1)?.toFixed(1)} s by hand`);
      }
      const samples = { unit: 's', values: own };
      const isMet = (medianOf(samples) * fullEntries) / entries <= 60;
      return [
        {
          ...{ what: `${entries} files, repair of a fenced brick`, samples },
          besides: { what: 'find through a mount', samples: { unit: 's', values: reference } },
          goal: isShort ? null : { sentence: 'at most a minute for a million files', isMet },
        },
      ];
    } finally {
      await mortar.stop();
    }
  },
};
