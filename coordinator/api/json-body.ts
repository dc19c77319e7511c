// The JSON in the body of a request, in every encoding that files may have.
import { decodeText } from '../../shared/lib/decode-text.ts';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { jsonPlaces } from '../../shared/lib/parse-json.ts';
import { inLongTurn } from './take-turns.ts';

/** A body up to this length is read in milliseconds. */
export const shortBytes = 64 * 1024;

/** As `jsonTextIn`, but other requests run between two long bodies. */
export async function readJsonText(body: Uint8Array): Promise<string> {
  if (body.length <= shortBytes) return jsonTextIn(body);
  return await inLongTurn(() => jsonTextIn(body));
}

/** Returns valid JSON within the limits of input. Throws MortarError('bad-input'). */
export function jsonTextIn(body: Uint8Array): string {
  try {
    const text = decodeText(body);
    jsonPlaces(text, { isRequest: true });
    return text;
  } catch (error) {
    throw new MortarError('bad-input', `cannot read the body: ${describeError(error)}`);
  }
}
