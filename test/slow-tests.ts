// Every slow test file, by its project in vitest.config.ts. A name is the path below test/ without ".test.ts". The seconds are those of
// all cases, beside other tests on two cores. `npm run test:record` renews them from the last runs.
import { slowLabTests } from './slow-lab-tests.ts';
import { slowUnitTests } from './slow-unit-tests.ts';

/**
 * `main` runs in `npm test`, and `gate` in every `.ci/run`. `turn` runs there if it is owed or has waited longest. `long` can be owed too,
 * but the gate never takes it. `manual` has its own command. With `main+turn`, `npm test` runs some of the cases.
 */
export type Tier = 'main' | 'main+turn' | 'gate' | 'turn' | 'long' | 'manual';

/**
 * `covers` has parts of paths, separated by spaces. After a change of a file whose path contains one, the test is owed. Name the sources
 * whose faults this test is the likeliest to find, not all that it runs. Unless the tier is `main`, there must be some.
 */
export type Row = readonly [name: string, seconds: number, tier: Tier, covers?: string];

// biome-ignore format: one row per line
export const slowTests = {
  unit: slowUnitTests,
  simulation: [
    ['simulation/proof/configuration', 40, 'turn', 'core/configuration/ privileged/configuration/'],
    ['simulation/proof/declared', 40, 'turn', 'core/declared/ model/declared/'],
    ['simulation/proof/focuses', 200, 'turn', 'core/execution/ core/goals/ core/gates/'],
    ['simulation/proof/killed-programs', 200, 'turn', 'core/execution/ privileged/orders/ coordinator/store/'],
    ['simulation/proof/mesh', 40, 'turn', 'mesh/'],
    ['simulation/proof/mutations', 80, 'turn', 'test/simulation/'],
    ['simulation/proof/power-cuts', 484, 'turn', 'privileged/work/ privileged/orders/'],
    ['simulation/proof/seeds', 260, 'gate', 'coordinator/core/ coordinator/loop/ shared/model/ shared/protocol/'],
    ['simulation/proof/seeds-to-260', 727, 'turn', 'core/decisions/ core/plans/'],
    ['simulation/proof/seeds-to-400', 727, 'turn', 'core/decisions/ core/plans/'],
  ],
  browser: [
    ['browser/act', 50, 'turn', 'components/plans/ components/findings/ components/forms/'],
    ['browser/expansion', 30, 'turn', 'components/space/ views/expansion-view views/whole-history'],
    ['browser/fleet', 60, 'turn', 'dashboard/client/ dashboard/frame/ bundle-dashboard'],
    ['browser/forms', 150, 'turn', 'dashboard/client/ components/forms/ form.tsx api/versions'],
    ['browser/secure', 40, 'turn', 'coordinator/notify/ coordinator/trust/ link/open-bus api/open-api'],
    ['browser/manage', 120, 'turn', 'components/volumes/ components/servers/'],
    ['browser/heals', 15, 'turn', 'heals.ts'],
    ['browser/repair', 20, 'turn', 'components/findings/ routes/repair'],
    ['browser/risks', 20, 'turn', 'components/plans/ routes/risks'],
    ['browser/scrub', 15, 'turn', 'volumes/scrub.tsx views/scrub-view.ts'],
    ['browser/screens', 180, 'turn', 'coordinator/dashboard/ api/views/'],
    ['browser/settings', 40, 'turn', 'components/cluster/ components/shares/ coordinator/notify/'],
    ['browser/stale', 120, 'turn', 'dashboard/client/ components/forms/ components/servers/ api/versions'],
    ['browser/snapshots', 20, 'turn', 'snapshots.ts'],
    ['browser/take-pictures', 60, 'turn', 'documentation/pictures/'],
    ['browser/performance', 15, 'turn', 'components/load/ observe/load/'],
    ['browser/usage', 15, 'turn', 'usage.ts'],
    ['browser/use', 50, 'turn', 'dashboard/client/ dashboard/frame/'],
  ],
  // Downloads Prometheus (20 MB).
  prometheus: [['packaging/prometheus', 50, 'turn', 'packaging/prometheus/ metrics meters']],
  // These build packages. The first installs the development tools from the npm registry.
  npm: [
    ['packaging/npm/main', 150, 'turn', 'packaging/npm/ packaging/bundle packaging/bootstrap package.json package-lock.json'],
    ['packaging/packages/printed-paths', 30, 'gate', 'packaging/packages/ packaging/debian'],
  ],
  python: [['python', 30, 'gate', '.py .flake8 .mypy.ini']],
  // Simulated fleets and groups of coordinators, on the real clock. At the low priority of unit tests, their leases would end.
  fleet: [
    ['coordinator/link/nats-cluster', 45, 'turn', 'coordinator/link/ nats-bus'],
    ['coordinator/standby/change-log', 25, 'gate', 'coordinator/standby/'],
    ['coordinator/standby/etcd-space', 90, 'turn', 'coordinator/standby/'],
    ['coordinator/standby/members/real-etcd', 150, 'turn', 'coordinator/standby/'],
    ['coordinator/standby/members/second-leader', 90, 'turn', 'coordinator/standby/ store/restore-backup'],
    ['coordinator/standby/members/no-editor', 100, 'turn', 'coordinator/standby/ api/group/ learned-addresses adopted-files'],
    ['coordinator/standby/members/open-group', 150, 'turn', 'coordinator/standby/ api/group/ kept-certificate'],
    ['coordinator/standby/members/renew-keys', 120, 'turn', 'coordinator/standby/ link/bus-authority link/renew'],
    ['coordinator/store/restore-members', 60, 'turn', 'store/restore- loop/membership link/renew'],
    ['fleet/remedies', 150, 'turn', 'space-findings core/growth/'],
    ['packaging/demo/main', 120, 'turn', 'packaging/demo/ test/fleet/'],
  ],
  ...slowLabTests,
} satisfies Record<string, readonly Row[]>;

export type Project = keyof typeof slowTests;
