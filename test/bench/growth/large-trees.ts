// Expands a volume with many directories while a client creates files in one of them: by Mortar, and by add-brick and fix-layout.
import { hourMs } from '../../../shared/lib/time.ts';
import { makeVolume, type Shape, shapes } from '../../lab/machinery/cluster/volume.ts';
import { type MortarLab, startPlan, untilReported } from '../../lab/mortar.ts';
import type { BenchRow } from '../bench.ts';
import { removeVolume } from './remove-volume.ts';

const mostOfHands = 0.15;
const mostWaitSeconds = 5;
/** The creation of files varies by this much between runs. */
const createTolerance = 1.1;
const timeoutMs = 24 * hourMs;

export interface Trees {
  readonly count: number;
  readonly shapes: readonly Shape[];
}

interface Times {
  /** From the approval or the first command to the end. */
  readonly doneSeconds: number;
  /** The longest call of the client meanwhile. */
  readonly waitSeconds: number;
  /** For 1,000 files in a new directory afterwards. */
  readonly createSeconds: number;
}

/** Resolves with the time of its start, ms since 1970. */
type Expand = (mortar: MortarLab, name: string, shape: Shape) => Promise<number>;

export async function measureLargeTrees(
  mortar: MortarLab,
  trees: Trees,
  say: (line: string) => void,
): Promise<BenchRow[]> {
  const { count } = trees;
  const rows: BenchRow[] = [];
  const waits: number[] = [];
  const seconds = (value: number) => ({ unit: 's', values: [value] });
  const measure = async (name: string, shape: Shape, directories: number, expand: Expand): Promise<Times> => {
    const times = await timeExpansion(mortar, name, shape, directories, expand);
    say(`  ${name}, ${shape}, ${directories} directories: ${JSON.stringify(times)}`);
    return times;
  };
  for (const shape of trees.shapes) {
    const own = await measure('mortar', shape, count, byMortar);
    const hands = await measure('hands', shape, count, byHand);
    waits.push(own.waitSeconds);
    const row = (what: string, key: keyof Times, mostTimes: number): BenchRow => ({
      what: `${shape}, ${count} directories: ${what}`,
      samples: seconds(own[key]),
      besides: { what: 'add-brick and fix-layout by hand', samples: seconds(hands[key]) },
      goal: {
        sentence: `at most ${mostTimes} times as long as by hand`,
        isMet: own[key] <= mostTimes * hands[key],
      },
    });
    rows.push(row('until the expansion is done', 'doneSeconds', mostOfHands));
    rows.push(row('1,000 new files afterwards', 'createSeconds', createTolerance));
  }
  const { waitSeconds } = await measure('large', 'replica 3', 10 * count, untilReleased);
  const goal = { sentence: `at most ${mostWaitSeconds} s`, isMet: waitSeconds <= mostWaitSeconds };
  return [
    ...rows,
    {
      what: `replica 3, ${10 * count} directories: longest call of a client`,
      samples: seconds(waitSeconds),
      besides: { what: 'a tenth of the directories', samples: seconds(waits[0] ?? 0) },
      goal,
    },
  ];
}

const byMortar: Expand = async (mortar, name) => {
  const id = await startPlan(mortar, `/v1/volumes/${name}/plans`, { goal: 'grow' });
  const isDone = async () => (await mortar.get(`/v1/plans/${id}`)).status === 'done';
  await mortar.until(`${id} to be done`, isDone, timeoutMs);
  return (await mortar.get(`/v1/plans/${id}`)).startedAt;
};

/** Clients wait only until the fix-layout, which would take most of the time. */
const untilReleased: Expand = async (mortar, name, shape) => {
  await mortar.send('PATCH', `/v1/volumes/${name}/policy`, { rebalance: 'none' });
  return byMortar(mortar, name, shape);
};

const byHand: Expand = async ({ lab }, name, shape) => {
  const beganAt = Date.now();
  const bricks = lab.servers
    .slice(0, shapes[shape].bricks)
    .map((server) => `${server.name}:/bricks/b2/${name}-2`);
  await lab.server(1).sh(
    `gluster --mode=script volume add-brick ${name} ${bricks.join(' ')}
     gluster volume rebalance ${name} fix-layout start
     until [ "$(gluster volume rebalance ${name} status | grep -c completed)" = ${bricks.length} ]; do sleep 2; done`,
    { timeoutMs },
  );
  return beganAt;
};

/** Writes a tree as GlusterFS would, but a hundred times as fast. Each directory has ten children. Prints the path of the one in the middle. */
const makeTree = (count: number) => `python3 - <<'END'
import os, random, uuid
random.seed(1)
made = [('.', '00000000-0000-0000-0000-000000000001')]
for n in range(1, ${count} + 1):
    (above, parent), gfid = made[(n + 8) // 10], uuid.UUID(int=random.getrandbits(128), version=4)
    path, store = f'{above}/{n}', f'.glusterfs/{gfid.hex[:2]}/{gfid.hex[2:4]}'
    os.mkdir(path); os.makedirs(store, 0o700, True); os.symlink(f'../../{parent[:2]}/{parent[2:4]}/{parent}/{n}', f'{store}/{gfid}')
    os.setxattr(path, 'trusted.gfid', gfid.bytes)
    os.setxattr(path, 'trusted.glusterfs.dht', bytes(12) + b'\\xff' * 4)
    os.setxattr(path, 'trusted.glusterfs.mdata', b'\\1' + bytes(8) + ((1700000000).to_bytes(8, 'big') + bytes(8)) * 3)
    made.append((path, str(gfid)))
print(made[${count} // 2][0])
END`;

/** Prints the longest call, and then the time for the new files. */
const client = (busy: string) => `python3 - <<'END'
import os, time
def timed(paths):
    began = time.monotonic()
    for path in paths: open(path, 'w').close()
    return time.monotonic() - began
longest = 0
while not os.path.exists('/run/expanded'):
    longest = max(longest, timed([f'${busy}/{time.time()}'])); time.sleep(0.1)
os.remove('/run/expanded'); os.mkdir('new')
print(longest, min(timed([f'new/{turn}-{n}' for n in range(1000)]) for turn in range(3)))
END`;

async function timeExpansion(
  mortar: MortarLab,
  name: string,
  shape: Shape,
  count: number,
  expand: Expand,
): Promise<Times> {
  const first = mortar.lab.server(1);
  const holders = mortar.lab.servers.slice(0, shapes[shape].bricks);
  const { mountPoint } = await makeVolume(holders, { name, shape, slot: '/bricks/b1' });
  const [busy = ''] = await Promise.all(
    holders.map((server) => server.sh(`cd /bricks/b1/${name}-1; ${makeTree(count)}`, { timeoutMs })),
  );
  await untilReported(mortar, name, holders.length);
  const [output, doneMs] = await Promise.all([
    first.sh(`cd ${mountPoint}; ${client(busy.trim())}`, { timeoutMs }),
    expand(mortar, name, shape)
      .then((beganAt) => Date.now() - beganAt)
      .finally(() => first.sh('touch /run/expanded')),
  ]);
  await removeVolume(mortar, name, mountPoint);
  const [doneSeconds = 0, waitSeconds = 0, createSeconds = 0] = [
    doneMs / 1_000,
    ...output.split(' ').map(Number),
  ].map((each) => Math.round(100 * each) / 100);
  return { doneSeconds, waitSeconds, createSeconds };
}
