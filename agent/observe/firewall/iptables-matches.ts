// Reads the conditions of iptables that every packet meets under ufw. PURE. In JSON, nft only names such an extension; its values are in
// the text of the rule.

type Value = string | number | { readonly range: readonly number[] };

/** A condition as in the JSON of nft. */
type Match = {
  readonly op: '==' | '!=';
  readonly left: Readonly<Record<string, Readonly<Record<string, string | readonly string[]>>>>;
  readonly right: readonly Value[];
};

interface Extension {
  /** Finds each condition that the extension can print. Only a single one is translated. */
  readonly conditions: RegExp;
  /** Captures the negation and the values. */
  readonly known: RegExp;
  readonly left: Match['left'];
}

const state: Extension = {
  conditions: /\bct /g,
  known: /\bct state (!= )?([a-z,]+)/,
  left: { ct: { key: 'state' } },
};

const extensions: Readonly<Record<string, Extension>> = {
  state,
  conntrack: state,
  addrtype: {
    conditions: /\bfib /g,
    known: /\bfib daddr type (!= )?([a-z]+)/,
    left: { fib: { result: 'type', flags: ['daddr'] } },
  },
  multiport: {
    conditions: /\b[sd]port /g,
    known: /\btcp dport (!= )?([\d-]+|\{[\d, -]+\})/,
    left: { payload: { protocol: 'tcp', field: 'dport' } },
  },
};

/** Returns the condition of the extension `name` in the text of its rule; null if it is unknown. */
export function translateMatch(name: string, rule: string): Match | null {
  const extension = extensions[name];
  const text = rule.replaceAll(/".*"|\/\*.*\*\//g, '');
  if (extension === undefined || text.match(extension.conditions)?.length !== 1) return null;
  const [, negation, list] = extension.known.exec(text) ?? [];
  const right = list?.match(/[\w-]+/g)?.map(parseValue);
  return right === undefined ? null : { op: negation ? '!=' : '==', left: extension.left, right };
}

function parseValue(word: string): Value {
  if (!/^\d/.test(word)) return word;
  return word.includes('-') ? { range: word.split('-').map(Number) } : Number(word);
}
