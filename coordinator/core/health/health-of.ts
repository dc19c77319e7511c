// The cluster's health in one word: the highest severity of all findings.
import type { Finding } from '../../../shared/model/findings/finding.ts';

export type Health = 'ok' | 'warning' | 'critical';

export function healthOf(findings: readonly Finding[]): Health {
  if (findings.some((finding) => finding.severity === 'critical')) return 'critical';
  return findings.some((finding) => finding.severity === 'warning') ? 'warning' : 'ok';
}
