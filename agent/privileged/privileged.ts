// Wires the parts of mortar-privileged together. The process has no network access. It only receives requests through its socket, and only
// performs the actions in the table of verbs.

import { join } from 'node:path';
import { savedRoot } from '../../shared/model/plan/saved-copies.ts';
import type { HealInquiry } from '../../shared/model/report/heal-entries.ts';
import type { ListeningPort } from '../../shared/model/report/network.ts';
import { withDeclared } from '../../shared/model/report/offered-slot.ts';
import { statfs } from '../../shared/runtime/file-calls.ts';
import { createOneAtATime } from '../../shared/runtime/one-at-a-time.ts';
import type { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import { createHealMarks } from './brick/heal-marks.ts';
import { createHealIndexReader } from './brick/read-heal-index.ts';
import type { WithReader } from './brick/run-task.ts';
import { createFirewallPart } from './configuration/firewall/firewall-part.ts';
import { createHostsFile } from './configuration/hosts-file.ts';
import { createDeadContainerFinder } from './configuration/mounts/dead-containers.ts';
import { createConnectionFinder } from './configuration/mounts/mount-connections.ts';
import { createMountsPart } from './configuration/mounts/mounts-part.ts';
import type { ProbeMount } from './configuration/mounts/probe-mount.ts';
import { createMountWatch } from './configuration/mounts/watch-mounts.ts';
import { createNfsPart } from './configuration/nfs/nfs-part.ts';
import { startConfigurationReconciler } from './configuration/reconciler.ts';
import { createRetiredPart } from './configuration/retired/retired-part.ts';
import { readOwnPeer } from './configuration/retired/stop-gluster.ts';
import { createS3Part } from './configuration/s3/s3-part.ts';
import { withDeadDisks } from './disks/dead-disks.ts';
import { type DiskEdges, disksOf } from './disks/disk-edges.ts';
import { watchLateDisks } from './disks/late-disks.ts';
import { markMissingDisks } from './disks/missing-disks.ts';
import { followWsync } from './disks/mount-unit.ts';
import { withNewDisks } from './disks/new-disks.ts';
import { createGlusterCli } from './gluster/gluster-cli.ts';
import type { PrivilegedConfig } from './host/config.ts';
import { openEpochStore } from './host/epoch-store.ts';
import { findUnmountedLines } from './host/fstab-mounts.ts';
import type { HostEdges } from './host/host-edges.ts';
import { openStateDirectory } from './host/open-state-directory.ts';
import { readMounts } from './host/read-mounts.ts';
import { createSystemctl } from './host/systemctl.ts';
import { createJobRunner, type WithRunner } from './jobs/runner.ts';
import { type CountInodes, createHeldCounter } from './observers/count-held.ts';
import { createLeftoverFinder } from './observers/find-leftovers.ts';
import { watchHangingDisks } from './observers/hanging-disks.ts';
import { lookAtBricks } from './observers/look-at-bricks.ts';
import { lookAtDisks } from './observers/look-at-disks.ts';
import { lookAtFirewall } from './observers/look-at-firewall.ts';
import { lookAtGluster } from './observers/look-at-gluster.ts';
import { createInventory } from './observers/look-at-inventory.ts';
import { lookAtThinPools, lookAtVolumeGroups } from './observers/look-at-thin-pools.ts';
import { watchLostDisks } from './observers/lost-disks.ts';
import { createRefusalReader } from './observers/refused-hosts.ts';
import { createRootMeter } from './observers/root-usage.ts';
import { shareLook } from './observers/share-look.ts';
import { createSmartHealth } from './observers/smart-health.ts';
import { createBrickSync } from './observers/sync-new-bricks.ts';
import { watchTaskProcesses } from './observers/task-processes.ts';
import { watchTls } from './observers/tls-problems.ts';
import { watchLayers } from './observers/watch-layers.ts';
import { openJournal } from './orders/journal.ts';
import { createKeyring } from './orders/keyring.ts';
import { createObeyer } from './orders/obey-order.ts';
import type { Entrance } from './orders/socket/unix-socket.ts';
import { createTickets } from './orders/tickets.ts';
import { openAclSearches } from './work/acls/acl-searches.ts';
import { openCrashWatch } from './work/crash/crash-watch.ts';
import type { createGenerations } from './work/crash/generations.ts';
import { createHealHolder } from './work/crash/hold-heals.ts';
import { createLateBrickStarter } from './work/crash/late-bricks.ts';
import { createMendings } from './work/crash/mendings.ts';
import { openHalfMovedSearch } from './work/half-moved/half-moved-search.ts';
import { createHealInspector } from './work/heals/heal-inspector.ts';
import { readKeptHandles, watchHolds } from './work/hold/holds.ts';
import { createLockLister } from './work/locks/lock-lister.ts';
import { openMoves } from './work/moves/moves.ts';
import { createComparisons } from './work/replication/comparisons.ts';
import { createSavedLister } from './work/saved/list-parts.ts';
import { startScanner } from './work/scan/scanner.ts';
import { createUsageRefresher } from './work/scan/usage-refresher.ts';
import { openScrubs } from './work/scrub/scrubs.ts';
import { createWasteKeeper } from './work/waste/waste-keeper.ts';

/** The unit allows 16 threads, and a hanging read blocks one forever. Four remain for orders. */
const maxHungReads = 12;
/** Starting a fix-layout takes 10 s on a healthy pool. An interrupted order is checked when it is repeated. */
const lastOrderLimitMs = 30_000;
/** Time limit for stopping the whole process; the unit's TimeoutStopSec is longer. */
export const releaseLimitMs = 35_000;

export interface PrivilegedEdges
  extends Pick<
      HostEdges,
      'log' | 'clock' | 'runCommand' | 'filesystem' | 'storeDirectory' | 'runDirectory' | 'procDirectory'
    >,
    WithReader {
  config: PrivilegedConfig;
  entrance: Entrance;
  lookAtPorts: () => Promise<ListeningPort[]>;
  /** The gluster program, by name or absolute path. */
  glusterCommand: string;
  /** The hosts file in which Mortar manages a block. */
  hostsPath: string;
  /** glusterd's configuration file, which defines its ports. */
  glusterdVolfile: string;
  probeMount: ProbeMount;
  countInodes: CountInodes;
  createGenerations: typeof createGenerations;
  /** Directories of the kernel, udev and systemd with data about disks. */
  disks: Omit<DiskEdges, 'declared' | keyof HostEdges> & Pick<HostEdges, 'unitDirectory' | 'fstabPath'>;
}

export interface Privileged {
  /** Opens the state and the socket; each part is pushed on `stack` as soon as it exists. */
  start(stack: ReleaseStack): Promise<void>;
}

/** Creates the privileged process from `edges`; does no I/O before `start`. */
export function createPrivileged(edges: PrivilegedEdges): Privileged {
  const { config, log, clock, runCommand, filesystem, storeDirectory, runDirectory, procDirectory } = edges;
  const { server, stateDirectory } = config;
  const host: HostEdges & WithRunner & WithReader = {
    runner: createJobRunner(edges),
    clock,
    log,
    filesystem,
    runCommand,
    runTask: edges.runTask,
    systemctl: createSystemctl(runCommand),
    oneAtATime: createOneAtATime(clock, maxHungReads),
    readMounts: () => readMounts(filesystem, join(procDirectory, 'self/mountinfo')),
    stateDirectory,
    storeDirectory,
    runDirectory,
    procDirectory,
    unitDirectory: edges.disks.unitDirectory,
    fstabPath: edges.disks.fstabPath,
  };

  async function start(stack: ReleaseStack): Promise<void> {
    await edges.entrance.clear();
    const scratch = await openStateDirectory(filesystem, stateDirectory);
    const epochs = await openEpochStore(filesystem, stateDirectory);
    const journal = await openJournal(filesystem, stateDirectory);
    stack.defer('the journal', () => journal.close());
    if (journal.dropped > 0) log.warn({ lines: journal.dropped }, 'skipped invalid lines of the journal');

    const gluster = createGlusterCli({ ...host, command: edges.glusterCommand, workDirectory: scratch });
    const slots = () => withDeclared(config.slots, reconciler.slots());
    const declared = () => disksOf(slots());
    const disks = withNewDisks(withDeadDisks({ ...edges.disks, ...host, declared }));
    const readPublicKey = createKeyring(filesystem, config.publicKeyPath, stateDirectory);
    const tickets = createTickets(clock, filesystem.randomName);
    stack.defer('the jobs', () => host.runner.stop());
    const scanner = startScanner({
      ...host,
      config: config.brickWalk,
      keptHandles: (id) => readKeptHandles(host, id),
    });
    const scrubs = await openScrubs({ ...host, suspect: scanner.suspect });
    const waste = createWasteKeeper(host, config.brickWalk.entriesPerSecond > 0);
    const crashes = await openCrashWatch(host);
    const step = {
      ...host,
      gluster,
      disks,
      slots,
      moves: await openMoves(host),
      waste,
      crashes,
      mendings: createMendings({ ...host, gluster }, crashes),
      generations: edges.createGenerations(host, crashes),
      scrubs,
      acls: await openAclSearches(host),
    };
    const obeyer = createObeyer({ server, readPublicKey, epochs, journal, tickets, clock, log, step });
    stack.defer('the order under way', () => obeyer.idle(), lastOrderLimitMs);

    const findConnections = createConnectionFinder(host.procDirectory);
    const probing = { ...host, probeMount: edges.probeMount };
    const findDeadContainers = createDeadContainerFinder(probing);
    const watch = createMountWatch({ ...probing, findConnections, findDeadContainers });
    const parts = {
      hosts: createHostsFile(filesystem, edges.hostsPath),
      firewall: createFirewallPart({ ...host, glusterdVolfile: edges.glusterdVolfile }),
      mounts: createMountsPart({ ...host, watch }),
      nfs: createNfsPart(host),
      s3: createS3Part(host),
      retired: createRetiredPart({ ...host, glusterdVolfile: edges.glusterdVolfile }),
    };
    const own = { server, readPublicKey, epochs, readOwnPeer: () => readOwnPeer(host) };
    const reconciler = await startConfigurationReconciler({ ...host, ...own, parts });
    stack.defer('the configuration', () => reconciler.stop());

    await followWsync(disks);
    const lateDisks = watchLateDisks(disks, createLateBrickStarter(step));
    lateDisks.start();
    stack.defer('the late disks', () => lateDisks.stop());
    const refresher = createUsageRefresher(host);
    const halfMoved = await openHalfMovedSearch(host);
    const brickEdges = {
      ...host,
      walkOf: scanner.told,
      comparisons: createComparisons(host),
      healMarks: createHealMarks(),
      withRefusals: createRefusalReader(host),
      readHealIndex: createHealIndexReader(host),
      countHeld: createHeldCounter(edges, edges.countInodes),
    };
    const inspector = createHealInspector(brickEdges);
    const lockLister = createLockLister(host);
    const syncNewBricks = createBrickSync(host);
    const holdCrashedHeals = createHealHolder(host);
    const markLost = watchLostDisks(disks);
    const withLayers = watchLayers(disks, host);
    const markHanging = watchHangingDisks(host);
    const markProcesses = watchTaskProcesses(host);
    const withHolds = watchHolds(host, server);
    const checkTls = watchTls(host);
    const rootMeter = createRootMeter(host);
    const leftovers = createLeftoverFinder(host, config.brickWalk);
    const listDisks = createInventory(disks, host.oneAtATime);
    const withSmart = createSmartHealth({ ...host, ...disks });
    const looks = {
      gluster: shareLook(
        'gluster',
        () =>
          lookAtGluster({ ...host, gluster })
            .then(markProcesses)
            .then(checkTls)
            .then(halfMoved.withMoves)
            .then(step.moves.withMoves)
            .then(scrubs.withScrubs)
            .then(withHolds),
        clock,
      ),
      bricks: shareLook(
        'bricks',
        () =>
          lookAtBricks(brickEdges)
            .then((bricks) => markMissingDisks(bricks, step))
            .then(markHanging)
            .then(markLost)
            .then(crashes.withCrashes)
            .then(step.generations.withFences)
            .then(step.mendings.withMendings)
            .then(step.moves.settleOpen)
            .then(holdCrashedHeals)
            .then(inspector.withHeals)
            .then(lockLister.withLocks)
            .then(syncNewBricks)
            .then(leftovers.withLeftovers)
            .then(waste.withWaste)
            .then(step.acls.withAcls)
            .then(withLayers)
            .then(refresher.withRefreshes)
            .then(rootMeter.noteBricks),
        clock,
      ),
      ports: shareLook('ports', () => edges.lookAtPorts(), clock),
      inventory: shareLook('inventory', () => listDisks().then(withSmart), clock),
      disks: shareLook('disks', () => lookAtDisks(disks, host.oneAtATime), clock),
      rootUsage: rootMeter.look,
      savedCopies: shareLook('saved copies', createSavedLister({ ...host, root: savedRoot, statfs }), clock),
      thinPools: shareLook('thin pools', () => lookAtThinPools(runCommand), clock),
      volumeGroups: shareLook('volume groups', () => lookAtVolumeGroups(runCommand), clock),
      epoch: async () => epochs.highest(),
      mounts: shareLook('mounts', () => parts.mounts.watched().then(waste.withOpenFiles), clock),
      unmounted: shareLook('unmounted', () => findUnmountedLines(host), clock),
      configuration: shareLook('configuration', () => reconciler.look(), clock),
      firewall: shareLook(
        'firewall',
        async () => ({ ...(await lookAtFirewall(runCommand)), gateway: reconciler.gatewayNeeds() }),
        clock,
      ),
    };
    const answers = {
      looks,
      ticket: tickets.current,
      obey: obeyer.obey,
      configure: (...signed: Parameters<typeof reconciler.take>) =>
        reconciler.take(...signed).finally(() => followWsync(disks)),
      confirm: parts.firewall.confirm,
      inspect: async (inquiry: HealInquiry) => {
        if (inquiry.locks) return lockLister.list(inquiry.locks);
        return inquiry.usage ? refresher.refresh(inquiry.usage) : inspector.inspect(inquiry);
      },
    };
    stack.defer('the entrance', await edges.entrance.serve(answers));
  }

  return { start };
}
