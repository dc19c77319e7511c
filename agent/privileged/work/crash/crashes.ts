// Starts the heal after a crash, and stores what the coordinator has concluded about a crashed brick of this server.

import { MortarError } from '../../../../shared/lib/errors.ts';
import type { CrashStep } from '../../../../shared/model/plan/crash-steps.ts';
import { onOneLine } from '../../../../shared/runtime/run-command.ts';
import { refused, type Verb } from '../verb.ts';
import type { CrashWatch } from './crash-watch.ts';
import { checkSet, markChanges, requestHeal } from './mark-changes.ts';
import type { Markings } from './markings.ts';

type Own = { crashes: CrashWatch; markings: Markings };

const syncLimits = { timeoutMs: 100_000, maxOutputBytes: 64 * 1024 };

export const crashVerbs: { [K in CrashStep['kind']]: Verb<K, Own> } = {
  'mark-changes': {
    isDone: async () => false,
    async apply(step, edges) {
      await checkSet(step, edges);
      await edges.markings.allow(step, {
        mark: (work) =>
          markChanges(step, work, { ...edges, runCommand: work.runCommand, runTask: work.runTask }),
        requestHeal: () => requestHeal(step, edges),
      });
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
    async apply(step, { crashes, runCommand }) {
      // A heal does not sync names and attributes.
      const { code, stderr } = await runCommand({ file: 'sync', args: ['-f', step.path], ...syncLimits });
      if (code !== 0)
        throw new MortarError('command-failed', onOneLine(stderr, 500) || `${step.path} does not respond`);
      if (crashes.of(step)?.crash?.id !== step.crash) return refused(`${step.path} has crashed again`);
      await crashes.change(step, null);
      return { kind: 'applied', message: `the crash of ${step.path} is settled` };
    },
  },
};
