// The buttons and links for the actions of a finding, PURE.

import type { FindingAction } from '../../../shared/model/findings/action.ts';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import type { BodyOf, PlanningPath } from '../../api/contract.ts';
import { linkTo } from './route.ts';
import { linkToTab } from './volume-tabs.ts';

type BodyFor<List extends string> = BodyOf<'POST', `/v1/${List}/${string}/plans`>;

/** A plan that can be previewed. */
export type PlanChoice = { readonly label: string } & WithBody<PlanningPath>;

type WithBody<Path extends PlanningPath> = Path extends unknown
  ? { readonly path: Path; readonly wanted: BodyOf<'POST', Path> }
  : never;

interface Link {
  readonly label: string;
  readonly href: string;
}

export interface Repairs {
  readonly plans: readonly PlanChoice[];
  readonly links: readonly Link[];
  /** The blank disks to add, as `SERVER:DEVICE`. */
  readonly disks?: readonly string[];
}

/** Returns the plan that replaces `brick`, written as `HOST:/PATH`. */
export function replacementFor(volume: string, brick: string): PlanChoice {
  const at = brick.indexOf(':/');
  const name = { host: brick.slice(0, at), path: brick.slice(at + 1) };
  return planFor(volume, 'Replace brick …', { goal: 'replace-brick', brick: name });
}

export function planFor(volume: string, label: string, wanted: BodyFor<'volumes'>): PlanChoice {
  return { label, path: `/v1/volumes/${encodeURIComponent(volume)}/plans`, wanted };
}

/** `chosen` has the choices that the button makes. The preview asks for the others. */
export function repairPlanFor(
  code: string,
  subject: string,
  label = 'Repair …',
  chosen: Omit<BodyFor<'findings'>, 'subject'> = {},
): PlanChoice {
  return { label, path: `/v1/findings/${code}/plans`, wanted: { subject, ...chosen } };
}

export function retirePlanFor(server: string): PlanChoice {
  return serverPlanFor(server, 'Retire server …', { goal: 'retire' });
}

function serverPlanFor(server: string, label: string, wanted: BodyFor<'servers'>): PlanChoice {
  return { label, path: `/v1/servers/${encodeURIComponent(server)}/plans`, wanted };
}

/** Returns what the dashboard can do about a finding. Both lists are empty if it needs work on the server itself. */
export function repairsOf({ actions = [] }: Finding): Repairs {
  const offers = actions.flatMap((action) => offerFor(action) ?? []);
  const adding = actions.find((action) => action.kind === 'add-disks');
  const distinct = [...new Map(offers.map((offer) => [offer.label, offer])).values()];
  return {
    plans: distinct.filter((offer) => 'wanted' in offer),
    links: distinct.filter((offer) => 'href' in offer),
    ...(adding && { disks: adding.disks }),
  };
}

/** Whether a button or link does the same as the command at the end of the remedy. */
export function isCommandOffered({ command, actions = [] }: Finding): boolean {
  return actions.some((action) => action.command === command?.text && offerFor(action) !== null);
}

/** Null for what is neither a plan nor a screen. */
function offerFor(action: FindingAction): PlanChoice | Link | null {
  switch (action.kind) {
    case 'repair':
      return repairPlanFor(action.code, action.subject);
    case 'grow':
      return planFor(action.volume, 'Expand volume …', { goal: 'grow' });
    case 'show-slots':
      return planFor(action.volume, 'Check slots …', { goal: 'grow' });
    case 'rebalance':
      return planFor(action.volume, 'Rebalance …', { goal: 'rebalance' });
    case 'fix-layout':
      return planFor(action.volume, 'Fix layout …', { goal: 'rebalance', layoutOnly: true });
    case 'replace-brick':
      return replacementFor(action.volume, action.brick);
    case 'retire':
      return retirePlanFor(action.server);
    case 'remove-disk':
      return serverPlanFor(action.server, 'Remove disk …', { goal: 'remove-disk', mount: action.mount });
    case 'show-plan':
    case 'approve-plan':
    case 'resume-plan':
    case 'cancel-plan':
      return { label: 'View plan', href: linkTo('plans', action.plan) };
    case 'edit-policy':
      return { label: 'Edit policy', href: linkTo('policy', action.volume) };
    case 'show-volume':
      return { label: 'View volume', href: linkTo('volumes', action.volume) };
    case 'show-heals':
      return { label: 'View heals', href: linkToTab(action.volume, 'protection') };
    case 'show-server':
      return { label: 'View server', href: linkTo('servers', action.server) };
    case 'show-configuration':
    case 'show-differences':
    case 'apply-declaration':
      return { label: 'View differences', href: linkTo('configuration') };
    case 'show-mesh':
      return { label: 'View connections', href: linkTo('mesh') };
    case 'create-join-token':
      return { label: 'Create join token', href: linkTo('access') };
    case 'show-disks':
      return { label: 'View disks', href: linkTo('disks') };
    case 'add-disks':
    case 'geo-replicate':
      return null;
  }
}
