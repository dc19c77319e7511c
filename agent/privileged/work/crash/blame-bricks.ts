// Makes GlusterFS heal entries of some replicas from the others of their set. A mount that cannot reach these bricks applies changes without an
// effect, so GlusterFS sets its own marks under its own locks, also on open files.
// Blaming the wrong brick destroys the good copy, and a blamed brick loses the names of a marked directory that only it has.

import { MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { type Clock, wait } from '../../../../shared/runtime/clock.ts';
import { onOneLine } from '../../../../shared/runtime/run-command.ts';
import { attribute } from '../../brick/attributes.ts';
import { type GraphBrick, partnersOf } from '../../gluster/parse-client-graph.ts';
import { withMounts } from '../../mount/fresh-mounts.ts';
import { absentBrick, type MountEdges } from '../../mount/volume-graph.ts';

/** By gfid, which no rename changes. For a missing or extra name, mark the `names` of its directory. */
export interface Marks {
  /** Only regular files. */
  readonly content: readonly string[];
  /** Owner, mode and attributes. */
  readonly metadata: readonly string[];
  /** Only directories. This includes their metadata. */
  readonly names: readonly string[];
}

export interface BlameEdges extends MountEdges {
  readonly clock: Clock;
}

/** Each kind of `Marks` must fit on a command line. */
export const mostMarks = 1_000;

const limits = { timeoutMs: 4 * minuteMs, maxOutputBytes: 1024 * 1024 };
/** Bricks accept it and store nothing. A real attribute could be healed before its removal. */
const ignoredAttribute = 'glusterfs.internal-ctx';
/** Only the mount of an add-brick may set `attribute.replaceBrick`. It also passes quotas and read-only volumes. */
const internalClient = '--client-pid=-12';

/**
 * `blamed` are of one set, whose other bricks have all its files. Returns the gfids that could not be marked, each with the error; that
 * includes deleted ones. The marks wait for an index heal. Throws MortarError if a brick that is not blamed does not respond.
 */
export function blameBricks(
  blamed: readonly GraphBrick[],
  marks: Marks,
  edges: BlameEdges,
): Promise<Map<string, string>> {
  return withBlamingMount(blamed, edges, async (root) => {
    const failed = new Map<string, string>();
    async function run(file: string, args: readonly string[], gfids: readonly string[]): Promise<void> {
      const left = gfids.filter((gfid) => !failed.has(gfid));
      if (left.length === 0) return;
      const paths = left.map((gfid) => `${root}/.gfid/${gfid}`);
      const { code, stderr } = await edges.runCommand({ file, args: [...args, ...paths], ...limits });
      if (code === 0) return;
      const errors = [...stderr.matchAll(/\/\.gfid\/([0-9a-f-]{36}).*: (.+)$/gm)];
      if (code !== null && errors.length === 0 && left.length === 1)
        failed.set(left.join(), onOneLine(stderr, 300));
      else if (code === null || errors.length === 0)
        throw new MortarError(
          'command-failed',
          `cannot mark files: ${onOneLine(stderr, 300) || 'no response'}`,
        );
      for (const [, gfid = '', error = ''] of errors) failed.set(gfid, error);
    }

    for (const { client } of blamed)
      await run('setfattr', ['-h', '-n', attribute.replaceBrick, '-v', client], marks.names);
    await run('sync', [], marks.content);
    await run('setfattr', ['-h', '-n', ignoredAttribute, '-v', '1'], marks.metadata);
    return failed;
  });
}

/** Calls `use` with the root of a mount of the set. Each change through it blames the bricks, and needs all others. */
function withBlamingMount<T>(
  blamed: readonly GraphBrick[],
  edges: BlameEdges,
  use: (root: string) => Promise<T>,
): Promise<T> {
  const [first] = blamed;
  const others = first === undefined ? [] : partnersOf(edges.graph, first);
  const good = others.filter(({ client }) => !blamed.some((brick) => brick.client === client));
  if (first === undefined || good.length + blamed.length !== others.length + 1 || good.every(isArbiter))
    throw new MortarError('bad-input', 'the blamed bricks must be in one set, and leave a copy of its files');
  const { subvolume } = first;
  const settings = [
    ...blamed.flatMap(({ client }) => [
      `${client}.remote-host=localhost`,
      `${client}.remote-subvolume=${absentBrick}`,
    ]),
    ...['quorum-type=fixed', 'post-op-delay-secs=0', `quorum-count=${good.length}`, 'eager-lock=off'].map(
      (option) => `${subvolume}.${option}`,
    ),
  ];
  return withMounts(
    edges,
    async ({ rootOf }) => {
      const root = await rootOf(subvolume);
      const idle = await countCalls(root, edges);
      try {
        return await use(root);
      } finally {
        await awaitLastMarks(root, idle, edges);
      }
    },
    [internalClient, ...settings.map((setting) => `--xlator-option=${setting}`)],
  );
}

function isArbiter(brick: GraphBrick): boolean {
  return brick.isArbiter;
}

/** GlusterFS answers a change before it sets its mark. `idle` may include an attempt to reach a blamed brick, so it counts only after a while. */
async function awaitLastMarks(root: string, idle: number, edges: BlameEdges): Promise<void> {
  const { clock } = edges;
  const beganAt = clock.elapsed();
  for (let waitedMs = 0; waitedMs < minuteMs; waitedMs = clock.elapsed() - beganAt) {
    if ((await countCalls(root, edges)) <= (waitedMs < 5_000 ? 1 : idle)) return;
    await wait(clock, 200);
  }
  throw new MortarError('command-failed', 'GlusterFS has not finished its marks');
}

/** Those in progress in the mount, including this one. */
async function countCalls(root: string, { runCommand }: BlameEdges): Promise<number> {
  const { stdout } = await runCommand({ file: 'cat', args: [`${root}/.meta/frames`], ...limits });
  return Number(/"Call_Count": (\d+)/.exec(stdout)?.[1]);
}
