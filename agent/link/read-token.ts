// Reads a join token from a command's argument, or from standard input for `-`, where other users of the machine cannot see it.
import { createInterface } from 'node:readline';
import { mostTokenChars, parseJoinToken } from '../../shared/protocol/joining.ts';

/**
 * Returns the token for `argument`. Standard input may contain the whole command printed by `mortar join-token create`, and wrap it. It ends
 * with the token, with an empty line, or when it is too long for a token.
 */
export async function readToken(argument: string): Promise<string> {
  if (argument !== '-') return argument;
  if (process.stdin.isTTY) process.stderr.write('Paste the join token, then press Enter twice: ');
  let pasted = '';
  for await (const line of createInterface({ input: process.stdin })) {
    if (line.trim() === '' && pasted !== '') break;
    pasted = `${pasted}${line}\n`.trimStart();
    if (pasted.length > mostTokenChars || parseJoinToken(pasted) !== null) break;
  }
  return pasted;
}
