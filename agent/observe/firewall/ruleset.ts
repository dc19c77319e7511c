// Parses the kernel's nftables rules from the output of `nft -j list ruleset`. PURE. Unknown statements are kept as they are, and evaluate
// to unknown.
import { jsonIn } from '../../../shared/lib/json-in.ts';
import { translateMatch } from './iptables-matches.ts';

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };
export type JsonObject = { readonly [key: string]: Json };

export interface Rule {
  readonly handle: number;
  /** Conditions and actions, in order. */
  readonly statements: readonly JsonObject[];
}

export interface Chain {
  /** Family and name of its table. */
  readonly table: string;
  readonly family: string;
  readonly name: string;
  /** The kernel hook that calls it; null for a chain that is only a jump target. */
  readonly hook: string | null;
  readonly type: string | null;
  readonly dropsByPolicy: boolean;
  readonly rules: Rule[];
}

export interface Ruleset {
  /** By table and name, see `chainKey`. */
  readonly chains: ReadonlyMap<string, Chain>;
  /** Elements of sets and pairs of maps, by table and name. */
  readonly sets: ReadonlyMap<string, readonly Json[]>;
  /** Rules as nft prints them, and the line of each chain with its policy; see `textKey`. */
  readonly texts: ReadonlyMap<string, string>;
}

export const chainKey = (table: string, name: string): string => `${table} ${name}`;

/** `handle` is null for the policy. */
export function textKey(table: string, chain: string, handle: number | null): string {
  return `${chainKey(table, chain)} ${handle}`;
}

/** Null if `json` is not a ruleset. `listing` is the output of `nft -a list ruleset`. */
export function parseRuleset(json: string, listing: string): Ruleset | null {
  const items = itemsOf(json);
  if (items === null) return null;
  const texts = parseListing(listing);
  // In JSON, nft 1.0.6 prints a random text for the flags of a table.
  const dormant = [...listing.matchAll(/^table (\S+ \S+) \{.*\n(?:\tcomment .*\n)?\tflags .*dormant/gm)].map(
    ([, table]) => table,
  );
  const chains = new Map<string, Chain>();
  const sets = new Map<string, readonly Json[]>();
  for (const item of items) {
    const [kind, value] = Object.entries(item)[0] ?? [];
    if (!isObject(value)) continue;
    const { family, table, name } = value;
    const ofTable = `${family} ${table}`;
    if (dormant.includes(ofTable)) continue;
    if (kind === 'chain') {
      chains.set(chainKey(ofTable, `${name}`), {
        table: ofTable,
        family: `${family}`,
        name: `${name}`,
        rules: [],
        hook: typeof value.hook === 'string' ? value.hook : null,
        type: typeof value.type === 'string' ? value.type : null,
        dropsByPolicy: value.policy === 'drop',
      });
    } else if (kind === 'set' || kind === 'map') {
      sets.set(chainKey(ofTable, `${name}`), Array.isArray(value.elem) ? value.elem : []);
    } else if (kind === 'rule') {
      const { handle, expr } = value;
      const text = texts.get(textKey(ofTable, `${value.chain}`, Number(handle))) ?? '';
      const statements = (Array.isArray(expr) ? expr.filter(isObject) : []).map((statement): JsonObject => {
        const { xt } = statement;
        const match = isObject(xt) && xt.type === 'match' ? translateMatch(`${xt.name}`, text) : null;
        return match === null ? statement : { match };
      });
      chains.get(chainKey(ofTable, `${value.chain}`))?.rules.push({ handle: Number(handle), statements });
    }
  }
  return { chains, sets, texts };
}

function parseListing(listing: string): Map<string, string> {
  const texts = new Map<string, string>();
  let table = '';
  let chain = '';
  for (const line of listing.split('\n')) {
    table = /^table (\S+ \S+) \{/.exec(line)?.[1] ?? table;
    chain = /^\tchain (\S+) \{/.exec(line)?.[1] ?? chain;
    const [, rule, handle] = /^\t\t(.*) # handle (\d+)$/.exec(line) ?? [];
    if (rule !== undefined) texts.set(textKey(table, chain, Number(handle)), rule);
    else if (/^\t\ttype .* hook /.test(line)) texts.set(textKey(table, chain, null), line.trim());
  }
  return texts;
}

export function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function itemsOf(text: string): JsonObject[] | null {
  const parsed = jsonIn(text) as Json | undefined;
  const items = isObject(parsed) ? parsed.nftables : undefined;
  return Array.isArray(items) ? items.filter(isObject) : null;
}
