// Writes coordinator/api/examples.json: one request of each operation to a real API over a small cluster, and what it answered.
// Usage: node test/coordinator/api/examples/main.ts

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Example } from '../../../../coordinator/api/document.ts';
import type { SubvolumeKey } from '../../../../coordinator/core/cluster/subvolume-key.ts';
import { dayMs, hourMs } from '../../../../shared/lib/time.ts';
import { newsEvents } from '../../../../shared/model/findings/notification.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { uuidOf, volumeIdOf } from '../../../support/clusters/build-gluster.ts';
import {
  alikeServers,
  buildState,
  GiB,
  morning,
  onServer,
} from '../../../support/clusters/cluster-builder.ts';
import { historyOf } from '../../../support/clusters/history-of.ts';
import { seenDisk } from '../../../support/clusters/seen-disks.ts';
import { withDeleted } from '../../../support/plans/deleted-volume.ts';
import { loaded } from '../../../support/reports/loaded-state.ts';
import { meshViews } from '../../../support/reports/mesh-views.ts';
import { sampleMount } from '../../../support/reports/sample-mount.ts';
import { savedPart, withSaved } from '../../../support/reports/saved-parts.ts';
import { ScrubbedPool } from '../../core/scrubs/scrubbed-pool.ts';
import { serveState } from '../served-state.ts';

