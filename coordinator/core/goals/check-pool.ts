// Checks a plan that forms a pool. No server may be probed that is a clone, is in another pool, is not the server that the plan was written
// for, or whose glusterd was not started before.
import { probedServer, type StepOf } from '../../../shared/model/plan/step.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { broken, type Violation } from '../plans/checks/violation.ts';
import type { PlanFor } from '../plans/goal-rule.ts';

/** Every violation of a law by `plan`; empty if it may run. */
export function checkPool(plan: PlanFor<'form-pool'>, cluster: Cluster): Violation[] {
  const wanted = new Set(plan.goal.servers);
  const started = new Set<string>();
  const violations = checkSteps(plan, cluster);
  for (const step of plan.steps) {
    const named = step.kind === 'probe-peer' ? [step.server, probedServer(step)] : [step.server];
    const stranger = named.find((name) => !wanted.has(name));
    if (stranger !== undefined) violations.push(broken('form', `${stranger} is not a server of the goal`));
    if (step.kind === 'start-glusterd') started.add(step.server);
    if (step.kind === 'probe-peer') violations.push(...checkProbe(step, started, cluster));
  }
  const uuids = new Map<string, string>();
  for (const name of plan.goal.servers) {
    const uuid = serverNamed(cluster, name)?.gluster?.uuid;
    const other = uuid === undefined ? undefined : uuids.get(uuid);
    if (other !== undefined) violations.push(broken(6, `${other} and ${name} have one glusterd UUID`));
    if (uuid !== undefined) uuids.set(uuid, name);
  }
  return violations;
}

function checkProbe(step: StepOf<'probe-peer'>, started: ReadonlySet<string>, cluster: Cluster): Violation[] {
  const { server, peer } = step;
  const name = probedServer(step);
  if (server === name) return [broken('form', `${name} is to probe itself`)];
  const other = serverNamed(cluster, name);
  if (other?.isFresh !== true) return [broken(6, `no recent data from ${name}`)];
  if (peer === null) {
    return started.has(name) ? [] : [broken(6, `it is not known which glusterd runs on ${name}`)];
  }
  // A glusterd that was unknown when the plan was written may have been started since.
  if (other.gluster === null) return [broken(6, `it is not known whether glusterd runs on ${name}`)];
  if (other.gluster.uuid !== peer) return [broken(6, `glusterd on ${name} is another than the plan says`)];
  const own = serverNamed(cluster, server)?.gluster;
  const isMember = own?.peers.some(({ uuid }) => uuid === peer) === true;
  const isElsewhere =
    other.gluster.volumes.length > 0 || other.gluster.peers.some(({ uuid }) => uuid !== own?.uuid);
  const isBack = other.gluster.peers.length === 0 && (own?.peers.length ?? 0) === 0;
  return isMember || isBack || !isElsewhere
    ? []
    : [broken(6, `${name} is in another pool than ${server}, or has volumes`)];
}
