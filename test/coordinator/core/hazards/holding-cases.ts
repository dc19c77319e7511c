// The hazards that hold back plans: how each appears, and which steps must wait.
import { onServer, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { withClients } from '../../../support/reports/pool-clients.ts';
import { gluster, interruptedOn } from '../../../support/reports/section-changes.ts';
import { all } from '../health/cause-states.ts';
import { seen } from '../health/finding-cases.ts';
import {
  adds,
  commits,
  declared,
  disks,
  everywhere,
  type HazardCase,
  type Held,
  layouts,
  moves,
  options,
  peers,
  placements,
  plans,
  rebalances,
  replacements,
  runs,
  set,
  wholeRemoval,
} from './case-parts.ts';

/** Instead of moving files, it only fixes the layout. */
const replans = ['expansion with moves'];
const fixes: Held = {
  expansion: ['fix-layout'],
  'dispersed expansion': ['fix-layout'],
  layout: ['fix-layout'],
};
/** The independent check of an expansion does not know the declaration, and insists on the move until the option is set. */
const beforeItIsSet = { replans: [], previewSays: /is declared|now says rebalance "data"/ };
const ofMoves = { of: 'unsafe-options', holds: moves, replans };
const unsafeOptions: [string, string, Partial<HazardCase>][] = [
  ['storage.force-create-mode', '0644', { of: 'mode-forced', holds: layouts }],
  ['cluster.lock-migration', 'on', ofMoves],
  ['cluster.force-migration', 'on', ofMoves],
  ['network.compression', 'on', ofMoves],
];

export const holdingCases: Record<string, HazardCase> = {
  ...Object.fromEntries(
    unsafeOptions.flatMap(([option, value, rest]): [string, HazardCase][] => [
      [`${option} is set`, { appears: set({ [option]: value }), says: /of vol1 is set/, ...rest }],
      [
        `${option} is declared`,
        { appears: declared({ [option]: value }), says: /is declared/, ...rest, ...beforeItIsSet },
      ],
    ]),
  ),
  'features.ctime is off': {
    ...ofMoves,
    appears: set({ 'features.ctime': 'off' }),
    says: /features.ctime of vol1 is off/,
  },
  shards: {
    of: 'shards-corrupted',
    replans,
    appears: set({ 'features.shard': 'on' }),
    says: /is sharded/,
    hasOwnWords: true,
    holds: moves,
  },
  'lookup-optimize': {
    of: 'files-hidden',
    replans: Object.keys(moves),
    appears: set({ 'cluster.lookup-optimize': 'on' }),
    says: /would not find/,
    hasOwnWords: true,
    holds: moves,
  },
  'lookup-optimize is declared': {
    of: 'files-hidden',
    ...beforeItIsSet,
    appears: declared({ 'cluster.lookup-optimize': 'on' }),
    says: /declared as on/,
    holds: moves,
  },
  'lookup-optimize with a mounted directory': {
    of: 'files-hidden',
    replans: Object.keys(plans),
    appears: set({
      'cluster.lookup-optimize': 'on',
      'auth.allow': `/web(10.0.0.9),/(${peers.replaceAll(',', '|')})`,
    }),
    says: /must be turned off first|would not find/,
    hasOwnWords: true,
    holds: { ...moves, ...fixes },
  },
  'an old allow list on one server': {
    of: 'allow-list-outdated',
    appears: {
      change: all(
        set({ 'auth.allow': peers }).change,
        onServer('gluster1', options({ 'old.auth.allow': 'web1' })),
      ),
    },
    says: /has an older auth.allow/,
    holds: adds,
  },
  'an allow list without the servers': {
    of: 'allow-list-incomplete',
    appears: set({ 'auth.allow': '/web(10.0.0.9)' }),
    says: /does not list all servers/,
    holds: placements,
  },
  'GlusterFS 11.0': {
    of: 'rebalance-deletes-files',
    replans,
    appears: { change: everywhere(runs('11.0')) },
    says: /11.0 can delete|moves files without loss/,
    hasOwnWords: true,
    holds: moves,
  },
  'mixed versions': {
    of: 'mixed-versions',
    warns: ['mixed-versions', { 'dispersed replacement': ['replace-brick'] }],
    appears: { change: onServer('gluster2', runs('11.1')) },
    says: /both GlusterFS 10 and 11/,
    holds: {
      'dispersed shrink': [...wholeRemoval, 'rebalance'],
      'dispersed expansion': ['add-brick', 'fix-layout'],
      'dispersed rebalance': ['fix-layout', 'rebalance'],
    },
  },
  'a stranded client': {
    of: 'clients-stranded',
    warns: ['clients-stranded', replacements],
    appears: { change: withClients(['192.0.2.1']) },
    says: /not connected to any glusterd/,
    holds: { ...layouts, ...commits },
  },
  'an interrupted move': {
    of: 'files-half-moved',
    replans,
    appears: { change: interruptedOn('gluster1') },
    says: /half-moved/,
    holds: moves,
  },
  'an ACL of the root on the leaving subvolume alone': {
    of: 'root-attributes-lost',
    appears: {
      change: everywhere((sections) => ({
        bricks: seen(
          seenValue(sections.bricks).map((each) => ({
            ...each,
            rootAclCount: each.path.includes('b2') ? 2 : 0,
          })),
        ),
      })),
    },
    says: /the ACL .* is missing/,
    holds: commits,
  },
  'lookup-optimize is set and declared': {
    of: 'files-hidden',
    appears: {
      ...set({ 'cluster.lookup-optimize': 'on' }),
      ...declared({ 'cluster.lookup-optimize': 'on' }),
    },
    says: /declared as on|would not find/,
    hasOwnWords: true,
    holds: moves,
    replans,
    warns: ['older-files-hidden', fixes],
  },
  'diverted shards': {
    of: 'shards-diverted',
    appears: set({ 'features.shard': 'on' }),
    says: /is sharded/,
    hasOwnWords: true,
    holds: moves,
    replans,
  },
  'hidden shards': {
    of: 'shards-hidden',
    appears: set({ 'features.shard': 'on' }),
    says: /is sharded/,
    hasOwnWords: true,
    holds: moves,
    replans,
  },
  'half-added bricks': {
    of: 'bricks-half-added',
    appears: {
      change: onServer(
        'gluster1',
        gluster(({ volumes }) => ({
          unread: volumes.map(({ id, name }) => ({
            kind: 'volume',
            id,
            name,
            problem: 'it lists 99',
            listedBrickCount: 99,
          })),
        })),
      ),
    },
    says: /half-added/,
    // A change of the volume is not confirmed meanwhile, so the steps after it are never reached.
    holds: { ...layouts, ...placements, ...commits },
  },
  'too few inodes on the emptier subvolume': {
    appears: {
      change: all(
        disks('b2', { inodesFree: 10 }),
        everywhere((sections) => ({
          bricks: seen(
            seenValue(sections.bricks).map((each) => ({
              ...each,
              held: [each.path.includes('b1') ? 3_000 : 0],
            })),
          ),
        })),
      ),
    },
    says: /inodes/,
    holds: rebalances,
  },
  'the new disks are full': {
    previewSays: /no room|cannot be (replaced|retired)/,
    appears: { change: disks('b3', { freeBytes: 0 }) },
    says: /too full|no longer be used|a new subvolume of vol1 needs/,
    holds: placements,
    hasOwnWords: true,
  },
};
