// Texts name each command in its usual spelling.
import { replacementOf } from '../../../shared/model/command-nouns.ts';

/** Returns `text` with `mortar volume grow` for `mortar grow`, and so on. */
export function respell(text: string): string {
  return text.replaceAll(/(?<=\bmortar )[a-z][a-z-]*/g, (word) => replacementOf(word) ?? word);
}
