// Severities of findings. `info` requires no action.

export const severities = ['info', 'warning', 'critical'] as const;
export type Severity = (typeof severities)[number];
