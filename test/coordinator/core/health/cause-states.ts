// States in which one cause brings about several findings, and what is told of them.

import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { PeerUuid, ServerName } from '../../../../shared/model/names.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  type ClusterSpec,
  morning,
  onServer,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { meshViews, unreachable } from '../../../support/reports/mesh-views.ts';
import { seen } from './finding-cases.ts';

export type Change = (report: Report) => Report;

export const servers = alikeServers(3, { b1: { freePercent: 50 }, b2: {} });
export const films: ClusterSpec['volumes'] = {
  films: {
    kind: 'replicate',
    members: 3,
    bricks: ['gluster1:b1/films', 'gluster2:b1/films', 'gluster3:b1/films'],
  },
};
export const big: ClusterSpec['volumes'] = {
  big: { kind: 'distribute', bricks: ['gluster1:b2/big', 'gluster3:b2/big'] },
};

/** Findings in the words `code subject <- code subject, …`. */
export function traced(state: State): string[] {
  return reconcile(state, morning).findings.map(({ code, subject, causedBy = [] }) => {
    const causes = causedBy.map((cause) => `${cause.code} ${cause.subject}`);
    return [`${code} ${subject}`, ...(causes.length === 0 ? [] : [causes.join(', ')])].join(' <- ');
  });
}

export const all =
  (...changes: Change[]): Change =>
  (report) =>
    changes.reduce((changed, change) => change(changed), report);

/** `observer` sees `peer` like this. */
export const sees = (observer: string, peer: string, state: string, isConnected = true): Change =>
  onServer(observer, ({ gluster }) => {
    const value = seenValue(gluster);
    const peers = value.peers.map((each) =>
      each.hostNames[0] === peer
        ? { ...each, state, isConnected, isMember: state === 'Peer in Cluster' }
        : each,
    );
    return { gluster: seen({ ...value, peers }) };
  });

export const bricks = (server: string, change: Partial<Brick>, volume = ''): Change =>
  onServer(server, (sections) => ({
    bricks: seen(
      seenValue(sections.bricks).map((brick) =>
        brick.volume.startsWith(volume) ? { ...brick, ...change } : brick,
      ),
    ),
  }));

export const quorumRatio = (quorumPercent: number, names: readonly string[]): Change =>
  all(
    ...names.map((name) =>
      onServer(name, ({ gluster }) => ({ gluster: seen({ ...seenValue(gluster), quorumPercent }) })),
    ),
  );

export const entries = (server: string, names: string[]): Change =>
  onServer(server, ({ slots }) => ({
    slots: seen(seenValue(slots).map((slot) => ({ ...slot, entries: names }))),
  }));

export const gone = (server: string) => {
  const views = meshViews(Object.keys(servers), (_, to) => (to === server ? unreachable() : {}));
  views.delete(server as ServerName);
  return { silentMs: { [server]: 20_000 }, rest: { views } };
};

/** glusterd there has another UUID and knows nothing. */
export const reinstalled = onServer('gluster3', ({ gluster }) => ({
  gluster: seen({
    ...seenValue(gluster),
    uuid: '99999999-0000-4000-8000-000000000003' as PeerUuid,
    peers: [],
    volumes: [],
  }),
  bricks: seen([]),
}));

/** glusterd there is the same, and has no volume. */
export const emptied = onServer('gluster3', ({ gluster }) => ({
  gluster: seen({ ...seenValue(gluster), volumes: [] }),
  bricks: seen([]),
}));

/** The state after bricks have been missing for as long as it takes. */
export function later(state: State): State {
  const { missingSince } = reconcile(state, morning);
  const since = Object.keys(missingSince).map((key) => [key, morning - 10_000]);
  return { ...state, missingSince: Object.fromEntries(since) };
}

export const rejected = 'Peer Rejected';
export const half = 'Sent and Received peer request';
