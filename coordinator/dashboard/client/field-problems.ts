// Puts the sentences of a refusal at the fields of a form, in the words of their labels, PURE.

export interface Labelled {
  readonly label: string;
  /** Its names in the API and the command, if they are not the name of the field. */
  readonly keys?: readonly string[];
  /** The values, or the text for each of them. */
  readonly choices?: readonly string[] | Readonly<Record<string, string>> | undefined;
}

export interface Problems {
  /** By the name of the field. */
  readonly at: Readonly<Record<string, string>>;
  /** Those that concern no single field. */
  readonly rest: readonly string[];
  /** Whether they stay until the next edit or request. */
  readonly isFinal?: boolean;
}

export const noProblems: Problems = { at: {}, rest: [] };

type Typed = Readonly<Record<string, string | undefined>>;
type Fields = Readonly<Record<string, Labelled>>;

/** A quotation, which stays as it is, or a word that may be a key: `disks.0.mount`, `--use-files`. */
const words = /"[^"]*"|(?<![\w./=-])(?:--)?[a-z][\w.[\]-]*[\w\]](?![\w=/])/gi;
/** The parts of a request around the fields, and positions in lists. */
const wrapping = /^(?:create|change|defaults|disks|email|webhook|volumes)(?=[.[])|\.\d+|\[\d+\]/g;

/** `typed` has the fields that the user has changed. A sentence about several fields stands at one of these. */
export function placeProblems(
  sentences: readonly string[],
  fields: Fields,
  typed: Typed,
  values = typed,
): Problems {
  const at: Record<string, string> = {};
  const rest: string[] = [];
  for (const sentence of sentences.flatMap((each) => splitAtKeys(each, fields))) {
    const { text, named } = inLabels(sentence, fields);
    const name =
      named.find((each) => each in typed) ?? named[0] ?? fieldQuotedIn(sentence, fields, typed, values);
    if (name === undefined) rest.push(text);
    // Each entry of a list may have the same problem.
    else if (!at[name]?.includes(text)) at[name] = name in at ? `${at[name]}; ${text}` : text;
  }
  return { at, rest };
}

/** Returns `sentence` with labels for keys, and the fields that it names. */
function inLabels(sentence: string, fields: Fields): { text: string; named: string[] } {
  const named: string[] = [];
  const text = sentence.replace(words, (word, index: number) => {
    // Within a sentence, `size` and `to` are ordinary words.
    const field = index > 0 && /^[a-z]+$/.test(word) ? undefined : fieldCalled(word, fields);
    if (field === undefined) return word;
    const [name, { label }] = field;
    named.push(name);
    return index === 0 ? label : `“${label}”`;
  });
  return { text, named };
}

function fieldCalled(word: string, fields: Fields): [string, Labelled] | undefined {
  const key = word.replace(wrapping, '').replace(/^\./, '');
  return Object.entries(fields).find(([name, { keys = [] }]) => name === key || keys.includes(key));
}

/** The API joins the problems of several fields with semicolons, which also occur within one. */
function splitAtKeys(sentence: string, fields: Fields): string[] {
  const parts: string[] = [];
  for (const part of sentence.split('; ')) {
    const isNext = parts.length === 0 || fieldCalled(part.split(/:? /, 1)[0] ?? '', fields) !== undefined;
    parts.push(isNext ? part : `${parts.pop()}; ${part}`);
  }
  return parts;
}

/** The only field whose text, or an entry of its list, is repeated in `sentence`. It does not depend on the wording. */
function fieldQuotedIn(sentence: string, fields: Fields, typed: Typed, values: Typed): string | undefined {
  const spaced = ` ${sentence.replace(/[,;:.)]+(?= |$)|"/g, ' ')} `;
  const isRepeated = (entry: string): boolean => entry !== '' && spaced.includes(` ${entry} `);
  const quoted = Object.keys(fields).filter(
    (each) =>
      fields[each]?.choices === undefined &&
      typed[each]?.split(',').some((entry) => isRepeated(entry.trim())),
  );
  // A sentence about another field also names its object. Choices without texts are names, such as those of volumes.
  const chosen = Object.keys(fields).filter(
    (each) => Array.isArray(fields[each]?.choices) && isRepeated(values[each] ?? ''),
  );
  const [name, ...others] =
    [quoted.filter((each) => each !== 'name'), chosen].find((each) => each.length > 0) ?? quoted;
  return others.length === 0 ? name : undefined;
}
