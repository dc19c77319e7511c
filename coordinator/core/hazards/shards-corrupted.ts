// A move corrupts sharded files if a removal of bricks was stopped before. That cannot be detected, and any removal may have to be stopped.

import { isSharded } from '../../../shared/model/volume/volume.ts';
import { hasShards } from './harmful-options.ts';
import { type Effect, type Hazard, refuse } from './hazard.ts';

const because = (harm: string): Effect =>
  refuse(({ volume }) => `${volume.volume.name} is sharded, and ${harm}`);
const noMove = because('moving its files can corrupt them if a removal of bricks was ever stopped');
const noRemoval = because('stopping a removal can corrupt its files');

export const shardsCorrupted: Hazard = {
  id: 'shards-corrupted',
  appliesTo: ({ volume }) => isSharded(volume.volume) || hasShards(volume),
  trigger: 'Sharded files move after a stopped removal.',
  harm: 'The files can be corrupted.',
  response: 'Never rebalances or shrinks a sharded volume.',
  advice: 'Enlarge its disks, or replace its bricks.',
  effects: { add: [], layout: [], move: [noMove], remove: [noRemoval], commit: [], replace: [] },
};
