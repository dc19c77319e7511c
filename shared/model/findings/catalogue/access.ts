// Findings about who may mount a volume.
import { byRepair, type FindingKind } from './finding-kind.ts';

const openCause =
  'Unless auth.allow names its clients, any host that reaches the ports of a volume can mount it as root.';

export const aboutAccess = {
  'volume-open': {
    severity: 'warning',
    cause: openCause,
    remedy:
      'If that is wanted, run: mortar volume allow VOLUME --all. Otherwise close it to all but the clients that Mortar has seen, and allow those that are switched off afterwards.',
    ...byRepair,
    cases: {
      shares: {
        cause: `${openCause} It then reaches all shares, whatever their clients are.`,
        remedy:
          'Close it to all but the clients that Mortar has seen, and allow those that are switched off afterwards. Shares keep their clients.',
        ...byRepair,
      },
    },
  },
  'allow-list-behind': {
    severity: 'warning',
    // The update takes seconds, unless another change is under way.
    graceMs: 120_000,
    cause:
      'A server or a declared mount has come or gone. Mortar then updates auth.allow, and new bricks wait for that.',
    remedy: 'If this lasts, the preview of the repair shows what prevents the update.',
    ...byRepair,
  },
} as const satisfies Record<string, FindingKind>;
