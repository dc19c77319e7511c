// Expands a volume with many directories while a client creates files in one of them: by Mortar, and by add-brick and fix-layout.
import { hourMs } from '../../../shared/lib/time.ts';
import { makeVolume } from '../../lab/machinery/cluster/volume.ts';
import { type MortarLab, startPlan, untilReported } from '../../lab/mortar.ts';
import type { BenchRow } from '../bench.ts';
import { removeVolume } from './remove-volume.ts';

const mostOfHands = 0.6;
const mostBusySeconds = 60;
const mostTimesLonger = 12;
const timeoutMs = 24 * hourMs;

interface Times {
  /** From the approval or the first command to the end. */
  readonly doneSeconds: number;
  /** From the add-brick to the first file of the busy directory on a new brick. */
  readonly busySeconds: number;
}

/** Resolves with the time of its start, ms since 1970. */
type Expand = (mortar: MortarLab, name: string) => Promise<number>;

export async function measureLargeTrees(
  mortar: MortarLab,
  count: number,
  say: (line: string) => void,
): Promise<BenchRow[]> {
  const measure = async (name: string, directories: number, expand: Expand): Promise<Times> => {
    const times = await timeExpansion(mortar, name, directories, expand);
    say(
      `  ${name}, ${directories} directories: done after ${times.doneSeconds} s, busy directory after ${times.busySeconds} s`,
    );
    return times;
  };
  const tenth = await measure('small', Math.round(count / 10), byMortar);
  const whole = await measure('mortar', count, byMortar);
  const hands = await measure('hands', count, byHand);
  const row = (
    what: string,
    own: number,
    besides: string,
    other: number,
    sentence: string,
    isMet: boolean,
  ) => ({
    what: `${count} directories: ${what}`,
    samples: { unit: 's', values: [own] },
    besides: { what: besides, samples: { unit: 's', values: [other] } },
    goal: { sentence, isMet },
  });
  const { doneSeconds, busySeconds } = whole;
  return [
    row(
      'until the expansion is done',
      doneSeconds,
      'add-brick and fix-layout by hand',
      hands.doneSeconds,
      `at most ${mostOfHands} times as long as by hand`,
      doneSeconds <= mostOfHands * hands.doneSeconds,
    ),
    row(
      'until a busy one uses the new bricks',
      busySeconds,
      'by hand',
      hands.busySeconds,
      `within ${mostBusySeconds} s of the add-brick`,
      busySeconds <= mostBusySeconds,
    ),
    row(
      'growth of the time with their number',
      doneSeconds,
      'a tenth of the directories',
      tenth.doneSeconds,
      `at most ${mostTimesLonger} times as long`,
      doneSeconds <= mostTimesLonger * tenth.doneSeconds,
    ),
  ];
}

const byMortar: Expand = async (mortar, name) => {
  const id = await startPlan(mortar, `/v1/volumes/${name}/plans`, { goal: 'grow' });
  const isDone = async () => (await mortar.get(`/v1/plans/${id}`)).status === 'done';
  await mortar.until(`${id} to be done`, isDone, timeoutMs);
  return (await mortar.get(`/v1/plans/${id}`)).startedAt;
};

const byHand: Expand = async ({ lab }, name) => {
  const beganAt = Date.now();
  const bricks = lab.servers.map((server) => `${server.name}:/bricks/b2/${name}-2`);
  await lab.server(1).sh(
    `gluster --mode=script volume add-brick ${name} ${bricks.join(' ')}
     gluster volume rebalance ${name} fix-layout start
     until [ "$(gluster volume rebalance ${name} status | grep -c completed)" = ${bricks.length} ]; do sleep 2; done`,
    { timeoutMs },
  );
  return beganAt;
};

/** Each directory has ten children. Prints the path of the one in the middle. */
const makeTree = (count: number) => `python3 - <<'END'
import os
paths = ['tree']
for n in range(1, ${count}): paths.append(f'{paths[(n - 1) // 10]}/{n}')
for path in paths: os.mkdir(path)
print(paths[${count} // 2])
END`;

async function timeExpansion(mortar: MortarLab, name: string, count: number, expand: Expand): Promise<Times> {
  const first = mortar.lab.server(1);
  const { mountPoint } = await makeVolume(mortar.lab.servers, {
    name,
    shape: 'replica 3',
    slot: '/bricks/b1',
  });
  const busy = (await first.sh(`cd ${mountPoint}; ${makeTree(count)}`, { timeoutMs })).trim();
  await untilReported(mortar, name, 3);
  const brick = `/bricks/b2/${name}-2`;
  const [busyMs, doneMs] = await Promise.all([
    first.sh(
      `n=0 addedAt=
       until [ -n "$(find ${brick}/${busy} -maxdepth 1 -type f -size +0 2>/dev/null)" ]; do
         [ -n "$addedAt" ] || [ ! -d ${brick}/.glusterfs ] || addedAt=$(date +%s%3N)
         n=$((n + 1)); echo $n >${mountPoint}/${busy}/file$n; sleep 0.5
       done
       echo $(($(date +%s%3N) - addedAt))`,
      { timeoutMs },
    ),
    expand(mortar, name).then((beganAt) => Date.now() - beganAt),
  ]);
  await removeVolume(mortar, name, mountPoint);
  const inSeconds = (ms: number): number => Math.round(ms / 100) / 10;
  return { doneSeconds: inSeconds(doneMs), busySeconds: inSeconds(Number(busyMs)) };
}
