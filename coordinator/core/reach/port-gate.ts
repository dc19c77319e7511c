// Holds back a step with new bricks until all hosts have shown that they reach the ports of these bricks, and says what stays unproved.
// A client that misses one subvolume can lose access to the old directories too.
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import { isAdding, isPlacing, type Step, type StepWith } from '../../../shared/model/plan/step.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type Cluster, type ClusterServer, volumeById } from '../cluster/cluster.ts';
import { listed, listNames } from '../cluster/wording.ts';
import { checksOf, describeRules, whyRangeClosed } from './closed-ranges.ts';
import {
  arePortsChecked,
  checkOption,
  checksPorts,
  isCheckable,
  needsOfStep,
  type PortNeed,
  probersOf,
  rangeOf,
} from './port-needs.ts';
import { judgedAddresses, sampleOf } from './write-port-inquiries.ts';

/** The time in which all hosts must have answered one of the inquiries. */
const validMs = 15_000;

/** What an operator must open before `step`, in one sentence; null if nothing is known to be closed. */
export function whyPortsClosed(step: Step, cluster: Cluster): string | null {
  const [closed, ...others] = isAdding(step) ? needsOfStep(step, cluster).flatMap(whyRangeClosed) : [];
  if (closed === undefined) return null;
  const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
  return `${closed}${more}. A new brick can get any port from base-port to max-port. The plan continues when all are open`;
}

/** Why the check for the next step of `record` is not complete; null if it is. It must have begun after the approval and the last change. */
export function whyPortsUnchecked(step: Step, record: PlanRecord, cluster: Cluster): string | null {
  if (!isAdding(step)) return null;
  const { now } = cluster;
  const changes = record.plan.steps.map((each, at) => (isPlacing(each) ? null : record.steps[at]?.endedAt));
  // A time in the future was recorded before the clock was set back.
  const isPast = (time: number | null | undefined): time is number => time != null && time <= now;
  const changedAt = Math.max(...[record.startedAt, ...changes].filter(isPast));
  const since = Math.max(now - validMs, changedAt);
  const hasChecked = (prober: ClusterServer, host: string): boolean =>
    checksOf(prober).some(
      ({ isRoutine, askedAt, targets }) =>
        !isRoutine && since <= askedAt && askedAt <= now && targets.some((target) => target.host === host),
    );
  const needs = needsOfStep(step, cluster);
  const silent = needs
    .filter(isCheckable)
    .flatMap((need) => probersOf(need).filter((prober) => !hasChecked(prober, need.host)));
  if (silent.length === 0) return null;
  // Names would change with each of the first answers.
  const late = changedAt < since ? `: no answer yet from ${listNames([...new Set(silent)])}` : '';
  return `the hosts are checking that they reach the ports of the new bricks${late}`;
}

/** For all steps of a plan. A cluster in which no agent checks ports, as in what-if, has no such risk. */
export function portRisks(steps: readonly Step[], cluster: Cluster): Risk[] {
  const adding = steps.filter(isAdding);
  if (adding.length === 0 || !cluster.servers.some(checksPorts)) return [];
  return adding.flatMap((step) => gapsOf(step, cluster)).flatMap((gap) => riskOf('ports-unproved', gap));
}

/** Most clients have no agent, so this is a note and no risk. */
export function portNotes(steps: readonly Step[], cluster: Cluster): string[] {
  const adding = steps.filter(isAdding);
  if (adding.length === 0 || !cluster.servers.some(checksPorts)) return [];
  const notes = adding.flatMap((step) => {
    const { servers = [], clients = [] } = needsOfStep(step, cluster).find(isCheckable) ?? {};
    const hosts = [
      ...servers.filter((server) => !checksPorts(server)),
      ...clients.filter(({ prober }) => prober === null),
    ];
    return hosts.length === 0 ? [] : `no agent probes the ports of the new bricks from ${listNames(hosts)}`;
  });
  return [...new Set(notes)];
}

function gapsOf(step: StepWith<'isAdding'>, cluster: Cluster): string[] {
  const volume = step.kind === 'create-volume' ? undefined : volumeById(cluster, step.volumeId);
  if (volume !== undefined && !arePortsChecked(volume))
    return [`the ports of the new bricks are not checked, because ${checkOption} is off`];
  const all = needsOfStep(step, cluster);
  const needs = all.filter(isCheckable);
  const { clients = [] } = needs[0] ?? {};
  const targets = (own: readonly PortNeed[]) => own.map(({ target }) => target);
  const unprobed = clients.filter(({ prober }) => prober === null);
  const judged = new Set(judgedAddresses(clients));
  const isUnread = ({ target }: PortNeed) => seen(target.state.report.sections.firewall)?.problem !== null;
  const isTight = ({ target, adding }: PortNeed): boolean => {
    const range = rangeOf(target);
    return range !== undefined && sampleOf(target, range, adding).held.length === 0;
  };
  const gap = (hosts: readonly { name: string }[], say: (names: string) => string): string[] =>
    hosts.length === 0 ? [] : [say(listNames(hosts))];
  const doubts = needs.flatMap((need) =>
    describeRules({ ...need, servers: [need.target], clients: unprobed }, false),
  );
  return [
    ...gap(
      targets(all.filter((need) => !isCheckable(need))),
      (names) => `the brick ports of ${names} are not checked, because no range is reported`,
    ),
    ...gap(
      unprobed.filter(({ addresses }) => !addresses.every((address) => judged.has(address))),
      (names) => `there are too many clients to judge the rules for ${names}`,
    ),
    ...(unprobed.length > 0 && doubts.length > 0 ? [listed(doubts, 2)] : []),
    ...gap(
      targets(needs.filter(isUnread)),
      (names) =>
        `the firewall rules of ${names} cannot be read, so only a sample of the brick ports is probed`,
    ),
    ...gap(
      targets(needs.filter(isTight)),
      (names) =>
        `no spare port on ${names} can be used for a probe, so a firewall on the way that rejects connections is not noticed`,
    ),
  ];
}
