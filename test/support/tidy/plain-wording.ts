// Finds wording in texts for people that hides who acts or that has a plainer form: in documentation, messages, comments and test titles.
import type { SourceTree } from './source-tree.ts';

/** What to write instead, by pattern. */
const replacements: readonly (readonly [pattern: RegExp, instead: string])[] = [
  [/\b(?:(?:some|no|every|any)body|whoever)\b/i, 'name the server, client or operator'],
  [/\b(?:he|his|him|himself)\b/i, 'name the server, client or operator'],
  [/\banew\b/i, 'again'],
  [/\bputs? right\b/i, 'fix'],
  [/\bby itself\b/i, 'automatically'],
  [/\bin the place of\b/i, 'instead of'],
  [/\balso (?:where|when|who)\b/i, 'even if, including'],
  [/\bheard of\b/i, 'online, last seen'],
  [/\bthat is none\b/i, 'invalid'],
  [/\bcoordinator['’]s (?:machine|host)\b/i, 'coordinator host'],
  [/\b\d+ [dhm] \d+ [hms]\b/, '4m 21s'],
];

/** Returns one line for each text line with such wording: path, line number, match and replacement. */
export function findUnplainWording({ texts }: SourceTree): string[] {
  return [...texts].flatMap(([path, text]) => (isWritten(path) ? findIn(path, text) : []));
}

/** Whether the file is a text of the project, and not this list of words. */
function isWritten(path: string): boolean {
  return !/^(\.|LICENSE$|package-lock\.json$|test\/support\/tidy\/plain-wording\.ts$)/.test(path);
}

function findIn(path: string, text: string): string[] {
  return text.split('\n').flatMap((line, at) =>
    replacements.flatMap(([pattern, instead]) => {
      const match = pattern.exec(line)?.[0];
      return match === undefined ? [] : [`${path}:${at + 1}: "${match}"; write: ${instead}`];
    }),
  );
}
