// The interface of the loop for the API and other callers. Queries are answered from memory. Changes are saved durably before the call
// returns, so a crash cannot undo an acknowledged change.

import type { createCoordination } from './create-coordination.ts';

export type Coordination = ReturnType<typeof createCoordination>;
