// Suggestions for unknown names: the most similar one, or a short list.

/** A longer list does not help in a sentence. */
const fewNames = 5;

/** Returns the end of an error about the unknown `name`: `; did you mean films?`, `; available: a, b`, or nothing. */
export function didYouMean(name: string, names: readonly string[]): string {
  const isListed = names.length > 0 && names.length <= fewNames;
  return suggestion(name, names) || (isListed ? `; available: ${names.join(', ')}` : '');
}

/** The same for an error that lists the names itself. */
export function suggestion(name: string, names: readonly string[]): string {
  const meant = nearest(name, names);
  if (meant !== null) return `; did you mean ${meant}?`;
  if (names.length <= fewNames || name === '') return '';
  const alike = names.filter((other) => wordsOf(other).includes(name.toLowerCase()));
  return alike.length === 0 || alike.length > fewNames ? '' : `; did you mean ${alike.join(' or ')}?`;
}

/** Returns `firewall` and `drops` for `firewall-drops`. */
function wordsOf(name: string): string[] {
  return name.toLowerCase().split(/[^a-z0-9]+/);
}

/** Returns the most similar of `names`, or null if none is similar. */
export function nearest(name: string, names: readonly string[]): string | null {
  // With more than a third of wrong letters, it is probably another name. One letter is never similar to another.
  const mostWrong = Math.min(Math.ceil(name.length / 3), name.length - 1);
  // Names of very different length cannot match. Skipping them matters, because comparing a long text with thousands of names would take a
  // second.
  const near = names.filter((other) => Math.abs(other.length - name.length) <= mostWrong);
  const scored = near.map((other) => ({ other, score: distance(name.toLowerCase(), other.toLowerCase()) }));
  const best = scored.reduce((least, each) => (each.score < least.score ? each : least), {
    other: '',
    score: Number.POSITIVE_INFINITY,
  });
  return best.score <= mostWrong ? best.other : null;
}

/** The same without names that differ only in digits: these may be added later. */
export function misspeltFor(name: string, names: readonly string[]): string | null {
  const meant = nearest(name, names);
  const lettersOf = (text: string): string => text.replaceAll(/\d/g, '');
  return meant === null || lettersOf(meant) === lettersOf(name) ? null : meant;
}

/** Returns the Levenshtein distance: the number of letters to insert, delete or replace. */
export function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, at) => at);
  for (let i = 1; i <= a.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const change = (row[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1);
      next.push(Math.min(change, (row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1));
    }
    row = next;
  }
  return row[b.length] ?? 0;
}
