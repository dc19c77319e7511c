// Starts the repair of a fenced brick, and stores what the coordinator has concluded about a crashed brick of this server.

import { MortarError } from '../../../../shared/lib/errors.ts';
import type { CrashStep } from '../../../../shared/model/plan/crash-steps.ts';
import { onOneLine } from '../../../../shared/runtime/run-command.ts';
import { refused, type Verb } from '../verb.ts';
import type { CrashWatch } from './crash-watch.ts';
import type { Generations } from './generations.ts';
import type { Mendings } from './mendings.ts';

type Own = { crashes: CrashWatch; mendings: Mendings; generations: Generations };

const syncLimits = { timeoutMs: 100_000, maxOutputBytes: 64 * 1024 };

export const crashVerbs: { [K in CrashStep['kind']]: Verb<K, Own> } = {
  'mend-brick': {
    isDone: async (step, { crashes }) => crashes.of(step)?.crash === undefined,
    async apply(step, { crashes, mendings }) {
      if (crashes.of(step)?.crash?.id !== step.crash) return refused(`${step.path} has crashed again`);
      await mendings.start(step);
      return { kind: 'begun', message: `started on ${step.path}` };
    },
  },

  'approve-heal': {
    async isDone(step, { crashes }) {
      const { crash } = crashes.of(step) ?? {};
      return crash === undefined || (crash.id === step.crash && crash.isApproved === true);
    },
    async apply(step, { crashes }) {
      const { crash } = crashes.of(step) ?? {};
      if (crash?.id !== step.crash) return refused(`${step.path} has crashed again; repeat the repair`);
      await crashes.change(step, { ...crash, isApproved: true });
      return { kind: 'applied', message: `${step.path} may be healed` };
    },
  },

  'settle-crash': {
    isDone: async (step, { crashes }) => crashes.of(step)?.crash === undefined,
    async apply(step, { crashes, mendings, generations, runCommand }) {
      // The heal of a rename parks the old name until its next round, and clients count that as a link.
      if (crashes.of(step)?.crash?.isMended) await mendings.requestHeal(step);
      // A heal does not sync names and attributes.
      const { code, stderr } = await runCommand({ file: 'sync', args: ['-f', step.path], ...syncLimits });
      if (code !== 0)
        throw new MortarError('command-failed', onOneLine(stderr, 500) || `${step.path} does not respond`);
      if (crashes.of(step)?.crash?.id !== step.crash) return refused(`${step.path} has crashed again`);
      await generations.renew(step);
      await crashes.change(step, null);
      return { kind: 'applied', message: `the crash of ${step.path} is settled` };
    },
  },
};
