// The states of mounts. They are in a file without schemas, so the command can load them quickly.

/**
 * mounted: done. waiting: the volume is not available yet. starting: systemd is mounting it. failing: the mount failed and is retried.
 * stopped: it was unmounted manually. refused: an obstacle prevents the mount. leaving: it is no longer declared, but cannot be unmounted.
 */
export const mountStates = [
  'mounted',
  'waiting',
  'starting',
  'failing',
  'stopped',
  'refused',
  'leaving',
] as const;

/**
 * answers: it responds. silent: no response for some seconds. disconnected: "Transport endpoint is not connected", because its client
 * process has exited or reaches no brick. failing: any other error.
 */
export const mountAnswers = ['answers', 'silent', 'disconnected', 'failing'] as const;
