// Restarts glusterd while its bricks keep running. To make it copy a volume, its own version of it is set to 0, as if it had missed a
// change. Deleting the volume's directory instead would leave its bricks running unchanged, and its snapshots without a parent.
import { describeError, MortarError } from '../../../../shared/lib/errors.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { findBrickProcess } from '../../gluster/gluster-processes.ts';
import type { Store } from '../../gluster/read-store.ts';
import { hasMultiplexing, type StoredBrick } from '../../gluster/read-store.ts';
import { runInUnit } from '../../host/run-in-unit.ts';
import type { StepEdges } from '../verb.ts';
import { type Applied, refused, type Verb } from '../verb.ts';
import { changeLines, type LineChange, lacksLine, readStoreOf, saveFromStore } from './change-store.ts';
import { withoutGlusterd } from './glusterd-unit.ts';
import { endHealDaemons, listHealDaemons } from './heal-daemons.ts';
import { acceptedState, blamePeerFiles, readPeerFiles } from './peer-files.ts';
import { restoreHealDaemon } from './restore-heal-daemon.ts';

/** As after an upgrade, glusterd writes the files that configure its bricks, and ends. They read these when it is back. */
const rewriteVolfiles = {
  script: "exec glusterd --xlator-option '*.upgrade=on' -N",
  args: [],
  timeoutMs: 60_000,
  maxOutputBytes: 64 * 1024,
};

export const restartGlusterd: Verb<'restart-glusterd'> = {
  // Only the reports of the peers show whether they have accepted this server.
  isDone: () => Promise.resolve(false),

  async apply(step, edges): Promise<Applied> {
    const store = await readStoreOf(step.uuid, edges);
    const [damage = (await blamePeerFiles(edges))?.message] = store.unread.values();
    if (damage !== undefined) return refused(`glusterd might not start again: ${damage}`);
    const peers = [...(await readPeerFiles(edges))].flatMap(([uuid, text]) =>
      text?.split('\n').includes(acceptedState) ? [] : { path: `peers/${uuid}`, line: acceptedState },
    );
    const files = [...peers, ...(await findWrongPorts(store, edges))].map(({ path }) => path);
    const volumes = [...step.copied.map(({ volume }) => volume), ...step.recounted];
    await saveFromStore([...files, ...volumes.map((name) => `vols/${name}`)], edges);
    try {
      await withoutGlusterd(async () => {
        // glusterd would replace only the one that it knows.
        await endHealDaemons(await listHealDaemons(store.uuid, edges), edges);
        // glusterd may have started a brick meanwhile.
        const ports = await findWrongPorts(store, edges);
        await changeLines([...ports, ...volumeChanges(step, store), ...peers], edges);
        // Its exit code is 15 on success.
        if (step.recounted.length > 0) await runInUnit(rewriteVolfiles, edges.runCommand);
      }, edges);
    } catch (error) {
      if (!(error instanceof MortarError)) throw error;
      return { kind: 'failed', message: describeError(error) };
    }
    // A copy replaces the daemon again, and is followed by another restart.
    const note = step.copied.length > 0 ? '' : await restoreHealDaemon(edges);
    return { kind: 'begun', message: `restarted glusterd${note}` };
  },
};

function volumeChanges({ copied, recounted }: StepOf<'restart-glusterd'>, store: Store): LineChange[] {
  const bricks = ownBricks(store).filter(({ volume }) => recounted.some((name) => name === volume));
  return [
    ...copied.map(({ volume }) => ({ path: `vols/${volume}/info`, line: 'version=0' })),
    // glusterd reads the ID of a filesystem again only if it is 0.
    ...bricks.map(({ file }) => ({ path: file, line: 'brick-fsid=0' })),
  ];
}

/**
 * A glusterd that finds a brick running gives clients the port in its store. But it does not store the ports of bricks that it has started
 * after copying their volume, so a restart without the bricks would make these unreachable. Returns the corrections for the running bricks
 * of this server.
 */
async function findWrongPorts(store: Store, edges: StepEdges): Promise<LineChange[]> {
  const isMultiplexed = await hasMultiplexing(edges);
  const changes: LineChange[] = [];
  for (const brick of ownBricks(store)) {
    const port = (await findBrickProcess(brick, isMultiplexed, edges))?.port;
    const change = { path: brick.file, line: `listen-port=${port}` };
    if (port && (await lacksLine(change, edges))) changes.push(change);
  }
  return changes;
}

/** Returns the bricks of this server, each with its file in the store. */
function ownBricks({ uuid, volumes }: Store): (StoredBrick & { volume: string; file: string })[] {
  return volumes.flatMap(({ name, bricks }) =>
    bricks
      .filter(({ peer }) => peer === uuid)
      .map((brick) => ({
        ...brick,
        volume: name,
        file: `vols/${name}/bricks/${brick.host}:${brick.path.replaceAll('/', '-')}`,
      })),
  );
}
