// Concludes from the rules and the probes of the hosts which of them cannot reach the ports that a brick may get.
import type { BrickRange, PortCheck } from '../../../shared/model/mesh/port-check.ts';
import { glusterdPort } from '../../../shared/model/mesh/roster.ts';
import type { ProbeResult } from '../../../shared/model/mesh/view.ts';
import type { RangeBlock } from '../../../shared/model/report/firewall.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { ClusterServer } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { describeBlock } from '../pool/mesh/blocking-rules.ts';
import { addressesOf, isCheckable, type PortNeed, probersOf } from './port-needs.ts';

export interface FailedProbe {
  readonly prober: string;
  readonly ports: readonly number[];
  readonly result: ProbeResult;
}

export function rangeBlocksOn({ state }: ClusterServer): readonly RangeBlock[] {
  return seen(state.report.sections.firewall)?.rangeBlocks ?? [];
}

export function checksOf({ state }: ClusterServer): readonly PortCheck[] {
  return state.report.portChecks ?? [];
}

/** Such a check was made during an outage, and says nothing about the range. */
export function hasMissedGlusterd(prober: ClusterServer): boolean {
  return checksOf(prober).some(({ targets }) =>
    targets.some(({ failed }) => failed.some(({ port }) => port === glusterdPort)),
  );
}

/** The newest check of `host` by `prober`. */
function newestCheck(prober: ClusterServer, host: string): PortCheck | undefined {
  return checksOf(prober)
    .filter(({ targets }) => targets.some((target) => target.host === host))
    .sort((a, b) => b.askedAt - a.askedAt)[0];
}

/** The ports that `prober` has missed at `host`, and those on which `target` has listened for it. */
function probesOf(prober: ClusterServer, target: ClusterServer, host: string) {
  const check = newestCheck(prober, host);
  return {
    held: checksOf(target).find(({ isRoutine }) => isRoutine === check?.isRoutine)?.held ?? [],
    missed: check?.targets.find((each) => each.host === host)?.failed ?? [],
  };
}

/** Whether `prober` has connected to one of `ports`. A rule that is said to drop them on this path is then only a doubt. */
export function hasReached(
  prober: ClusterServer,
  target: ClusterServer,
  host: string,
  { first, last }: BrickRange,
): boolean {
  const { held, missed } = probesOf(prober, target, host);
  return held.some((port) => first <= port && port <= last && !missed.some((each) => each.port === port));
}

/** A refusal counts only at a port on which `target` has listened. Then it has come from a firewall. */
export function failedProbe(prober: ClusterServer, target: ClusterServer, host: string): FailedProbe[] {
  const { held, missed } = probesOf(prober, target, host);
  const failed = missed.filter(
    ({ port, result }) => result !== 'refused' || port === glusterdPort || held.includes(port),
  );
  const ports = failed.map(({ port }) => port).sort((a, b) => a - b);
  return failed.slice(0, 1).map(({ result }) => ({ prober: prober.name, ports, result }));
}

/** Why `need` is not met, one sentence for each rule; without a rule, one for the probes. Empty if nothing is known to be closed. */
export function whyRangeClosed(need: PortNeed): string[] {
  const { target, host } = need;
  const rules = describeRules(need, true);
  if (rules.length > 0) return rules;
  const failed = probersOf(need).flatMap((prober) => failedProbe(prober, target, host));
  // A server whose glusterd is down is not probed again, and no firewall is to blame.
  if (failed.length === 0 || !isCheckable(need)) return [];
  const [suspect = between] = describeRules(need, false);
  return [`${describeProbes(failed, host)}; ${failed[0]?.result === 'no-name' ? inHosts : suspect}`];
}

export const between = 'no rule of the hosts was found, so check the firewalls between them';
const inHosts = 'check /etc/hosts and DNS there';

/** The rules of both ends that certainly drop the traffic of `need`, or those that may drop it. */
export function describeRules(need: PortNeed, isCertain: boolean): string[] {
  const { target, host, servers, clients } = need;
  const names = new Map([
    ...servers.flatMap((server) => addressesOf(server).map((address) => [address, server.name] as const)),
    ...clients.flatMap(({ name, addresses }) => addresses.map((address) => [address, name] as const)),
  ]);
  const probers = probersOf(need);
  return probers.flatMap((server) =>
    rangeBlocksOn(server).flatMap((block) => {
      const { way, peers, ports } = block;
      if (way === 'out' ? !peers.includes(host) : server !== target) return [];
      const sources = (way === 'in' ? peers.flatMap((peer) => names.get(peer) ?? []) : [server.name]).filter(
        (name) => {
          const isReached = probers.some(
            (each) => each.name === name && hasReached(each, target, host, ports),
          );
          return (block.isCertain && !isReached) === isCertain;
        },
      );
      return sources.length === 0
        ? []
        : describeRangeBlock(server.name, { ...block, isCertain }, way === 'in' ? sources : [host]);
    }),
  );
}

/** `others` are the names of the hosts at the other end. */
export function describeRangeBlock(server: string, block: RangeBlock, others: readonly string[]): string {
  const [ports, names] = [describePorts(block.ports), listed([...new Set(others)])];
  const traffic = {
    in: `traffic from ${names} to ${ports} of ${server}`,
    out: `traffic from ${server} to ${ports} of ${names}`,
    loopback: `traffic from ${server} to its own ${ports}, over lo,`,
  }[block.way];
  return `${traffic} ${block.isCertain ? 'is' : 'may be'} blocked: on ${server} ${describeBlock(block)}`;
}

function describePorts({ first, last }: BrickRange): string {
  return first === last ? `the brick port ${first}` : `the brick ports ${first}-${last}`;
}

const resultWords: { readonly [R in ProbeResult]?: string } = {
  refused: 'rejected',
  timeout: 'no response',
  'no-route': 'rejected, or no route',
  'no-name': 'the name does not resolve',
};

/** With the ports and the result of the first of `failed`. */
export function describeProbes(failed: readonly FailedProbe[], host: string): string {
  const { ports = [], result = 'failed' } = failed[0] ?? {};
  const what = `port${ports.length === 1 ? '' : 's'} ${listed(ports.map(String), 4)}`;
  return `${listed(failed.map(({ prober }) => prober))} cannot reach ${what} of ${host} (${resultWords[result] ?? 'the probe failed'})`;
}
