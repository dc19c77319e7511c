// Every slow test file, by its project in vitest.config.ts. A name is the path below test/ without ".test.ts". The seconds are those of
// all cases, beside other tests on two cores. `npm run test:seconds` renews them from the last runs.
import { slowUnitTests } from './slow-unit-tests.ts';

/**
 * `main` runs in `npm test`, `gate` in every `.ci/run`, `shard` in the `.ci/run` of some commits, and `manual` only by its own command.
 * With `main+`, `npm test` runs some of the cases.
 */
export type Tier = 'main' | 'main+gate' | 'main+shard' | 'gate' | 'shard' | 'manual';

type Row = readonly [name: string, seconds: number, tier: Tier];

/** Raise it if slow-tests.test.ts finds that the gate takes too long. */
export const shardCount = 17;

export const slowTests = {
  unit: slowUnitTests,
  simulation: [
    ['simulation/proof/configuration', 40, 'shard'],
    ['simulation/proof/declared', 40, 'shard'],
    ['simulation/proof/focuses', 200, 'shard'],
    ['simulation/proof/killed-programs', 200, 'shard'],
    ['simulation/proof/mesh', 40, 'shard'],
    ['simulation/proof/mutations', 80, 'shard'],
    ['simulation/proof/power-cuts', 60, 'shard'],
    ['simulation/proof/seeds', 240, 'main+gate'],
    ['simulation/proof/seeds-to-260', 260, 'shard'],
    ['simulation/proof/seeds-to-400', 260, 'shard'],
  ],
  browser: [
    ['browser/act', 50, 'shard'],
    ['browser/fleet', 60, 'shard'],
    ['browser/manage', 120, 'shard'],
    ['browser/heals', 15, 'shard'],
    ['browser/repair', 20, 'shard'],
    ['browser/risks', 20, 'shard'],
    ['browser/screens', 180, 'main+shard'],
    ['browser/settings', 40, 'shard'],
    ['browser/snapshots', 20, 'shard'],
    ['browser/take-pictures', 60, 'shard'],
    ['browser/performance', 15, 'shard'],
    ['browser/usage', 15, 'shard'],
    ['browser/use', 50, 'shard'],
  ],
  // Downloads Prometheus (20 MB).
  prometheus: [['packaging/prometheus', 50, 'shard']],
  // Installs the development tools from the npm registry.
  npm: [['packaging/npm/main', 150, 'shard']],
  // Simulated fleets and groups of coordinators, on the real clock. At the low priority of unit tests, their leases would end.
  fleet: [
    ['coordinator/link/nats-cluster', 45, 'shard'],
    ['coordinator/standby/change-log', 25, 'shard'],
    ['coordinator/standby/members/open-group', 150, 'shard'],
    ['fleet/remedies', 150, 'shard'],
    ['packaging/demo/main', 120, 'shard'],
  ],
  // The way of a new user on real servers.
  'main-path': [['lab/installation/installed-cluster', 240, 'main']],
  // The first run also installs OpenStack, which takes half an hour.
  openstack: [['lab/disks/openstack', 600, 'manual']],
  lab: [
    ['lab/clients/aws-clients', 80, 'shard'],
    ['lab/clients/client-mounts', 260, 'shard'],
    ['lab/clients/gateway-firewall', 150, 'shard'],
    ['lab/clients/nfs', 380, 'shard'],
    ['lab/clients/s3', 380, 'shard'],
    ['lab/clients/shares', 113, 'shard'],
    ['lab/clients/stranded-clients', 55, 'shard'],
    ['lab/clients/web-servers', 101, 'shard'],
    ['lab/disks/declared-disks', 90, 'shard'],
    ['lab/disks/disk-provider', 209, 'shard'],
    ['lab/disks/grow-filesystem', 90, 'shard'],
    ['lab/disks/late-disks', 150, 'shard'],
    ['lab/expansion/blank-disk-growth', 56, 'shard'],
    ['lab/expansion/brick-ports', 20, 'shard'],
    ['lab/expansion/busy-clients', 275, 'shard'],
    ['lab/expansion/full-volume', 14, 'shard'],
    ['lab/expansion/growth', 400, 'gate'],
    ['lab/expansion/half-added', 69, 'shard'],
    ['lab/expansion/hand-made-volumes', 73, 'shard'],
    ['lab/expansion/harmless-expansion', 600, 'gate'],
    ['lab/expansion/hidden-space', 70, 'shard'],
    ['lab/expansion/many-directories', 200, 'shard'],
    ['lab/expansion/permissions', 126, 'shard'],
    ['lab/expansion/special-files', 203, 'shard'],
    ['lab/expansion/zones', 112, 'shard'],
    ['lab/health/hanging-volumes', 89, 'shard'],
    ['lab/health/quotas', 33, 'shard'],
    ['lab/health/tampering', 120, 'shard'],
    ['lab/health/usage', 150, 'shard'],
    ['lab/installation/adoption', 43, 'shard'],
    ['lab/installation/another-machine', 140, 'shard'],
    ['lab/installation/bare-servers', 75, 'shard'],
    ['lab/installation/dispersed-upgrade', 90, 'shard'],
    ['lab/installation/gluster-upgrade', 15, 'shard'],
    ['lab/installation/joining', 90, 'shard'],
    ['lab/installation/layouts', 900, 'shard'],
    ['lab/installation/packages', 330, 'shard'],
    ['lab/installation/root-disks', 300, 'shard'],
    ['lab/installation/week', 600, 'shard'],
    ['lab/moves/appends', 90, 'shard'],
    ['lab/moves/hard-links', 48, 'shard'],
    ['lab/moves/moved-files', 90, 'shard'],
    ['lab/moves/old-copies', 90, 'shard'],
    ['lab/moves/rebalance', 380, 'shard'],
    ['lab/moves/shrink', 252, 'gate'],
    ['lab/moves/unsafe-options', 66, 'shard'],
    ['lab/moves/verified', 240, 'shard'],
    ['lab/network/configuration', 220, 'shard'],
    ['lab/network/firewall', 130, 'shard'],
    ['lab/network/geo-replication', 420, 'shard'],
    ['lab/network/ipv6', 340, 'shard'],
    ['lab/network/gluster-tls', 134, 'shard'],
    ['lab/network/mesh', 200, 'shard'],
    ['lab/network/storage-network', 240, 'shard'],
    ['lab/remedies/bad-copies', 400, 'shard'],
    ['lab/remedies/half-moved', 199, 'shard'],
    ['lab/remedies/move-states', 150, 'shard'],
    ['lab/remedies/saved-copies', 200, 'shard'],
    ['lab/repairs/missing-copies', 90, 'shard'],
    ['lab/repairs/replace-brick', 420, 'gate'],
    ['lab/repairs/retire', 362, 'shard'],
    ['lab/repairs/root-bricks', 300, 'shard'],
    ['lab/resilience/chaos', 194, 'shard'],
    ['lab/resilience/histories', 206, 'shard'],
    ['lab/self-tests/compare-views', 1, 'shard'],
    ['lab/self-tests/gluster-contract', 260, 'shard'],
    ['lab/self-tests/judge-refusal', 1, 'shard'],
    ['lab/self-tests/process-identity', 1, 'shard'],
    ['lab/self-tests/requirements', 1, 'shard'],
    ['lab/self-tests/write-history', 1, 'shard'],
  ],
  // These mostly wait for timers, so they run in addition to the other labs.
  'lab-waiting': [
    ['lab/clients/slow-mount', 220, 'shard'],
    ['lab/remedies/pending-heals', 300, 'shard'],
    ['lab/remedies/dead-disks', 700, 'shard'],
    ['lab/remedies/damaged-disks', 240, 'shard'],
    ['lab/remedies/glusterd', 240, 'shard'],
    ['lab/remedies/third-bricks', 150, 'shard'],
    ['lab/remedies/processes', 260, 'shard'],
    ['lab/remedies/settings', 300, 'shard'],
    ['lab/remedies/remedies', 560, 'shard'],
    ['lab/remedies/split-brain', 360, 'shard'],
    ['lab/remedies/whole-files', 400, 'shard'],
    ['lab/remedies/only-copies', 300, 'shard'],
    ['lab/repairs/busy-dispersed', 220, 'shard'],
    ['lab/repairs/maintenance', 350, 'shard'],
  ],
  // These use the pool of shared-pool.ts.
  'lab-shared': [
    ['lab/health/agent', 120, 'shard'],
    ['lab/health/space', 80, 'shard'],
    ['lab/resilience/recovery', 100, 'shard'],
  ],
  // These run without other labs. They kill labs and look at the remains, print times, or wait for mounts that time out on busy disks.
  'lab-alone': [
    // A virtual machine starves other labs, and alone it is too slow for the gate.
    ['lab/disks/own-kernel', 360, 'manual'],
    ['lab/disks/snapshots', 330, 'manual'],
    ['lab/disks/thin-pools', 600, 'manual'],
    ['lab/disks/format-disk', 150, 'gate'],
    ['lab/resilience/standby', 450, 'shard'],
    ['lab/resilience/storm', 90, 'shard'],
    ['lab/self-tests/lab', 100, 'shard'],
    ['lab/self-tests/leftovers', 40, 'shard'],
    ['lab/self-tests/unrecorded', 20, 'shard'],
  ],
} satisfies Record<string, readonly Row[]>;

export type Project = keyof typeof slowTests;
