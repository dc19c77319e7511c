// Gives each directory a layout with the new bricks, from one mount. That saves the crawl of GlusterFS by all servers. It can end at any
// point, because old and new layouts work side by side.
import { readFileSync } from 'node:fs';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import { dayMs } from '../../../../../shared/lib/time.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { attribute, layoutShareIn } from '../../../brick/attributes.ts';
import { asUuid, rootGfid } from '../../../brick/handles.ts';
import { setAttribute } from '../../../brick/system-calls.ts';
import { openTree, type Tree } from '../../../brick/tree.ts';
import { batchesOf, fixDirectories } from '../../../mount/fix-directories.ts';
import { asGluster, type MountSpec, withMount } from '../../../mount/mount.ts';
import type { WholeGraph } from '../../../mount/volume-graph.ts';
import { graphOf, type Pool, patiently } from './pool.ts';

const wholeLayout = '000000010000000000000000ffffffff';
/** Enough for a brick that restarts. After a longer fault, the plan waits for the gates of a fix-layout. */
const mostAttempts = 6;
/** Shares are rounded, and some filesystems vary in size. */
const shareTolerance = 1.01;

/** GlusterFS omits it while a volume has one subvolume. Clients would then give the root a new layout, and reset its permissions. */
export async function giveRootLayout(pool: Pool, brick: string): Promise<void> {
  const { staying, setSize } = pool.request;
  if (staying.length > setSize || shareOf(openTree(brick), rootGfid) !== undefined) return;
  const { path: volfile, bricks } = await graphOf(pool);
  if (bricks.length > setSize) throw new MortarError('conflict', 'it was expanded meanwhile');
  const source = { volfile, part: bricks[0]?.subvolume ?? '' };
  await withMount({ source, options: [asGluster], bricks: 'awaited' }, runCommand, async ({ root }) =>
    openTree(root).at('.', {}, (_, file) => setAttribute(file, attribute.layout, wholeLayout)),
  );
}

/** `gfids` begins with the root. `brick` is an old one on this server. Throws MortarError unless all layouts were fixed. */
export async function fixLayouts(
  pool: Pool,
  brick: string,
  gfids: Iterable<string>,
  report: (done: number) => Promise<void>,
): Promise<void> {
  const batches = batchesOf(gfids);
  let [batch, done] = [batches.next().value, 0];
  await patiently(mostAttempts, () =>
    withFixer(pool, async (fixAll) => {
      for (; batch !== undefined; batch = batches.next().value) {
        await fixAll(batch);
        expectFixed(openTree(brick, pool.request.volumeId), batch);
        done += batch.length;
        await report(done);
      }
    }),
  );
}

/**
 * For the last moment of a hold. A client never reads the layout of a working directory again. If that is outdated, each new file there
 * takes two attempts, and the second one fails with EIO if it meets a subvolume below cluster.min-free-disk.
 */
export async function fixBeforeSwitch(pool: Pool, gfids: readonly string[]): Promise<void> {
  if (gfids.length > 0) await withFixer(pool, (fixAll) => fixAll(gfids));
}

async function withFixer(
  pool: Pool,
  use: (fixAll: (gfids: readonly string[]) => Promise<void>) => Promise<void>,
): Promise<void> {
  const { path: volfile, distribute: part } = await plannedGraph(pool);
  const options = [asGluster, '--aux-gfid-mount'];
  const spec: MountSpec = { source: { volfile, part }, options, bricks: 'awaited', lifeMs: 30 * dayMs };
  await withMount(spec, runCommand, ({ root }) =>
    use(async (gfids) => {
      await plannedGraph(pool);
      const state = readFileSync(`${root}/.meta/graphs/active/${part}/private`, 'utf8');
      if (/^subvolume_status.*= 0$/m.test(state))
        throw new MortarError('command-failed', 'the mount has not reached all subvolumes');
      await fixDirectories(root, gfids);
    }),
  );
}

/** The mount does not follow later changes, and must not put leaving bricks into a layout. */
async function plannedGraph(pool: Pool): Promise<WholeGraph> {
  const { staying, added } = pool.request;
  const graph = await graphOf(pool);
  if (
    graph.bricks.length === staying.length + added.length &&
    !graph.bricks.some(({ isLeaving }) => isLeaving)
  )
    return graph;
  throw new MortarError('conflict', 'the volume has other bricks than planned');
}

/** GlusterFS also reports success if it has skipped a directory. A brick has the same share in all new layouts. */
function expectFixed(tree: Tree, gfids: readonly string[]): void {
  const share = shareOf(tree, rootGfid) ?? 1;
  const old =
    share === 1 ? rootGfid : gfids.find((gfid) => (shareOf(tree, gfid) ?? 0) > share * shareTolerance);
  if (old !== undefined)
    throw new MortarError('conflict', `the directory ${asUuid(old)} has kept its layout`);
}

function shareOf(tree: Tree, gfid: string): number | undefined {
  return (
    tree.at({ gfid }, { attributes: [attribute.layout] }, ({ attributes }) => layoutShareIn(attributes)) ??
    undefined
  );
}
