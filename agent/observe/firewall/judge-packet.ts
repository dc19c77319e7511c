// Evaluates the kernel's rules for a packet and returns the rule that drops it or may drop it. PURE. An accept only ends the current base
// chain, so a packet must pass all of them.
import type { Network } from '../../../shared/lib/ip-network.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { contains, holds, type Truth } from './match.ts';
import { fieldOf, type Packet } from './packet.ts';
import { type Chain, chainKey, isObject, type Json, type JsonObject, type Ruleset } from './ruleset.ts';

export interface Drop {
  readonly table: string;
  readonly chain: string;
  /** Null for the chain's policy. */
  readonly handle: number | null;
  /** False if a condition on the way could not be evaluated. */
  readonly isCertain: boolean;
}

const hooks = { in: ['prerouting', 'input'], out: ['output', 'postrouting'] } as const;
const families = { 4: ['inet', 'ip'], 6: ['inet', 'ip6'] } as const;
/** The kernel's limit for nested jumps, and a generous limit for the rules that one packet meets. */
const mostJumps = 16;
const mostRules = 20_000;

type End = 'accept' | 'drop' | 'through';
type Verdict =
  | { readonly kind: 'accept' | 'drop' | 'return' }
  | { readonly kind: 'jump' | 'goto'; readonly target: string };

/** Returns the rule that drops `packet`, else the first that may drop it. Null if the packet passes as far as known. */
export function findDrop(sent: Packet, ruleset: Ruleset): Drop | null {
  const mayBeUntracked = untrackingRules(ruleset).some(
    ({ statements, table }) => readRule(statements, sent, table, ruleset).isMatch !== false,
  );
  const packet = { ...sent, mayBeUntracked };
  const drops = [...ruleset.chains.values()].flatMap((chain) => {
    const isMet =
      chain.hook !== null &&
      chain.type === 'filter' &&
      (hooks[packet.direction] as readonly string[]).includes(chain.hook) &&
      (families[packet.source.family] as readonly string[]).includes(chain.family);
    return isMet ? (dropIn(chain, packet, ruleset) ?? []) : [];
  });
  return drops.find(({ isCertain }) => isCertain) ?? drops[0] ?? null;
}

const untrackingRules = memoize(({ chains }: Ruleset) => {
  const untracks = ({ notrack, xt }: JsonObject): boolean =>
    notrack !== undefined || (isObject(xt) && (xt.name === 'NOTRACK' || xt.name === 'CT'));
  return [...chains.values()].flatMap(({ table, rules }) =>
    rules.flatMap(({ statements }) => (statements.some(untracks) ? { statements, table } : [])),
  );
});

function dropIn(base: Chain, packet: Packet, ruleset: Ruleset): Drop | null {
  let isCertain = true;
  let found: Drop | null = null;
  let rules = 0;

  /** Records a rule that drops the packet. The first uncertain one is kept unless a certain one follows. */
  function note(chain: Chain, handle: number | null, isSure: boolean): void {
    if (found === null || isSure)
      found = { table: chain.table, chain: chain.name, handle, isCertain: isSure };
  }

  /** `isReached` is false in a chain that the packet may not enter. */
  function walk(chain: Chain, depth: number, isReached: boolean): End {
    for (const { handle, statements } of rulesBetween(
      chain,
      ruleset,
      packet.protocol,
      packet.source,
      packet.target,
      packet.direction,
      packet.isLoopback,
      packet.mayBeUntracked === true,
    )) {
      rules += 1;
      const { isMatch, verdict } = readRule(statements, packet, chain.table, ruleset);
      if (isMatch === false || verdict === null) continue;
      // This rule may or may not end the evaluation, so later results are uncertain.
      if (rules > mostRules || depth > mostJumps) isCertain = false;
      if (verdict === 'unknown') {
        isCertain = false;
        continue;
      }
      const isSure = isMatch === true;
      if (verdict.kind === 'drop') {
        note(chain, handle, isSure && isReached && isCertain);
        if (isSure) return 'drop';
      } else if (verdict.kind === 'jump' || verdict.kind === 'goto') {
        const target = ruleset.chains.get(chainKey(chain.table, verdict.target));
        if (target === undefined || rules > mostRules || depth > mostJumps) {
          isCertain = false;
          continue;
        }
        const end = walk(target, depth + 1, isReached && isSure);
        const leaves = end !== 'through' || verdict.kind === 'goto';
        if (isSure && leaves) return end;
        // If the zone of an interface drops it too, as under firewalld, the interface does not matter.
        if (leaves && end !== 'drop') isCertain = false;
      } else if (isSure) return verdict.kind === 'accept' ? 'accept' : 'through';
      else isCertain = false;
    }
    return 'through';
  }

  if (walk(base, 0, true) === 'through' && base.dropsByPolicy) note(base, null, isCertain);
  return found;
}

