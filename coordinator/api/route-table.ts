// The groups of routes, in the order of the OpenAPI document. Each returns its declarations, from which contract.ts derives the clients' types.
import { addAccessRoutes } from './routes/access.ts';
import { addBackupRoutes } from './routes/backups.ts';
import { addBrickRoutes } from './routes/bricks.ts';
import { addClusterRoutes } from './routes/cluster.ts';
import { addConfigurationRoutes } from './routes/configuration.ts';
import { addCoordinatorRoutes } from './routes/coordinators.ts';
import { addDeclarationRoutes } from './routes/declaration.ts';
import { addDiskRoutes } from './routes/disks.ts';
import { addEventRoutes } from './routes/events.ts';
import { addFindingRoutes } from './routes/findings.ts';
import { addForecastRoutes } from './routes/forecasts.ts';
import { addHealRoutes } from './routes/heals.ts';
import { addHealthRoutes } from './routes/health.ts';
import { addIostatRoutes } from './routes/iostat.ts';
import { addJoiningRoutes } from './routes/joining.ts';
import { addJournalRoutes } from './routes/journal.ts';
import { addMaintenanceRoutes } from './routes/maintenance.ts';
import { addMeshRoutes } from './routes/mesh.ts';
import { addMountRoutes } from './routes/mounts.ts';
import { addMoveRoutes } from './routes/move.ts';
import { addNotificationRoutes } from './routes/notifications.ts';
import { addPlanRoutes } from './routes/plans.ts';
import { addPolicyPreviewRoutes } from './routes/policy-preview.ts';
import { addRepairRoutes } from './routes/repairs.ts';
import { addRiskRoutes } from './routes/risks.ts';
import { addSavedRoutes } from './routes/saved.ts';
import { addScrubRoutes } from './routes/scrubs.ts';
import { addSearchRoutes } from './routes/search.ts';
import { addServerRoutes } from './routes/servers.ts';
import { addShareRoutes } from './routes/shares.ts';
import { addSigningKeyRoutes } from './routes/signing-key.ts';
import { addSlotRoutes } from './routes/slots.ts';
import { addSnapshotRoutes } from './routes/snapshots.ts';
import { addUsageRoutes } from './routes/usage.ts';
import { addVolumeLifeRoutes } from './routes/volume-life.ts';
import { addVolumeRoutes } from './routes/volumes.ts';
import { addZoneRoutes } from './routes/zones.ts';

export const routes = [
  addHealthRoutes,
  addEventRoutes,
  addSearchRoutes,
  addFindingRoutes,
  addNotificationRoutes,
  addServerRoutes,
  addMaintenanceRoutes,
  addZoneRoutes,
  addJoiningRoutes,
  addSlotRoutes,
  addDiskRoutes,
  addBrickRoutes,
  addMountRoutes,
  addRiskRoutes,
  addSnapshotRoutes,
  addScrubRoutes,
  addSavedRoutes,
  addVolumeLifeRoutes,
  addHealRoutes,
  addUsageRoutes,
  addIostatRoutes,
  addVolumeRoutes,
  addShareRoutes,
  addForecastRoutes,
  addPolicyPreviewRoutes,
  addMeshRoutes,
  addPlanRoutes,
  addRepairRoutes,
  addClusterRoutes,
  addDeclarationRoutes,
  addConfigurationRoutes,
  addSigningKeyRoutes,
  addJournalRoutes,
  addBackupRoutes,
  addMoveRoutes,
  addCoordinatorRoutes,
  addAccessRoutes,
];
