// The consent to cut off connected clients. It is stored with the request, because other clients can connect before its plan runs.
import { Type } from 'typebox';

export const mostCutOff = 10_000;
export const longestCutOff = 2_048;

/** Each entry names a volume, a client and a directory: `films web1 /shares/photos`. */
export const CutOff = Type.Array(Type.String({ maxLength: longestCutOff }), { maxItems: mostCutOff });