/** The rules of `chain` that may match with some port. The others, often thousands of banned addresses, are not read again for each brick. */
const rulesBetween = memoize(
  (
    chain: Chain,
    ruleset: Ruleset,
    protocol: Packet['protocol'],
    source: Network,
    target: Network,
    direction: Packet['direction'],
    isLoopback: boolean,
    mayBeUntracked: boolean,
  ) => {
    const packet = { protocol, source, target, direction, isLoopback, mayBeUntracked, port: null };
    return chain.rules.filter(
      ({ statements }) => readRule(statements, packet, chain.table, ruleset).isMatch !== false,
    );
  },
);

interface ReadRule {
  readonly isMatch: Truth;
  /** Null for a rule without a verdict. */
  readonly verdict: Verdict | 'unknown' | null;
}

function readRule(
  statements: readonly JsonObject[],
  packet: Packet,
  table: string,
  ruleset: Ruleset,
): ReadRule {
  let isMatch: Truth = true;
  /** An iptables extension that this nft cannot name. */
  let isOpaque = false;
  for (const statement of statements) {
    const [kind, value] = Object.entries(statement)[0] ?? [];
    if (kind === 'match' && isObject(value)) {
      const truth = holds(value, packet, table, ruleset);
      if (truth === false) return { isMatch: false, verdict: null };
      if (truth === null) isMatch = null;
    } else if (kind === 'vmap' && isObject(value)) {
      const found = lookUp(value, packet, table, ruleset);
      if (found !== null)
        return found === 'unknown' ? { isMatch: null, verdict: found } : { isMatch, verdict: found };
    } else if (kind === 'xt' && !isObject(value)) {
      isMatch = null;
      isOpaque = true;
    } else if (kind !== undefined) {
      const verdict = verdictOf(kind, value);
      if (verdict === 'condition') isMatch = null;
      else if (verdict !== null) return { isMatch, verdict };
    }
  }
  return { isMatch, verdict: isOpaque ? 'unknown' : null };
}

/** Returns the effect of a statement that is not a plain condition: null for no effect, a verdict, or a condition of its own. */
function verdictOf(kind: string, value: Json | undefined): Verdict | 'unknown' | 'condition' | null {
  switch (kind) {
    case 'accept':
    case 'drop':
    case 'return':
      return { kind };
    case 'reject':
      return { kind: 'drop' };
    case 'jump':
    case 'goto':
      return { kind, target: isObject(value) ? `${value.target}` : '' };
    case 'counter':
    case 'log':
    case 'comment':
    case 'mangle':
    case 'notrack':
    case 'set':
    case 'continue':
      return null;
    case 'xt':
      // An iptables target that nft can name but not interpret.
      if (!isObject(value) || value.type !== 'target') return 'condition';
      if (value.name === 'REJECT' || value.name === 'DROP') return { kind: 'drop' };
      return value.name === 'LOG' || value.name === 'NFLOG' ? null : 'unknown';
    case 'limit':
    case 'quota':
    case 'ct count':
      return 'condition';
    default:
      return 'unknown';
  }
}

function lookUp(
  { key, data }: JsonObject,
  packet: Packet,
  table: string,
  ruleset: Ruleset,
): Verdict | 'unknown' | null {
  const field = fieldOf(key, packet);
  const pairs =
    typeof data === 'string'
      ? ruleset.sets.get(chainKey(table, data.slice(1)))
      : isObject(data)
        ? data.set
        : null;
  if (!Array.isArray(pairs)) return 'unknown';
  let isOpen = false;
  for (const pair of pairs) {
    const [value, action] = Array.isArray(pair) ? pair : [];
    const truth = contains(value, field, table, ruleset);
    isOpen ||= truth === null;
    if (truth !== true || !isObject(action)) continue;
    const [kind = '', target] = Object.entries(action)[0] ?? [];
    const verdict = verdictOf(kind, target);
    return isOpen || verdict === 'condition' ? 'unknown' : verdict;
  }
  return isOpen ? 'unknown' : null;
}
