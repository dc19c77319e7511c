// The lines of agent.toml with which the scan of the bricks finds a file within seconds.
export const quickScan: string[] = [
  '[brick_walk]',
  'entries_per_second = 100000',
  'busy_percent = 25',
  'rest_seconds = 5',
  'look_again_seconds = 2',
];
