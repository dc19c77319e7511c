// The statuses of a plan. They are in a file without schemas, so the command can load them quickly.

export const planStatuses = [
  'proposed',
  'running',
  'paused',
  /** Cancelled or failed, while its current work is being stopped. */
  'stopping',
  'done',
  'failed',
  'cancelled',
] as const;

/** The words of running and paused plans that do not do that yet. */
export const finerStatuses = ['waiting', 'pausing'] as const;

/** As people read them, in the command and on the dashboard. */
export const planWords: Readonly<Record<(typeof planStatuses)[number], string>> = {
  proposed: 'pending approval',
  running: 'running',
  paused: 'paused',
  stopping: 'stopping',
  done: 'done',
  failed: 'failed',
  cancelled: 'cancelled',
};
