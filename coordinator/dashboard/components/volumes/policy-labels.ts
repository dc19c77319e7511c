// The names of policy settings in the form, in its order.

interface Group {
  readonly title: string;
  /** Labels by key. */
  readonly labels: Readonly<Record<string, string>>;
}

export const policyGroups: readonly Group[] = [
  {
    title: 'Expansion',
    labels: {
      mode: 'Mode',
      'level.freePercent': 'Free space threshold (%)',
      'target.freePercent': 'Free space after an expansion (%)',
      'limits.maxBricks': 'Maximum number of bricks',
      'limits.maxSizeBytes': 'Maximum size',
      'limits.maxGrowthsPerDay': 'Maximum expansions a day',
    },
  },
  {
    title: 'Rebalance',
    labels: {
      'balance.mode': 'Rebalance mode',
      'balance.minDifferencePercent': 'Minimum gain of free space (%)',
      'balance.intervalSeconds': 'Minimum time between rebalances',
      rebalance: 'Last step of an expansion',
      'longWork.throttle': 'Speed of file moves',
    },
  },
  {
    title: 'Forecast and other thresholds',
    labels: {
      'forecast.leadTimeHours': 'Lead time of the forecast (hours)',
      'forecast.minHistoryHours': 'Minimum history (hours)',
      'level.freeBytes': 'Free space threshold (size)',
      'level.freeInodesPercent': 'Free inodes threshold (%)',
      'emergency.freePercent': 'Emergency threshold (%)',
      'shares.maxPercent': 'Maximum unused size of shares (% of free space)',
      holdSeconds: 'Hold time',
      cooldownSeconds: 'Cooldown',
    },
  },
  {
    title: 'Time window (UTC)',
    labels: {
      'window.days': 'Days',
      'window.from': 'Opens at',
      'window.to': 'Closes at',
      'longWork.outsideWindow': 'Rebalances and removals outside the window',
      'balance.window.days': 'Days for rebalances',
      'balance.window.from': 'Rebalance window opens at',
      'balance.window.to': 'Rebalance window closes at',
    },
  },
  {
    title: 'Snapshots',
    labels: { 'snapshots.intervalSeconds': 'Time between snapshots', 'snapshots.keep': 'Snapshots to keep' },
  },
  {
    title: 'Scrubs',
    labels: {
      'scrub.intervalSeconds': 'Time between scrubs',
      'scrub.contentIntervalSeconds': 'Time between content scrubs',
      'scrub.bytesPerSecond': 'Rate per brick and second',
    },
  },
  {
    title: 'Thin pools',
    labels: {
      'thinPools.allow': 'Pools that may be extended',
      'thinPools.maxSizeBytes': 'Largest pool',
    },
  },
  {
    title: 'Dead disks',
    labels: { 'replace.auto': 'Automatic replacement', 'replace.holdSeconds': 'Delay of the replacement' },
  },
  { title: 'Crashed processes', labels: { 'restart.crashed': 'Automatic restart' } },
  {
    title: 'Placement of new bricks',
    labels: {
      'placement.allowTags': 'Allowed slot tags',
      'placement.excludeTags': 'Excluded slot tags',
      'placement.excludeServers': 'Excluded servers',
    },
  },
];
