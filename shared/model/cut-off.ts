// The consent to cut off connected clients. It is stored with the request, because other clients can connect before its plan runs.
import { Type } from 'typebox';

export const mostCutOff = 10_000;

/** Each entry names a volume and a client: `films web1`. */
export const CutOff = Type.Array(Type.String({ maxLength: 2048 }), { maxItems: mostCutOff });
