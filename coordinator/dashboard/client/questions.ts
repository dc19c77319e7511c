// All requests of the dashboard: path, type of the response, and the topics whose changes trigger a new request.

import type { ChangeTopic } from '../../../shared/model/change.ts';
import type { ListedFinding } from '../../../shared/model/findings/finding.ts';
import type { Mute } from '../../../shared/model/findings/mute.ts';
import type { ClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import type { AuditView } from '../../api/views/audit-view.ts';
import type { BrickView } from '../../api/views/brick-view.ts';
import type { CallerView } from '../../api/views/caller-view.ts';
import type { CapacityView } from '../../api/views/capacity-view.ts';
import type {
  ConfigurationSummary,
  ConfigurationView,
  DifferencesView,
} from '../../api/views/configuration-view.ts';
import type { DeclaredView } from '../../api/views/declaration-view.ts';
import type { DeletedVolumeView } from '../../api/views/deleted-volume-view.ts';
import type { DiskView } from '../../api/views/disk-view.ts';
import type { ForecastView, HistoryView } from '../../api/views/forecast-view.ts';
import type { HazardView } from '../../api/views/hazard-view.ts';
import type { HealView } from '../../api/views/heal-view.ts';
import type { HealthView } from '../../api/views/health-view.ts';
import type { IostatHistoryView } from '../../api/views/iostat-history-view.ts';
import type { IostatView } from '../../api/views/iostat-view.ts';
import type { JoinTokenView } from '../../api/views/join-token-view.ts';
import type { JournalView } from '../../api/views/journal-view.ts';
import type { MaintenanceView } from '../../api/views/maintenance-view.ts';
import type { MeshView } from '../../api/views/mesh-view.ts';
import type { MountView } from '../../api/views/mount-view.ts';
import type { ListedTarget, ShownTarget } from '../../api/views/notification-view.ts';
import type { ListedPlan, PlanView } from '../../api/views/plan-view.ts';
import type { PolicySettingView } from '../../api/views/policy-preview-view.ts';
import type { ScrubView } from '../../api/views/scrub-view.ts';
import type { NamesView, SearchView } from '../../api/views/search-view.ts';
import type { ServerMapView } from '../../api/views/server-map-view.ts';
import type { ServerSummary, ServerView } from '../../api/views/server-view.ts';
import type { ShareView } from '../../api/views/share-view.ts';
import type { SnapshotsView } from '../../api/views/snapshots-view.ts';
import type { TokenView } from '../../api/views/token-view.ts';
import type { UsageView } from '../../api/views/usage-view.ts';
import type { PolicyView, VolumeSummary, VolumeView } from '../../api/views/volume-view.ts';
import type { ZoneView } from '../../api/views/zone-view.ts';

export interface Question<T> {
  readonly path: string;
  readonly topics: readonly ChangeTopic[];
  /** The minimum time between two requests. Default: 0. */
  readonly restMs?: number;
  /** Further topics, depending on the newest response. They change all the time, so they trigger a request at most every 5 s. */
  slowTopics?(answer: T | null): readonly ChangeTopic[];
  /** Never set. It only carries the type of the response. */
  readonly answer?: T;
}

/** One page of a list. */
export interface Listed<T> {
  readonly items: readonly T[];
  readonly next: string | null;
}

/** Filters of a list. Undefined and empty ones are left out. */
export type Filters = Readonly<Record<string, string | number | boolean | null | undefined>>;

export const questions = {
  caller: () => question<CallerView>('/v1/caller', {}, []),
  cluster: () => question<ClusterIntent>('/v1/cluster', {}, ['journal']),
  health: () => question<HealthView>('/v1/health', {}, ['health', 'findings', 'plans']),
  /** Names rarely change, and only with an entry in the journal. */
  names: () => ({ ...question<NamesView>('/v1/names', {}, ['journal']), restMs: 10_000 }),
  search: (text: string) => question<SearchView>('/v1/search', { text }, []),
  findings: (filters: Filters) => question<Listed<ListedFinding>>('/v1/findings', filters, ['findings']),
  /** Includes the journal, because a muted finding may not exist now. Changing its mute then does not change the findings. */
  mutes: () => question<{ items: readonly Mute[] }>('/v1/mutes', {}, ['findings', 'journal']),
  servers: (filters: Filters) => question<Listed<ServerSummary>>('/v1/servers', filters, ['servers']),
  server: (name: string) =>
    question<ServerView>(`/v1/servers/${encode(name)}`, {}, ['servers', 'findings', 'plans']),
  /** Servers report every second, but their state rarely changes. */
  serverMap: () => ({ ...question<ServerMapView>('/v1/server-map', {}, ['servers']), restMs: 5_000 }),
  zones: () => question<{ items: readonly ZoneView[] }>('/v1/zones', {}, ['servers']),
  disks: (filters: Filters) => ({
    ...question<Listed<DiskView> & { unknownServers: string[] }>('/v1/disks', filters, ['servers']),
    restMs: 3_000,
  }),
  bricks: (filters: Filters) => question<Listed<BrickView>>('/v1/bricks', filters, ['servers']),
  mounts: (filters: Filters) => question<Listed<MountView>>('/v1/mounts', filters, ['servers']),
  mesh: (filters: Filters) => question<MeshView>('/v1/mesh', filters, ['mesh']),
  declared: () => question<DeclaredView>('/v1/cluster/declared', {}, ['configuration']),
  differences: () => question<DifferencesView>('/v1/cluster/diff', {}, ['configuration', 'findings']),
  configurations: (filters: Filters) =>
    question<Listed<ConfigurationSummary>>('/v1/configurations', filters, ['configuration']),
  configuration: (name: string) =>
    question<ConfigurationView>(`/v1/servers/${encode(name)}/config`, {}, ['configuration', 'findings']),
  volumes: (filters: Filters) => question<Listed<VolumeSummary>>('/v1/volumes', filters, ['volumes']),
  volume: (name: string) =>
    question<VolumeView>(`/v1/volumes/${encode(name)}`, {}, ['volumes', 'plans', 'findings']),
  usage: (name: string) => ({
    ...question<UsageView>(`/v1/volumes/${encode(name)}/usage`, {}, ['volumes']),
    restMs: 10_000,
  }),
  iostat: (filters: Filters) => ({
    ...question<IostatView>('/v1/iostat', filters, ['servers']),
    restMs: 10_000,
  }),
  iostatHistory: (filters: Filters) => ({
    ...question<IostatHistoryView>('/v1/iostat/history', filters, ['servers']),
    restMs: 30_000,
  }),
  heals: (volume: string) => ({
    ...question<{ items: readonly HealView[] }>('/v1/heals', { volume }, ['volumes']),
    restMs: 10_000,
  }),
  risks: (volume: string) => ({
    ...question<{ items: readonly HazardView[] }>('/v1/risks', { volume }, ['volumes']),
    restMs: 10_000,
  }),
  deletedVolumes: () => question<Listed<DeletedVolumeView>>('/v1/deleted-volumes', {}, ['plans']),
  scrub: (volume: string) => ({
    ...question<ScrubView>(`/v1/volumes/${encode(volume)}/scrub`, {}, ['volumes']),
    restMs: 2_000,
  }),
  snapshots: (volume: string) => ({
    ...question<SnapshotsView>(`/v1/volumes/${encode(volume)}/snapshots`, {}, ['volumes']),
    restMs: 5_000,
  }),
  shares: (filters: Filters) => question<Listed<ShareView>>('/v1/shares', filters, ['volumes', 'journal']),
  share: (name: string) => question<ShareView>(`/v1/shares/${encode(name)}`, {}, ['volumes', 'journal']),
  capacity: (days: string) => ({
    ...question<CapacityView>('/v1/capacity', { days }, ['volumes']),
    restMs: 60_000,
  }),
  policy: (name: string) =>
    question<PolicyView>(`/v1/volumes/${encode(name)}/policy`, {}, ['journal', 'volumes']),
  /** They change only with an update of Mortar. */
  policySettings: () => question<{ items: readonly PolicySettingView[] }>('/v1/policy-settings', {}, []),
  forecast: (name: string) => question<ForecastView>(`/v1/volumes/${encode(name)}/forecast`, {}, ['volumes']),
  /** The history of a whole volume ends with the present, and a new chart loses the cursor. */
  history: (name: string, filters: Filters) => ({
    ...question<HistoryView>(`/v1/volumes/${encode(name)}/history`, filters, ['volumes']),
    restMs: 15_000,
  }),
  plans: (filters: Filters) => question<Listed<ListedPlan>>('/v1/plans', filters, ['plans']),
  /** Without its journal, which can be long and has its own list. */
  plan: (id: string): Question<PlanView> => ({
    ...question<PlanView>(`/v1/plans/${encode(id)}`, { limit: 1 }, ['plans']),
    // Any report or policy can change why it cannot be approved.
    slowTopics: (plan) => (plan === null || plan.status === 'proposed' ? ['volumes'] : []),
  }),
  /** Why a plan in a list cannot be approved. While servers report, it is requested every 5 s. */
  obstacle: (id: string) => ({
    ...question<Pick<PlanView, 'obstacle'>>(`/v1/plans/${encode(id)}`, { limit: 1 }, ['plans', 'volumes']),
    restMs: 5_000,
  }),
  maintenance: () => question<{ maintenance: MaintenanceView | null }>('/v1/maintenance', {}, ['health']),
  notified: () =>
    question<{ items: readonly ListedTarget[] }>('/v1/notifications', {}, ['findings', 'health', 'journal']),
  /** For a form, which must not change while it is filled in. */
  notificationTarget: (name: string) => question<ShownTarget>(`/v1/notifications/${encode(name)}`, {}, []),
  joinTokens: () => question<{ items: readonly JoinTokenView[] }>('/v1/join-tokens', {}, ['journal']),
  tokens: () => question<{ items: readonly TokenView[] }>('/v1/tokens', {}, ['journal']),
  audit: (filters: Filters) => question<AuditView>('/v1/audit', filters, ['journal']),
  journal: (filters: Filters) => question<JournalView>('/v1/journal', filters, ['journal']),
};

const encode = encodeURIComponent;

function question<T>(path: string, filters: Filters, topics: readonly ChangeTopic[]): Question<T> {
  const given = Object.entries(filters).flatMap(([name, value]) =>
    value === undefined || value === null || value === '' ? [] : [[name, String(value)]],
  );
  return { path: given.length === 0 ? path : `${path}?${new URLSearchParams(given)}`, topics };
}
