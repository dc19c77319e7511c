// The rules of the steps that follow a crash. Only `approve-heal` is part of a plan.
import { serverRule } from './server-rules.ts';

export const crashRules = {
  'mark-changes': serverRule<'mark-changes'>(),
  'approve-heal': serverRule<'approve-heal'>(),
  'settle-crash': serverRule<'settle-crash'>(),
};
