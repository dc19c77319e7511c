// Law 6: no action is based on unknown or stale state. When an order is issued, the coordinator must have received recent messages from
// every affected server. This is measured in true time, whatever the coordinator's clock shows.
import { freshBeatMs, freshReportMs } from '../../../coordinator/core/cluster/state.ts';
import type { Order } from '../../../shared/model/plan/order.ts';
import type { StepKind } from '../../../shared/model/plan/step.ts';
import { newOrdersIn } from '../history.ts';
import type { LawMaker } from './law.ts';

/** Clocks jump by at most this much in a simulation. The coordinator cannot notice the time by which its clock was set back. */
export const longestJumpMs = 60_000;

/** When each server's last message of each kind arrived. */
type Heard = Record<'beat' | 'report' | 'view', Map<string, number>>;

export const actsOnFreshNews: LawMaker = ({ now, scenario, truth }) => {
  /** By coordinator: what another member of a group has heard does not count. */
  const news = new Map<string, Heard>();
  let heard = heardBy('coordinator');
  const limits = { beat: freshBeatMs, report: freshReportMs, view: freshReportMs };
  const slackMs = scenario.faults.includes('jump-clock') ? longestJumpMs : 0;
  return {
    number: '6',
    name: 'nothing acts on unknown or stale state',
    judge(happening) {
      if (happening.kind === 'heard') heardBy(happening.process)[happening.what].set(happening.server, now());
      if (happening.kind === 'elected') heard = heardBy(happening.process);
      // A new coordinator only has the cached reports of the previous one.
      if (happening.kind === 'started') {
        heardBy(happening.process).beat.clear();
        heardBy(happening.process).view.clear();
      }
      for (const order of newOrdersIn(happening)) {
        const servers = serversOf(order);
        // A server that has never resolved the names of the others may confuse them.
        const nameless = isLocal(order) ? undefined : servers.find((name) => !truth.knowsNames(name));
        if (nameless !== undefined)
          return `${order.id} was ordered while name resolution on ${nameless} was unknown`;
        for (const what of isLocal(order)
          ? (['beat', 'report'] as const)
          : (['beat', 'report', 'view'] as const)) {
          for (const name of servers) {
            const ageMs = now() - (heard[what].get(name) ?? Number.NEGATIVE_INFINITY);
            if (ageMs > limits[what] + slackMs) {
              return `${order.id} was ordered ${Math.round(ageMs / 1000)} s after the last ${what} of ${name}`;
            }
          }
        }
      }
      return null;
    },
  };

  function heardBy(process: string): Heard {
    const program = process.replace(/#\d+$/, '');
    const known = news.get(program) ?? { beat: new Map(), report: new Map(), view: new Map() };
    news.set(program, known);
    return known;
  }

  /**
   * Returns the servers that must be online. These are all servers, with three exceptions: local steps only need their own server,
   * replacing a brick does not need its old server, and detaching a server does not need that server. Other offline servers do not block a
   * replacement, because otherwise two losses would prevent each other's repair.
   */
  function serversOf({ step }: Order): readonly string[] {
    const all = truth.members();
    if (step.kind === 'replace-brick') {
      return all.filter((name) => name !== step.old.host && !truth.isAlone(name));
    }
    if (step.kind === 'detach-peer') return all.filter((name) => name !== step.name);
    return localKinds.has(step.kind) ? [step.server] : all;
  }
};

function isLocal({ step }: Order): boolean {
  return localKinds.has(step.kind);
}

/** Steps on a single server, and steps that only end something. */
const localKinds: ReadonlySet<StepKind> = new Set([
  'make-brick-directory',
  'format-disk',
  'purge-brick',
  'release-disk',
  'mount-disk',
  'provide-disk',
  'grow-filesystem',
  'reclaim-space',
  'trim-thin-pool',
  'extend-thin-pool',
  'heal',
  'force-start',
  'request-heal',
  'resume-heals',
  'check-emptied',
  'scrub-brick',
  'prove-expansion',
  'remove-brick-stop',
  'rebalance-stop',
  'stop-moves',
]);
