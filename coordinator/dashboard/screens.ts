// All screens in the order of the navigation.
import type { ComponentType } from 'preact';
import type { AccessRole } from '../../shared/model/access-roles.ts';
import type { HealthView } from '../api/views/health-view.ts';
import { AccessScreen } from './screens/access.tsx';
import { AuditScreen } from './screens/audit.tsx';
import { ConfigurationScreen } from './screens/configuration.tsx';
import { ConfigurationsScreen } from './screens/configurations.tsx';
import { DisksScreen } from './screens/disks.tsx';
import { FindingsScreen } from './screens/findings.tsx';
import { JournalScreen } from './screens/journal.tsx';
import { MeshScreen } from './screens/mesh.tsx';
import { NotificationsScreen } from './screens/notifications.tsx';
import { OverviewScreen } from './screens/overview.tsx';
import { PlanScreen } from './screens/plan.tsx';
import { PlansScreen } from './screens/plans.tsx';
import { DefaultPolicyScreen, PolicyScreen } from './screens/policy.tsx';
import { ServerScreen } from './screens/server.tsx';
import { ServersScreen } from './screens/servers.tsx';
import { ShareScreen } from './screens/share.tsx';
import { SharesScreen } from './screens/shares.tsx';
import { VolumeScreen } from './screens/volume.tsx';
import { VolumesScreen } from './screens/volumes.tsx';

export interface Screen {
  /** The URL is `#/PATH`, or `#/PATH/NAME` for one item. */
  readonly path: string;
  readonly title: string;
  readonly List: ComponentType<{ name: string }>;
  /** Shows the item called `name`. */
  readonly One?: ComponentType<{ name: string }>;
  /** The required role. Default: every role. */
  readonly role?: AccessRole;
  /** The number of items that need attention. */
  readonly countIn?: (health: HealthView) => number;
}

export const screens: readonly [Screen, ...Screen[]] = [
  { path: '', title: 'Overview', List: OverviewScreen },
  {
    path: 'findings',
    title: 'Findings',
    List: FindingsScreen,
    countIn: ({ counts }) => counts.findings.critical + counts.findings.warning,
  },
  { path: 'volumes', title: 'Volumes', List: VolumesScreen, One: VolumeScreen },
  { path: 'shares', title: 'Shares', List: SharesScreen, One: ShareScreen },
  { path: 'servers', title: 'Servers', List: ServersScreen, One: ServerScreen },
  { path: 'disks', title: 'Disks', List: DisksScreen },
  { path: 'mesh', title: 'Mesh', List: MeshScreen },
  { path: 'configuration', title: 'Configuration', List: ConfigurationsScreen, One: ConfigurationScreen },
  {
    path: 'plans',
    title: 'Plans',
    List: PlansScreen,
    One: PlanScreen,
    countIn: ({ counts }) => counts.plans.proposed,
  },
  { path: 'policy', title: 'Policy', List: DefaultPolicyScreen, One: PolicyScreen },
  { path: 'journal', title: 'Journal', List: JournalScreen },
  { path: 'notifications', title: 'Notifications', List: NotificationsScreen },
  { path: 'audit', title: 'Audit', List: AuditScreen, role: 'admin' },
  { path: 'access', title: 'Access', List: AccessScreen, role: 'admin' },
];
