// The rules of the steps that follow a crash. Only `approve-heal` is part of a plan.
import { serverRule } from './server-rules.ts';

export const crashRules = {
  'mark-changes': serverRule<'mark-changes'>({ limitMs: 30_000 }),
  'approve-heal': serverRule<'approve-heal'>({ limitMs: 30_000 }),
  'settle-crash': serverRule<'settle-crash'>({ limitMs: 120_000 }),
};
