// The throughput of a client of a replica 3 volume, in turns with and without a scrub. All three bricks share the cores of this machine
// with the client, and what they scrub is cached.
import { makeVolume } from '../../lab/machinery/cluster/volume.ts';
import { typeMortar } from '../../lab/machinery/operator/terminal.ts';
import { startMortarLab, untilReported } from '../../lab/mortar.ts';
import type { Samples } from '../bench.ts';

const slot = '/bricks/b1';
const turnSeconds = 10;

/** Writes, syncs and reads a file for one turn, and prints MiB and ms. */
const turn = `began=$(date +%s%3N); done=0
  while [ $(($(date +%s%3N) - began)) -lt ${turnSeconds}000 ]; do
    dd if=/dev/zero of=/mnt/films/load bs=128k count=128 conv=notrunc,fsync status=none
    dd if=/mnt/films/load of=/dev/null bs=128k iflag=direct status=none; done=$((done + 32))
  done; echo $done $(($(date +%s%3N) - began))`;

export async function measureClient(
  say: (line: string) => void,
  turns: number,
): Promise<Record<'during' | 'without', Samples>> {
  const mortar = await startMortarLab({ name: 'bench-scrub', say, servers: 3, slots: [slot] });
  const [during, without]: [number[], number[]] = [[], []];
  const server = mortar.lab.server(1);
  const rate = async (): Promise<number> => {
    const [mebibytes = 0, durationMs = 1] = (await server.sh(turn)).split(' ').map(Number);
    return (1000 * mebibytes) / durationMs;
  };
  const countScrubbing = async (): Promise<number> => {
    // The brackets keep the pattern from matching the command that runs pgrep.
    const found = mortar.lab.servers.map((each) => each.run(['pgrep', '-f', 'reader.mjs scrub-lis[t]']));
    return (await Promise.all(found)).filter(({ code }) => code === 0).length;
  };
  try {
    await makeVolume(mortar.lab.servers, { name: 'films', shape: 'replica 3', slot });
    // Each name is read, so the scrub outlasts a turn.
    await server.sh(`cd /mnt/films; head -c 64M /dev/urandom >0; for n in $(seq 50); do ln 0 $n; done`);
    await untilReported(mortar, 'films', 3);
    for (let at = 0; at < turns; at += 1) {
      without.push(await rate());
      await typeMortar(mortar, 'scrub films --content --no-wait');
      await mortar.until('all bricks to scrub', async () => (await countScrubbing()) === 3);
      during.push(await rate());
      const left = await countScrubbing();
      say(`  ${without.at(-1)?.toFixed(1)} MiB/s without a scrub, ${during.at(-1)?.toFixed(1)} with it`);
      if (left < 3) throw new Error('the scrub has paused during its turn');
      await typeMortar(mortar, 'scrub films --cancel');
      await mortar.until('the scrub to end', async () => (await countScrubbing()) === 0);
    }
  } finally {
    await mortar.stop();
  }
  return { during: { unit: 'MiB/s', values: during }, without: { unit: 'MiB/s', values: without } };
}
