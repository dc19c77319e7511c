// All requests of the dashboard: path, and the topics whose changes trigger a new request.

import type { ChangeTopic } from '../../../shared/model/change.ts';
import type { AnswerOf, PathOf } from '../../api/contract.ts';
import type { ListedPlan, PlanView } from '../../api/views/plan-view.ts';
import type { Address } from './client.ts';

export interface Question<T> extends Address<T> {
  readonly topics: readonly ChangeTopic[];
  /** The minimum time between two requests. Default: 0. */
  readonly restMs?: number;
  /** Further topics, depending on the newest response. They change all the time, so they trigger a request at most every 5 s. */
  slowTopics?(answer: T | null): readonly ChangeTopic[];
}

/** One page of a list. */
export interface Listed<T> {
  readonly items: readonly T[];
  readonly next: string | null;
}

/** Filters of a list. Undefined and empty ones are left out. */
export type Filters = Readonly<Record<string, string | number | boolean | null | undefined>>;

export const questions = {
  caller: () => question('/v1/caller', {}, []),
  cluster: () => question('/v1/cluster', {}, ['journal']),
  health: () => question('/v1/health', {}, ['health', 'findings', 'plans']),
  /** Names rarely change, and only with an entry in the journal. */
  names: () => ({ ...question('/v1/names', {}, ['journal']), restMs: 10_000 }),
  search: (text: string) => question('/v1/search', { text }, []),
  findings: (filters: Filters) => question('/v1/findings', filters, ['findings']),
  /** Includes the journal, because a muted finding may not exist now. Changing its mute then does not change the findings. */
  mutes: () => question('/v1/mutes', {}, ['findings', 'journal']),
  servers: (filters: Filters) => question('/v1/servers', filters, ['servers']),
  server: (name: string) => question(`/v1/servers/${encode(name)}`, {}, ['servers', 'findings', 'plans']),
  /** Servers report every second, but their state rarely changes. */
  serverMap: () => ({ ...question('/v1/server-map', {}, ['servers']), restMs: 5_000 }),
  zones: () => question('/v1/zones', {}, ['servers']),
  disks: (filters: Filters) => ({
    ...question('/v1/disks', filters, ['servers']),
    restMs: 3_000,
  }),
  bricks: (filters: Filters) => question('/v1/bricks', filters, ['servers']),
  mounts: (filters: Filters) => question('/v1/mounts', filters, ['servers']),
  mesh: (filters: Filters) => question('/v1/mesh', filters, ['mesh', 'findings']),
  declared: () => question('/v1/cluster/declared', {}, ['configuration']),
  clusterFile: () => question('/v1/cluster/file', {}, []),
  differences: () => question('/v1/cluster/diff', {}, ['configuration', 'findings']),
  configurations: (filters: Filters) => question('/v1/configurations', filters, ['configuration']),
  configuration: (name: string) =>
    question(`/v1/servers/${encode(name)}/config`, {}, ['configuration', 'findings']),
  volumes: (filters: Filters) => question('/v1/volumes', filters, ['volumes']),
  volume: (name: string) => question(`/v1/volumes/${encode(name)}`, {}, ['volumes', 'plans', 'findings']),
  usage: (name: string) => ({
    ...question(`/v1/volumes/${encode(name)}/usage`, {}, ['volumes']),
    restMs: 10_000,
  }),
  iostat: (filters: Filters) => ({
    ...question('/v1/iostat', filters, ['servers']),
    restMs: 10_000,
  }),
  iostatHistory: (filters: Filters) => ({
    ...question('/v1/iostat/history', filters, ['servers']),
    restMs: 30_000,
  }),
  heals: (volume: string) => ({
    ...question('/v1/heals', { volume }, ['volumes']),
    restMs: 10_000,
  }),
  risks: (volume: string) => ({
    ...question('/v1/risks', { volume }, ['volumes']),
    restMs: 10_000,
  }),
  deletedVolumes: () => question('/v1/deleted-volumes', {}, ['plans']),
  scrub: (volume: string) => ({
    ...question(`/v1/volumes/${encode(volume)}/scrub`, {}, ['volumes']),
    restMs: 2_000,
  }),
  snapshots: (volume: string) => ({
    ...question(`/v1/volumes/${encode(volume)}/snapshots`, {}, ['volumes']),
    restMs: 5_000,
  }),
  shares: (filters: Filters) => question('/v1/shares', filters, ['volumes', 'journal']),
  share: (name: string) => question(`/v1/shares/${encode(name)}`, {}, ['volumes', 'journal']),
  capacity: (days: string) => ({
    ...question('/v1/capacity', { days }, ['volumes']),
    restMs: 60_000,
  }),
  policy: (name: string) => question(`/v1/volumes/${encode(name)}/policy`, {}, ['journal', 'volumes']),
  /** They change only with an update of Mortar. */
  policySettings: () => question('/v1/policy-settings', {}, []),
  forecast: (name: string) => question(`/v1/volumes/${encode(name)}/forecast`, {}, ['volumes']),
  /** The history of a whole volume ends with the present, and a new chart loses the cursor. */
  history: (name: string, filters: Filters) => ({
    ...question(`/v1/volumes/${encode(name)}/history`, filters, ['volumes']),
    restMs: 15_000,
  }),
  plans: (filters: Filters): Question<Listed<ListedPlan>> => ({
    ...question('/v1/plans', filters, ['plans']),
    slowTopics: (list) => topicsOfObstacles(list?.items),
  }),
  /** Without its journal, which can be long and has its own list. */
  plan: (id: string): Question<PlanView> => ({
    ...question(`/v1/plans/${encode(id)}`, { limit: 1 }, ['plans']),
    slowTopics: (plan) => topicsOfObstacles(plan ? [plan] : []),
  }),
  maintenance: () => question('/v1/maintenance', {}, ['health']),
  notified: () => question('/v1/notifications', {}, ['findings', 'health', 'journal']),
  notificationTarget: (name: string) => question(`/v1/notifications/${encode(name)}`, {}, ['journal']),
  joinTokens: () => question('/v1/join-tokens', {}, ['journal']),
  tokens: () => question('/v1/tokens', {}, ['journal']),
  audit: (filters: Filters) => question('/v1/audit', filters, ['journal']),
  journal: (filters: Filters) => question('/v1/journal', filters, ['journal']),
};

/** Any report or policy can change why a proposal cannot be approved. */
function topicsOfObstacles(plans: readonly ListedPlan[] = []): ChangeTopic[] {
  return plans.some(({ status }) => status === 'proposed') ? ['volumes'] : [];
}

const encode = encodeURIComponent;

function question<Path extends PathOf<'GET'>>(
  path: Path,
  filters: Filters,
  topics: readonly ChangeTopic[],
): Question<AnswerOf<'GET', Path>> {
  const given = Object.entries(filters).flatMap(([name, value]) =>
    value === undefined || value === null || value === '' ? [] : [[name, String(value)]],
  );
  return { path: given.length === 0 ? path : `${path}?${new URLSearchParams(given)}`, topics };
}
