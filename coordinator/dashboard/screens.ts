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
  /** Its heading in the navigation. */
  readonly group?: 'Storage' | 'Cluster' | 'Activity' | 'Administration';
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
  { path: 'volumes', title: 'Volumes', group: 'Storage', List: VolumesScreen, One: VolumeScreen },
  { path: 'shares', title: 'Shares', group: 'Storage', List: SharesScreen, One: ShareScreen },
  { path: 'policy', title: 'Policy', group: 'Storage', List: DefaultPolicyScreen, One: PolicyScreen },
  { path: 'servers', title: 'Servers', group: 'Cluster', List: ServersScreen, One: ServerScreen },
  { path: 'disks', title: 'Disks', group: 'Cluster', List: DisksScreen },
  { path: 'mesh', title: 'Mesh', group: 'Cluster', List: MeshScreen },
  {
    path: 'configuration',
    title: 'Configuration',
    group: 'Cluster',
    List: ConfigurationsScreen,
    One: ConfigurationScreen,
  },
  {
    path: 'findings',
    title: 'Findings',
    group: 'Activity',
    List: FindingsScreen,
    countIn: ({ counts }) => counts.findings.critical + counts.findings.warning,
  },
  {
    path: 'plans',
    title: 'Plans',
    group: 'Activity',
    List: PlansScreen,
    One: PlanScreen,
    countIn: ({ counts }) => counts.plans.proposed,
  },
  { path: 'journal', title: 'Journal', group: 'Activity', List: JournalScreen },
  { path: 'notifications', title: 'Notifications', group: 'Administration', List: NotificationsScreen },
  { path: 'access', title: 'Access', group: 'Administration', List: AccessScreen, role: 'admin' },
  { path: 'audit', title: 'Audit', group: 'Administration', List: AuditScreen, role: 'admin' },
];
