// Handles API requests about the maintenance of servers. Each change is saved before it is acknowledged. The next activation derives the
// rest from the reports.

import { MortarError } from '../../shared/lib/errors.ts';
import type { Maintenance } from '../../shared/model/maintenance.ts';
import type { ServerName, VolumeName } from '../../shared/model/names.ts';
import type { ClusterIntent } from '../../shared/model/policy/cluster-intent.ts';
import { serverNamed, volumesNamed } from '../core/cluster/cluster.ts';
import { noSuchServer, noSuchVolume } from '../core/cluster/unknown-names.ts';
import { listed } from '../core/cluster/wording.ts';
import { whyOutageUnaccepted } from '../core/maintenance/certain-outages.ts';
import { beginMaintenance, withoutMaintenance } from '../core/maintenance/follow-maintenance.ts';
import { viewCluster } from '../core/view/view-cluster.ts';
import type { RequestEdges } from './request-edges.ts';

/** The servers to take down, one after another, and how long each may be offline. */
export interface MaintenanceRequest
  extends Pick<Maintenance, 'limitMs' | 'reason' | 'allowOutage' | 'allowLockLoss'> {
  readonly servers: readonly [ServerName, ...ServerName[]];
}

export function createMaintenanceRequests({ live, clock, commit }: RequestEdges) {
  function save(intent: ClusterIntent, server: ServerName, message: string): void {
    commit({ intent, journal: [{ at: clock.now(), plan: null, server, event: 'cluster-set', message }] });
  }

  function present(): Maintenance {
    const { maintenance } = live.view().intent;
    if (maintenance === undefined) throw new MortarError('conflict', 'no server is in maintenance');
    return maintenance;
  }

  function acceptOutages(maintenance: Maintenance, volumes: readonly VolumeName[], who: string): void {
    const { server, allowOutage = [] } = maintenance;
    const added = volumes.filter((name) => !allowOutage.includes(name));
    if (added.length === 0) return;
    const intent = {
      ...live.view().intent,
      maintenance: { ...maintenance, allowOutage: [...allowOutage, ...added] },
    };
    save(intent, server, `an outage of ${listed(added)} was accepted by ${who}`);
  }

  function acceptLockLoss(who: string): void {
    const maintenance = present();
    if (maintenance.allowLockLoss) return;
    const intent = { ...live.view().intent, maintenance: { ...maintenance, allowLockLoss: true } };
    save(intent, maintenance.server, `the loss of locks was accepted by ${who}`);
  }

  return {
    /**
     * Starts the maintenance of these servers. A repeated request for the server that is already in maintenance only adds what it
     * accepts. Throws MortarError: `not-found` for an unknown server or volume, `conflict` while another one is in maintenance, or if one
     * of several servers could never go offline.
     */
    startMaintenance(
      { servers, limitMs, reason, allowOutage = [], allowLockLoss }: MaintenanceRequest,
      who: string,
    ): void {
      const state = live.view();
      const now = clock.now();
      const cluster = viewCluster(state, now);
      const unknown = servers.find((name) => serverNamed(cluster, name) === undefined);
      if (unknown !== undefined)
        throw new MortarError('not-found', noSuchServer({ cluster, state }, unknown));
      const missing = allowOutage.find((name) => volumesNamed(cluster, name).length === 0);
      if (missing !== undefined) throw new MortarError('not-found', noSuchVolume(cluster, missing));
      const [server] = servers;
      const { maintenance } = state.intent;
      if (maintenance !== undefined) {
        const known = [maintenance.server, ...maintenance.next];
        if (servers.every((name) => known.includes(name))) {
          acceptOutages(maintenance, allowOutage, who);
          if (allowLockLoss) acceptLockLoss(who);
          return;
        }
        throw new MortarError(
          'conflict',
          `${maintenance.server} is in maintenance, and only one server can be at a time. To follow it: mortar server maintenance. To end it: mortar server maintenance --end`,
        );
      }
      const refusal = servers.length > 1 ? whyOutageUnaccepted(cluster, servers, allowOutage) : null;
      if (refusal !== null) throw new MortarError('conflict', refusal);
      const begun = beginMaintenance(
        servers,
        { limitMs, reason, by: who, total: servers.length, allowOutage },
        now,
      );
      const more = servers.length === 1 ? '' : ` and ${servers.length - 1} more, one after the other`;
      save(
        { ...state.intent, maintenance: begun },
        server,
        `the maintenance of ${server}${more} was started by ${who}${allowOutage.length === 0 ? '' : `, who accepts an outage of ${listed(allowOutage)}`}${reason === null ? '' : `: ${reason}`}`,
      );
      if (allowLockLoss) acceptLockLoss(who);
    },
    /**
     * Records that the work on `server` is done, so the maintenance can end even if the server was never seen offline. Throws
     * MortarError('conflict').
     */
    finishWork(server: ServerName, who: string): void {
      const maintenance = present();
      if (maintenance.server !== server)
        throw new MortarError('conflict', `${maintenance.server} is in maintenance, and not ${server}`);
      if (maintenance.doneAt !== null) return;
      const intent = { ...live.view().intent, maintenance: { ...maintenance, doneAt: clock.now() } };
      save(intent, server, `the work on ${server} was reported as done by ${who}`);
    },
    /** Ends the maintenance, including that of the following servers. Throws MortarError('conflict') if there is none. */
    endMaintenance(who: string): void {
      const { server } = present();
      save(
        withoutMaintenance(live.view().intent),
        server,
        `the maintenance of ${server} was ended by ${who}`,
      );
    },
  };
}
