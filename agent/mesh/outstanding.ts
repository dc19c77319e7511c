// Connection attempts without a result yet. PURE. They are limited in total, per server, and for other agents, so network problems do not
// increase the load.

import { glusterdPort } from '../../shared/model/mesh/roster.ts';
import type { ServerName } from '../../shared/model/names.ts';

/** Maximum number of connection attempts at a time: five seconds of probes that all time out. */
const mostOutstanding = 64;
/** Maximum number of probes for other agents at a time. */
const mostForOthers = 16;
/**
 * Maximum number of connection attempts to one suspect at a time. They start one after the other and show a series of failures within
 * seconds.
 */
const mostToSuspect = 6;

export interface Probe {
  readonly target: ServerName;
  readonly port: number;
  readonly startedAt: number;
  readonly askers: ServerName[];
  /** Whether this process was paused since the start; then only a response counts. */
  isDoubtful: boolean;
}

export interface Outstanding {
  /** Returns the ID of a new probe, or null if the total limit or `mostAtOnce` for that port is reached. */
  begin(
    way: { target: ServerName; port: number; askers?: ServerName[]; mostAtOnce?: number },
    now: number,
  ): number | null;
  /** Removes and returns a finished probe. */
  end(id: number): Probe | undefined;
  /** Whether `asker` will receive the result of a running probe; null if none is running and a new one may start. */
  join(asker: ServerName, target: ServerName): boolean | null;
  /** Call after a pause of this process: failures of running probes no longer count. */
  doubtAll(): void;
}

export function createOutstanding(): Outstanding {
  const probes = new Map<number, Probe>();
  let lastId = 0;

  return {
    begin({ target, port, askers = [], mostAtOnce = 1 }, now) {
      const same = [...probes.values()].filter((probe) => probe.target === target && probe.port === port);
      if (probes.size >= mostOutstanding || same.length >= mostAtOnce) return null;
      lastId += 1;
      probes.set(lastId, { target, port, startedAt: now, askers, isDoubtful: false });
      return lastId;
    },
    end(id) {
      const probe = probes.get(id);
      probes.delete(id);
      return probe;
    },
    join(asker, target) {
      const all = [...probes.values()];
      if (all.filter(({ askers }) => askers.length > 0).length >= mostForOthers) return false;
      const underWay = all.find((probe) => probe.target === target && probe.port === glusterdPort);
      if (underWay === undefined) return null;
      if (underWay.askers.length >= mostForOthers) return false;
      underWay.askers.push(asker);
      return true;
    },
    doubtAll() {
      for (const probe of probes.values()) probe.isDoubtful = true;
    },
  };
}

/**
 * Maximum number of probes per suspect. All suspects together get half of the total, because the normal round must continue to find other
 * problems in time.
 */
export function mostToEach(suspects: number): number {
  return Math.max(1, Math.min(mostToSuspect, Math.floor(mostOutstanding / 2 / suspects)));
}
