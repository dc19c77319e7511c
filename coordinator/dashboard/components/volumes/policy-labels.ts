// The names and the short help of policy settings in the form, in its order.

interface Group {
  readonly title: string;
  /** By key. The help has one line; the API has the full explanation. */
  readonly labels: Readonly<Record<string, readonly [label: string, help: string]>>;
}

export const policyGroups: readonly Group[] = [
  {
    title: 'Expansion',
    labels: {
      mode: ['Mode', '`off` monitors, `plan` proposes, `auto` acts without approval'],
      'level.freePercent': ['Free space threshold (%)', 'Expand when the fullest subvolume has less free'],
      'target.freePercent': [
        'Free space after an expansion (%)',
        'Add subvolumes until more than this is free',
      ],
      'limits.maxBricks': ['Maximum number of bricks', 'The mode `auto` needs this or a maximum size'],
      'limits.maxSizeBytes': ['Maximum size', 'Usable size, such as 50 TiB'],
      'limits.maxGrowthsPerDay': ['Maximum expansions a day', 'Failed expansions count too'],
    },
  },
  {
    title: 'Rebalance',
    labels: {
      'balance.mode': [
        'Rebalance mode',
        'Moves files off full subvolumes. GlusterFS can damage them meanwhile',
      ],
      'balance.minDifferencePercent': [
        'Minimum gain of free space (%)',
        'Rebalance only if the fullest subvolume gains this much',
      ],
      'balance.intervalSeconds': [
        'Minimum time between rebalances',
        'From the end of one to the start of the next',
      ],
      rebalance: [
        'Last step of an expansion',
        '`layout` spreads new files. `data` also moves files, and can damage them',
      ],
      'longWork.throttle': ['Speed of file moves', 'Faster moves load the disks more'],
    },
  },
  {
    title: 'Forecast and other thresholds',
    labels: {
      'forecast.leadTimeHours': [
        'Lead time of the forecast (hours)',
        'Expand if a subvolume will be full within this time',
      ],
      'forecast.minHistoryHours': ['Minimum history (hours)', 'A forecast needs this much data'],
      'level.freeBytes': ['Free space threshold (size)', 'Also expand below this free size, such as 500 GiB'],
      'level.freeInodesPercent': ['Free inodes threshold (%)', 'Also expand when fewer inodes are free'],
      'emergency.freePercent': [
        'Emergency threshold (%)',
        'Below this, expand after 10s, once even in the cooldown',
      ],
      'shares.maxPercent': [
        'Maximum unused size of shares (% of free space)',
        'Above 100, shares promise more than is free',
      ],
      holdSeconds: ['Hold time', 'How long a threshold must stay crossed'],
      cooldownSeconds: ['Cooldown', 'Minimum time between two expansions'],
    },
  },
  {
    title: 'Time window (UTC)',
    labels: {
      'window.days': ['Days', 'When automatic changes may start. `none` means always'],
      'window.from': ['Opens at', 'As HH:MM'],
      'window.to': ['Closes at', 'As HH:MM, on the next day if it is earlier'],
      'longWork.outsideWindow': [
        'Rebalances and removals outside the window',
        'Whether the long steps of a running plan wait for the window',
      ],
      'balance.window.days': ['Days for rebalances', 'With `none`, the window above applies'],
      'balance.window.from': ['Rebalance window opens at', 'As HH:MM'],
      'balance.window.to': ['Rebalance window closes at', 'As HH:MM. A rebalance in progress continues'],
    },
  },
  {
    title: 'Snapshots',
    labels: {
      'snapshots.intervalSeconds': ['Time between snapshots', 'Such as 1d. `none` takes no snapshots'],
      'snapshots.keep': ['Snapshots to keep', 'Older scheduled snapshots are deleted'],
    },
  },
  {
    title: 'Scrubs',
    labels: {
      'scrub.intervalSeconds': ['Time between scrubs', 'Compares the metadata of all copies'],
      'scrub.contentIntervalSeconds': [
        'Time between content scrubs',
        'Also reads and compares the content of each file',
      ],
      'scrub.bytesPerSecond': ['Rate per brick and second', 'Limits the load of a scrub'],
    },
  },
  {
    title: 'Thin pools',
    labels: {
      'thinPools.allow': ['Pools that may be extended', 'As GROUP/POOL. A pool cannot be made smaller again'],
      'thinPools.maxSizeBytes': ['Largest pool', 'No pool is extended beyond this size'],
    },
  },
  {
    title: 'Dead disks',
    labels: {
      'replace.auto': ['Automatic replacement', 'Replaces the bricks of a dead disk without approval'],
      'replace.holdSeconds': ['Delay of the replacement', 'Gives a disk time to return'],
    },
  },
  {
    title: 'Crashed processes',
    labels: {
      'restart.crashed': [
        'Automatic restart',
        '`auto` restarts in the mode `auto`, `on` also in the mode `plan`',
      ],
    },
  },
  {
    title: 'Placement of new bricks',
    labels: {
      'placement.allowTags': ['Allowed slot tags', 'Use only slots with one of these tags'],
      'placement.excludeTags': ['Excluded slot tags', 'Never use slots with one of these tags'],
      'placement.excludeServers': ['Excluded servers', 'These get no new bricks. Existing ones stay'],
    },
  },
];
