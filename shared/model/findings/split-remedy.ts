// Separates the command at the end of a remedy from the text before it. The command gets its own line without a line break, so users can
// copy it.

export interface RemedyParts {
  readonly words: string;
  /** `Run:` or `On gluster3:`, and the command. Null if the remedy has no command. */
  readonly command: { readonly where: string; readonly text: string } | null;
}

/** Splits `remedy` into its parts. */
export function splitRemedy(remedy: string): RemedyParts {
  const [, words = '', where, text] = /^(.*?)\b(Run:|On (?:(?!\. )[^:'])+:) (\S.*[^.])$/s.exec(remedy) ?? [];
  if (where === undefined || text === undefined) return { words: remedy, command: null };
  return { words: words.trim(), command: { where, text } };
}
