// The parts of a configuration, in the order in which they are written. They are in a file without schemas, so the command can load them
// quickly.
export const partKinds = ['hosts', 'firewall', 'mounts', 'nfs', 's3', 'retired'] as const;
export type PartKind = (typeof partKinds)[number];
