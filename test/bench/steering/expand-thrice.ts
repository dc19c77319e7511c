// Expands a volume three times on one server, each time at 80%, while two clients race. The bricks of a subvolume share a disk.
import { mark, markRoot, visit } from '../../../agent/privileged/directories/change-directories.ts';
import { allGfids, listDirectories } from '../../../agent/privileged/directories/list-directories.ts';
import { steerDirectories } from '../../../agent/privileged/directories/steer-directories.ts';
import { parseVolumeInfo } from '../../../agent/privileged/gluster/parse-volume-info.ts';
import { present } from '../../../shared/lib/assert.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { type Shape, shapes, spaceOf } from '../../lab/machinery/cluster/volume.ts';
import type { Server } from '../../lab/machinery/servers/server.ts';

export interface Expanded {
  readonly races: number;
  readonly errors: readonly string[];
  readonly damage: readonly string[];
  /** Of each old subvolume, before each later expansion. */
  readonly freePercents: readonly number[];
}

export async function expandThrice(
  server: Server,
  shape: Shape,
  name: 'fixed' | 'steered',
): Promise<Expanded> {
  const { args, bricks } = shapes[shape];
  const sh = (script: string) => server.sh(script, { timeoutMs: 1_800_000 });
  const gluster = (words: string) => sh(`gluster --mode=script volume ${words}`);
  const racers = (action: string) =>
    sh(`python3 /opt/racers.py ${name} ${action} ${(3 / bricks) * 1024 ** 2}`);
  const mount = (n: number) =>
    sh(`mkdir -p /mnt/${name}-${n}; mount -t glusterfs localhost:/${name} /mnt/${name}-${n}; sleep 2`);
  const setOn = (disk: number) =>
    [1, 2, 3]
      .slice(0, bricks)
      .map((n) => `${server.host}:/bricks/${name}${disk}/${name}-${n}`)
      .join(' ');
  const runCommand: RunCommand = async ({ file, args: words, timeoutMs, input = '' }) => ({
    ...{ signal: null, isTimedOut: false, durationMs: 0 },
    ...(await server.run([file, ...words], { timeoutMs, input })),
  });

  await gluster(`create ${name} ${args.join(' ')} ${setOn(0)} force`);
  await gluster(`set ${name} cluster.lookup-optimize off`);
  await gluster(`start ${name}`);
  await Promise.all([mount(1), mount(2)]);
  await racers('begin');
  const volume = present(parseVolumeInfo(await gluster(`info ${name} --xml`)).read[0], name);
  const directories = () => listDirectories(volume, allGfids, runCommand);
  await markRoot(volume, runCommand);
  await mark(volume, await directories(), runCommand);

  async function changeLayout(old: readonly number[]): Promise<void> {
    // Like a plan, this starts a task again that has failed.
    await sh(`for attempt in 1 2 3; do
      gluster volume rebalance ${name} fix-layout start
      while gluster volume rebalance ${name} status | grep -q progress; do sleep 2; done
      if gluster volume rebalance ${name} status | grep -q completed; then exit; fi
    done; exit 1`);
    if (name === 'steered')
      await steerDirectories(volume, old, () => true, { runCommand, advance: () => {} });
    await sh(`rm /tmp/${name}.changing`);
  }

  const freePercents: number[] = [];
  for (const old of [[0], [0, 1], [0, 1, 2]]) {
    await gluster(`add-brick ${name} ${setOn(old.length)} force`);
    await sh(`touch /tmp/${name}.changing; sleep 4`);
    await visit(volume, await directories(), runCommand);
    await Promise.all([racers('race'), changeLayout(old)]);
    for (const disk of old) {
      const { freeBytes, sizeBytes } = await spaceOf(server, `/bricks/${name}${disk}`);
      freePercents.push((100 * freeBytes) / sizeBytes);
    }
  }
  await mount(3);
  return { ...JSON.parse(await racers('check')), freePercents };
}
