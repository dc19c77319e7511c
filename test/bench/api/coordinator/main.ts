// The coordinator that `npm run bench -- api` asks, in a process of its own: all of it but NATS, with as many servers as its parent says,
// in pools of ten, which beat and report as agents do.
import { mkdtempSync, rmSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { makeTokenText } from '../../../../coordinator/api/bearer-tokens.ts';
import { type ApiOptions, buildApi } from '../../../../coordinator/api/build-api.ts';
import { recogniseByToken, recogniseLocal } from '../../../../coordinator/api/callers.ts';
import type { RequestLimits } from '../../../../coordinator/api/limit-requests.ts';
import { createCoordinator } from '../../../../coordinator/coordinator.ts';
import { createMeters } from '../../../../coordinator/link/meters.ts';
import { openStore } from '../../../../coordinator/store/open-store.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { encodeMessage } from '../../../../shared/protocol/messages.ts';
import { subjects } from '../../../../shared/protocol/subjects.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import { createDroppedMessages } from '../../../../shared/runtime/dropped-messages.ts';
import { createLogger } from '../../../../shared/runtime/logger.ts';
import { ReleaseStack } from '../../../../shared/runtime/release-stack.ts';
import { createMemoryBus } from '../../../support/bus/memory-bus.ts';
import { openAuthority } from '../../../support/bus/open-authority.ts';
import { largeState, serverName, tebibyte } from '../../../support/clusters/large-cluster.ts';
import { beatOf } from '../../../support/reports/beat-of.ts';
import { hearParent, tellParent } from '../tell-parent.ts';

const { servers } = await hearParent<{ servers: number }>();
const serversInPool = 10;
const beatEveryMs = 1_000;
const reportEveryBeats = 30;
const lifeMs = 3_600_000;

const directory = mkdtempSync(join(tmpdir(), 'mortar-bench-api-'));
process.on('exit', () => rmSync(directory, { recursive: true }));

const name = 'mortar-coordinator';
const log = createLogger({ name, level: 'info' });
const clock = systemClock;
const stack = new ReleaseStack();
const store = openStore({ directory, log });
const dropped = createDroppedMessages(log, clock.now);
const memoryBus = createMemoryBus();
const meters = createMeters(memoryBus.connect(), dropped);
const concluded = Promise.withResolvers<void>();
const { coordination, start } = createCoordinator({
  ...{ bus: meters.bus, clock, log, store, dropped, authority: openAuthority },
  onFailure(error) {
    throw error;
  },
  onActivated: (tookMs) => {
    meters.activated(tookMs);
    concluded.resolve();
  },
});
await start(stack);
beatForEver();
await concluded.promise;

const { text: token, id, secretHash } = makeTokenText();
const createdAt = clock.now();
store.tokens.add({
  ...{ id, name: 'bench', role: 'viewer', secretHash, createdAt, createdBy: 'bench' },
  expiresAt: createdAt + lifeMs,
});
const access = {
  ...{ tokens: store.tokens, audit: store.audit, now: clock.now },
  port: { url: 'http://127.0.0.1:7480', fingerprint: null },
};
const socketPath = join(directory, 'api.sock');
await serve(recogniseLocal, null).listen({ path: socketPath });
const endless = { caller: Number.MAX_SAFE_INTEGER, stranger: 1 };
const api = serve(recogniseByToken(store.tokens, clock.now, null), endless);
await api.listen({ host: '127.0.0.1', port: 0 });
tellParent({ ...(api.server.address() as AddressInfo), socketPath, token });

/** As the coordinator does it, but that its callers may ask without end: they are counted anyway. */
function serve(recognise: ApiOptions['recognise'], limits: RequestLimits | null) {
  return buildApi({ coordination, log, access, recognise, exposeProcess: meters.expose, limits });
}

/** Each server has its own moment in each second. */
function beatForEver(): void {
  const agents = memoryBus.connect();
  const reports = Array.from({ length: servers / serversInPool }, (_, pool) => reportsOf(pool)).flat();
  reports.forEach((report, index) => {
    let beats = 0;
    function beat(): void {
      const sentAt = clock.now();
      const now = { ...report, sentAt, sequence: 2 * beats + 1 };
      if (beats % reportEveryBeats === 0) {
        agents.publish(subjects.report(report.server), encodeMessage('report', now));
      }
      agents.publish(subjects.beat(report.server), encodeMessage('beat', beatOf(now)));
      beats += 1;
    }
    beat();
    setTimeout(() => setInterval(beat, beatEveryMs), (index / servers) * beatEveryMs);
  });
}

/** A pool of its own with ten bricks on each server: the reports of the first one, with other names in them. */
function reportsOf(pool: number): Report[] {
  const zones = Array.from({ length: serversInPool }, (_, index) => `dc1/rack${index}`);
  const disksOf = () => Array.from({ length: 10 }, () => 8 * tebibyte);
  const state = largeState({ zones, disksOf, volumes: 1, subvolumes: 33, freePercent: 60 });
  const text = JSON.stringify([...state.servers.values()].map(({ report }) => report))
    .replace(/server(\d{4})/g, (_, index) => serverName(pool * serversInPool + Number(index)))
    .replaceAll('vol0', `vol${pool}`)
    .replace(/-(4aaa|4000)-/g, `-4${String(pool).padStart(3, '0')}-`);
  return JSON.parse(text);
}
