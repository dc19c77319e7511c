// A problem that the probes of the agents show together.

import type { FindingCode } from '../../../../shared/model/findings/finding.ts';
import type { ServerName } from '../../../../shared/model/names.ts';

export interface MeshConclusion {
  readonly code: FindingCode;
  readonly subject: string;
  /** Every server involved. */
  readonly servers: readonly ServerName[];
  readonly sentence: string;
}
