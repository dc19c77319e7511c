// The changes that repair a finding, PURE. Its remedy names the command to run, and the dashboard offers the same as buttons and links.
import type { ListedFinding } from '../../../shared/model/findings/finding.ts';
import type { PlanRequestBody, ServerPlanRequestBody } from '../../api/views/plan-request.ts';
import { linkTo } from './route.ts';

/** The body of the request, with plain strings as names. */
interface Body {
  readonly goal: PlanRequestBody['goal'] | ServerPlanRequestBody['goal'];
  readonly [field: string]: unknown;
}

/** A plan that can be previewed. */
export interface PlanChoice {
  readonly label: string;
  readonly path: string;
  readonly wanted: Body;
}

export interface Repairs {
  readonly plans: readonly PlanChoice[];
  readonly links: readonly { readonly label: string; readonly href: string }[];
}

/** Returns the plan that replaces `brick`, written as `HOST:/PATH`. */
export function replacementFor(volume: string, brick: string): PlanChoice {
  const at = brick.indexOf(':/');
  const name = { host: brick.slice(0, at), path: brick.slice(at + 1) };
  return planFor(volume, 'Replace brick …', { goal: 'replace-brick', brick: name });
}

export function planFor(volume: string, label: string, wanted: Body): PlanChoice {
  return { label, path: `/v1/volumes/${encodeURIComponent(volume)}/plans`, wanted };
}

export function retirePlanFor(server: string): PlanChoice {
  const path = `/v1/servers/${encodeURIComponent(server)}/plans`;
  return { label: 'Retire server …', path, wanted: { goal: 'retire' } };
}

function editPolicy(volume: string): Pick<Repairs, 'links'> {
  return { links: [{ label: 'Edit policy', href: linkTo('policy', volume) }] };
}

function withoutQuotes(word: string): string {
  return word.replace(/'([^']*)'|\\(')/g, '$1$2');
}

type Words = readonly [string, string, string];

/** The commands of remedies. The first match counts. */
const commands: readonly [RegExp, (words: Words) => Partial<Repairs>][] = [
  [
    /\bmortar replace-brick ([\w-]+) ('[^']*'(?:\\''[^']*')*|[^\s']+:\/\S*?)\.?(?:\s|$)/,
    ([, volume, brick]) => ({ plans: [replacementFor(volume, withoutQuotes(brick))] }),
  ],
  [
    /\bmortar (?:grow|volumes) ([\w-]+)/,
    ([, volume]) => ({
      plans: [planFor(volume, 'Expand volume …', { goal: 'grow' })],
      ...editPolicy(volume),
    }),
  ],
  [/\bmortar findings limit-reached ([\w-]+)/, ([, volume]) => editPolicy(volume)],
  [
    /\bmortar rebalance ([\w-]+)/,
    ([, volume]) => ({ plans: [planFor(volume, 'Rebalance …', { goal: 'rebalance' })] }),
  ],
  [
    /\bmortar plans? (?:\w+ )?(\S+-\d{8}t\d{6}z)/,
    ([, plan]) => ({ links: [{ label: 'View plan', href: linkTo('plans', plan) }] }),
  ],
  [
    /\bmortar (?:diff|apply|config)\b/,
    () => ({ links: [{ label: 'View differences', href: linkTo('configuration') }] }),
  ],
  [/\bmortar mesh\b/, () => ({ links: [{ label: 'View connections', href: linkTo('mesh') }] })],
  [/\bmortar join-token\b/, () => ({ links: [{ label: 'Create join token', href: linkTo('access') }] })],
];

/** Returns what the dashboard can do about `finding`. Both lists are empty if it needs work on the server itself. */
export function repairsOf({ code, subject, remedy }: ListedFinding): Repairs {
  const none = { plans: [], links: [] };
  if (code === 'server-dead') return { ...none, plans: [retirePlanFor(subject)] };
  // The remedy starts the brick again. If that fails, its disk is lost.
  const [, volume] = /\bgluster volume start ([\w-]+) force/.exec(remedy) ?? [];
  if (code === 'brick-down' && volume !== undefined)
    return { ...none, plans: [replacementFor(volume, subject)] };
  if (code === 'limit-reached') return { ...none, ...editPolicy(subject) };
  for (const [command, offer] of commands) {
    const words = command.exec(remedy);
    if (words !== null) return { ...none, ...offer([words[0], words[1] ?? '', words[2] ?? '']) };
  }
  return none;
}

/** The sentence at the end of a remedy that only names a command: `To see all connections: mortar mesh.` */
const commandToFollow = /(^|(?<=\. ))[^.]*: mortar [^:]*$/;

/** Returns the `words` of a remedy without such a sentence, for a place with a button that does the same. */
export function withoutCommand(words: string): string {
  return words.replace(commandToFollow, '');
}
