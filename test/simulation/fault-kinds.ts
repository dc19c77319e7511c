// The kinds of faults in a simulated world. The table of their effects is in faults.ts.

export const faultKinds = [
  'lose-messages',
  'delay-messages',
  'double-messages',
  'reorder-messages',
  'kill-coordinator',
  'kill-agent',
  'kill-privileged',
  'kill-nats',
  'kill-glusterd',
  'kill-brick',
  'cut-socket',
  'cut-from-bus',
  'partition-storage',
  'power-cut',
  'freeze-process',
  'freeze-glusterd',
  'slow-glusterd',
  'fail-commits',
  'jump-clock',
  'set-clock',
  'add-by-hand',
  'make-volume',
  'slow-names',
  'lose-views',
  'retire-server',
  'fill-disk',
  'read-only-disk',
  'fail-disk',
  'unmount-disk',
  'grow-device',
  'fail-coordinator-disk',
  'use-blank-disk',
  'lose-cache',
  'lose-database',
] as const;

/** These need several coordinators, so random worlds do not have them. */
export const groupFaultKinds = [
  'power-off-member',
  'isolate-member',
  'pause-member',
  'fill-member-disk',
  'slow-log',
  'lose-majority',
  'revoke-lease',
  'lose-answer',
] as const;

export type GroupFaultKind = (typeof groupFaultKinds)[number];
export type FaultKind = (typeof faultKinds)[number] | GroupFaultKind;