const names = ['gluster1', 'gluster2', 'gluster3', 'gluster4'];
const days = Array.from({ length: 14 * 24 }, (_, hour) => ({
  at: morning - (14 * 24 - 1 - hour) * hourMs,
  usedBytes: Math.round((85 - (14 * 24 - 1 - hour) / 24) * GiB),
  sizeBytes: 100 * GiB,
}));
const withCopy = withSaved({
  gluster1: [],
  gluster2: [savedPart('harbour.mkv')],
  gluster3: [],
  gluster4: [],
});
const state = buildState(
  {
    servers: alikeServers(4, { b1: { freePercent: 15 }, b2: {} }),
    zones: Object.fromEntries(names.map((name, index) => [name, `dc1/rack${index + 1}`])),
    volumes: {
      films: {
        ...{ kind: 'replicate', members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/films`) },
        reserve: '0',
      },
    },
  },
  {
    policies: { films: { mode: 'plan' } },
    change: (report) =>
      onServer('gluster4', () => ({
        mounts: { kind: 'seen', seenAt: morning, value: [sampleMount()] },
        inventory: {
          kind: 'seen',
          seenAt: morning,
          value: [seenDisk('sdd', { smart: { health: 'passed', detail: null } })],
        },
      }))(withCopy(report)),
    rest: {
      views: meshViews(names, () => ({})),
      histories: new Map([
        [`${volumeIdOf('films')} gluster1:/bricks/b1/films` as SubvolumeKey, historyOf(days)],
      ]),
    },
  },
);

const directory = await mkdtemp(join(tmpdir(), 'mortar-examples-'));
const { api, apiOptions, store, settle, notifying } = await serveState(withDeleted(loaded(state), 'drafts'), {
  directory,
});
const key = `${volumeIdOf('films')} gluster1:/bricks/b1/films` as SubvolumeKey;
for (const { at, usedBytes, sizeBytes } of days) {
  store.saveHistory({
    at,
    samples: [],
    hours: [{ key, hour: { at, usedBytes, mostUsedBytes: usedBytes, sizeBytes } }],
  });
}

const examples: Record<string, Example> = {};
/** Sends a request to `api` and keeps the response. */
async function ask(operation: string, request: string, body?: object, on = api) {
  const [method, url = ''] = request.split(' ') as ['GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE', string];
  const headers = { 'x-mortar-user': 'alice' };
  const response = await on.inject({ method, url, headers, ...(body && { payload: body }) });
  if (response.statusCode >= 300) throw new Error(`${request} answered ${response.body}`);
  const isJson = response.headers['content-type']?.toString().startsWith('application/json');
  const answer = isJson ? response.json() : response.body.split('\n').slice(0, 14).join('\n');
  examples[operation] = { url, ...(body && { body }), status: response.statusCode, answer };
  await settle();
  return answer;
}

await ask('getLiveness', 'GET /livez');
await ask('getReadiness', 'GET /readyz');
await ask('getMetrics', 'GET /metrics');
await ask('getCaller', 'GET /v1/caller');
await ask('getHealth', 'GET /v1/health');
const { items: found } = await ask('listFindings', 'GET /v1/findings?severity=warning');
const { code, subject } = found.at(-1);
await ask('muteFinding', `POST /v1/findings/${code}/mute`, {
  ...{ subject, forMs: 2 * dayMs, reason: 'new disks come on Monday' },
});
await ask('listMutes', 'GET /v1/mutes');
await ask('unmuteFinding', `DELETE /v1/findings/${code}/mute?subject=${subject}`);

const wanted = { severity: 'warning', events: newsEvents } as const;
notifying.setTargets([{ name: 'chat', address: 'https://chat.example', wanted, deliver: async () => null }]);
await ask('testNotifications', 'POST /v1/notifications/test', { name: 'chat' });
await ask('listNotified', 'GET /v1/notifications');

await ask('setNotificationTarget', 'PUT /v1/notifications/pager', {
  webhook: {
    ...{ url: 'https://pager.example/hook', severity: 'critical', format: 'text' },
    events: ['finding', 'finding-over'],
  },
});
await ask('getNotificationTarget', 'GET /v1/notifications/pager');
await ask('removeNotificationTarget', 'DELETE /v1/notifications/pager', {});

await ask('listNames', 'GET /v1/names');
await ask('search', 'GET /v1/search?text=films');
await ask('listServers', 'GET /v1/servers?limit=1');
await ask('getServer', 'GET /v1/servers/gluster1');
await ask('listZones', 'GET /v1/zones');
await ask('getServerMap', 'GET /v1/server-map');
await ask('getMesh', 'GET /v1/mesh?server=gluster1');
await ask('listSlots', 'GET /v1/slots?server=gluster1');
await ask('listBricks', 'GET /v1/bricks?volume=films&limit=1');
await ask('listHeals', 'GET /v1/heals?volume=films');
await ask('getIostat', 'GET /v1/iostat?volume=films&limit=1');
const past = await ask('getIostatHistory', 'GET /v1/iostat/history?volume=films&limit=1');
// The last three minutes are enough for an example.
for (const values of [past, ...past.disks, ...past.processes].flatMap(Object.values))
  if (Array.isArray(values)) values.splice(0, values.length - 3);
await ask('listMounts', 'GET /v1/mounts');
// One hazard is enough for an example.
await ask('refreshUsage', 'POST /v1/volumes/films/usage', {});
await ask('getUsage', 'GET /v1/volumes/films/usage');
await ask('listSnapshots', 'GET /v1/snapshots?limit=1');
await ask('getSnapshots', 'GET /v1/volumes/films/snapshots');
// In a cluster of their own, in which a busy file prevents the proof after a crash.
const crashed = new ScrubbedPool().crash('a');
Object.assign(crashed, { now: morning - 6000, finds: { busy: { count: 1, examples: ['/app.log'] } } });
const scrubbing = await serveState(crashed.run().state());
const scrub = '/v1/volumes/vol1/scrub';
await ask('getScrub', `GET ${scrub}`, undefined, scrubbing.api);
await ask('acceptScrub', `PATCH ${scrub}`, { isAccepted: true }, scrubbing.api);
await ask('startScrub', `POST ${scrub}`, { readsContent: true }, scrubbing.api);
await ask('cancelScrub', `DELETE ${scrub}`, {}, scrubbing.api);
await scrubbing.api.close();
(await ask('listRisks', 'GET /v1/risks?volume=films')).items.splice(1);
await ask('listVolumes', 'GET /v1/volumes?order=fullest');
await ask('getVolume', 'GET /v1/volumes/films');
const { policy } = await ask('getPolicy', 'GET /v1/volumes/films/policy');
await ask('resetPolicy', 'DELETE /v1/volumes/films/policy', {});
await ask('setPolicy', 'PUT /v1/volumes/films/policy', policy);
await ask('changePolicy', 'PATCH /v1/volumes/films/policy', { level: { freePercent: 25 }, window: null });
await ask('listPolicySettings', 'GET /v1/policy-settings');
await ask('previewPolicy', 'POST /v1/policy-preview', { volume: 'films', settings: { mode: 'off' } });
await ask('getCapacity', 'GET /v1/capacity');
await ask('getForecast', 'GET /v1/volumes/films/forecast');
await ask('getHistory', `GET /v1/volumes/films/history?step=${6 * hourMs}`);

const { items: plans } = await ask('listPlans', 'GET /v1/plans?open=true');
const { id, hash } = plans[0];
await ask('getPlan', `GET /v1/plans/${id}`);
await ask('planVolume', 'POST /v1/volumes/films/plans', { goal: 'grow' });
await ask('planNewVolume', 'POST /v1/volumes', { name: 'home', type: 'replica 3', size: '10GiB' });
await ask('listDeletedVolumes', 'GET /v1/deleted-volumes');
await ask('planPurge', 'POST /v1/deleted-volumes/drafts/plans', { goal: 'purge-volume' });
await ask('planServer', 'POST /v1/servers/gluster3/plans', { goal: 'retire' });
await ask('listRepairs', 'GET /v1/repairs');
await ask('planRepair', 'POST /v1/findings/reserve-off/plans', { subject: 'films' });
const [copy] = (await ask('listSavedCopies', 'GET /v1/saved-copies')).items;
await ask('planRestore', `POST /v1/saved-copies/${copy.id}/plans`, { beside: true });
await ask('planSavedDeletion', 'POST /v1/saved-copies/plans', { ids: [copy.id] });
await ask('approvePlan', `POST /v1/plans/${id}/approve`, { hash });
await ask('pausePlan', `POST /v1/plans/${id}/pause`, {});
await ask('resumePlan', `POST /v1/plans/${id}/resume`, {});
await ask('cancelPlan', `POST /v1/plans/${id}/cancel`, {});

await ask('checkOutage', 'GET /v1/servers/gluster2/outage');
await ask('startMaintenance', 'POST /v1/maintenance', { servers: ['gluster2'], reason: 'a new kernel' });
await ask('getMaintenance', 'GET /v1/maintenance');
await ask('finishMaintenanceWork', 'PATCH /v1/maintenance', { server: 'gluster2', isDone: true });
await ask('endMaintenance', 'DELETE /v1/maintenance', {});

const { changedAt: _, ...cluster } = await ask('getCluster', 'GET /v1/cluster');
await ask('setCluster', 'PUT /v1/cluster', { ...cluster, isFrozen: true, freezeReason: 'the racks move' });
await ask('changeCluster', 'PATCH /v1/cluster', { isFrozen: true, freezeReason: 'the racks move' });
const { cluster: declared } = await ask('exportCluster', 'GET /v1/cluster/export');
await ask('previewDeclaration', 'POST /v1/cluster/declared/preview', { cluster: declared, remove: [] });
await ask('declareCluster', 'PUT /v1/cluster/declared', { cluster: declared, remove: [] });
const { text: toml } = await ask('writeClusterFile', 'GET /v1/cluster/file');
await ask('readClusterFile', 'POST /v1/cluster/file', { text: toml });
await ask('getDeclaredCluster', 'GET /v1/cluster/declared');
await ask('getClusterDifferences', 'GET /v1/cluster/diff');
await ask('getServerConfiguration', 'GET /v1/servers/gluster1/config');
await ask('listConfigurations', 'GET /v1/configurations');
await ask('readJournal', 'GET /v1/journal?limit=3');
await ask('writeBackup', 'POST /v1/backups', {});
await ask('listBackups', 'GET /v1/backups');
await ask('replaceSigningKey', 'POST /v1/signing-key', {});

const token = await ask('createToken', 'POST /v1/tokens', {
  ...{ name: 'prometheus', role: 'viewer', lifeSeconds: (366 * dayMs) / 1000 },
});
await ask('listTokens', 'GET /v1/tokens');
await ask('revokeToken', `DELETE /v1/tokens/${token.id}`);
const joinToken = await ask('createJoinToken', 'POST /v1/join-tokens', { server: 'gluster5' });
await ask('listJoinTokens', 'GET /v1/join-tokens');
await ask('revokeJoinToken', `DELETE /v1/join-tokens/${joinToken.id}`, {});
const waiting = { publicKey: 'U1', server: 'gluster6' as ServerName, joinedAt: morning, retiredAt: morning };
store.save({
  membership: { tokens: [], members: [waiting], held: { revokedBefore: morning, keys: ['U1'] } },
});
apiOptions.coordination.membership.reload();
await ask('listUnconfirmedServers', 'GET /v1/unconfirmed-servers');
await ask('confirmServers', 'POST /v1/confirmed-servers', { servers: ['gluster6'] });
await ask('getNatsConfig', 'GET /v1/nats-config');
await ask('listCoordinators', 'GET /v1/coordinators');
const invitation = await ask('createCoordinatorToken', 'POST /v1/coordinator-tokens', { ttlSeconds: 900 });
await ask('joinCoordinators', 'POST /v1/coordinators/join', { token: invitation.token });
await ask('removeCoordinator', 'DELETE /v1/coordinators/gluster2', {});
await ask('moveCoordinator', 'POST /v1/move', { address: '10.0.0.11' });
await ask('createShare', 'POST /v1/shares', {
  ...{ name: 'photos', volume: 'films', sizeBytes: 2 * GiB, allow: ['10.0.5.0/24'] },
  closeVolume: true,
});
await ask('listShares', 'GET /v1/shares');
await ask('getShare', 'GET /v1/shares/photos');
await ask('previewShare', 'POST /v1/share-preview', { name: 'photos', change: { allow: ['10.0.6.7'] } });
await ask('changeShare', 'PATCH /v1/shares/photos', { sizeBytes: 3 * GiB });
await ask('deleteShare', 'DELETE /v1/shares/photos', {});
const s3 = { gateway: 'gluster1', host: 's3.example.com', certificate: '/etc/ssl/s3.pem' };
const films = { name: 'films', type: 'replica 3', subvolumes: 1, allow: [] };
const withS3 = { cluster: { ...declared, s3, volumes: [films] }, remove: [] };
await api.inject({ method: 'PUT', url: '/v1/cluster/declared', payload: withS3 });
const backups = { name: 'backups', volume: 'films', sizeBytes: GiB, allow: ['10.0.5.0/24'], s3: true };
await api.inject({ method: 'POST', url: '/v1/shares', payload: backups });
const shareKey = await ask('createShareKey', 'POST /v1/shares/backups/keys', { name: 'laptop' });
await ask('revokeShareKey', 'DELETE /v1/shares/backups/keys/laptop');
await ask('listDisks', 'GET /v1/disks?server=gluster4');
const disks = [{ server: 'gluster4', device: '/dev/sdd' }];
const { hash: shown } = await ask('previewDisks', 'POST /v1/disks/preview', { disks });
await ask('addDisks', 'POST /v1/disks', { disks, shown });
await ask('forgetServer', 'DELETE /v1/servers/gluster4', {});
const peer = uuidOf({ servers: {}, volumes: {} }, 'gluster9');
const retired = [{ server: 'gluster9' as ServerName, peer, at: morning, addresses: [] }];
const blocking = await serveState({ ...state, intent: { ...state.intent, retired } });
await ask('unblockServer', 'DELETE /v1/retired-servers/gluster9', {}, blocking.api);
await blocking.api.close();
await ask('readAudit', 'GET /v1/audit?limit=2');
await api.close();
store.close();
await rm(directory, { recursive: true });

// An answer without an end is no file: the first event of it.
const change = { revision: 0, topics: ['servers', 'volumes'] };
examples.followEvents = {
  ...{ url: '/v1/events', status: 200 },
  answer: `event: changed\ndata: ${JSON.stringify(change)}\n\nevent: alive\ndata:\n\n`,
};

// What is new at each run, so that a difference between two runs is one of the API.
const fixed = [
  [token.text, `mortar_5f0c2a9be417_${'a'.repeat(43)}`],
  [token.id, '5f0c2a9be417'],
  [joinToken.token, `10.0.0.10:7481/${'0'.repeat(64)}/9d41be07c3f2${'b'.repeat(43)}`],
  [joinToken.id, '9d41be07c3f2'],
  [shareKey.secret, 'c'.repeat(40)],
  [directory, '/var/lib/mortar-coordinator'],
] as const;
const text = fixed.reduce((all, [was, is]) => all.replaceAll(was, is), JSON.stringify(examples, null, 1));
await writeFile(new URL('../../../../coordinator/api/examples.json', import.meta.url), `${text}\n`);
