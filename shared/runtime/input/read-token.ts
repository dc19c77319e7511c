// Reads a join token from a command's argument, or from standard input for `-`, where other users of the machine cannot see it.

import { mostTokenChars, parseJoinToken } from '../../protocol/joining.ts';
import { readStandardInput } from './read-input.ts';

/**
 * Returns the token for `argument`. Standard input may contain the whole command printed by `mortar join-token create`, and wrap it. It ends
 * with the token, with an empty line, or when it is too long for a token.
 */
export async function readToken(argument: string): Promise<string> {
  if (argument !== '-') return argument;
  if (process.stdin.isTTY) process.stderr.write('Paste the join token, then press Enter twice: ');
  const text = await readStandardInput((bytes) => {
    const lines = bytes.toString();
    return lines.endsWith('\n') && pastedIn(lines.slice(0, -1)).isOver;
  });
  return pastedIn(text).pasted;
}

function pastedIn(text: string): { pasted: string; isOver: boolean } {
  let pasted = '';
  for (const line of text.trimStart().split('\n', mostTokenChars)) {
    if (line.trim() === '') return { pasted, isOver: pasted !== '' };
    pasted += `${line.trimEnd()}\n`;
    if (pasted.length > mostTokenChars || parseJoinToken(pasted) !== null) return { pasted, isOver: true };
  }
  return { pasted, isOver: false };
}
