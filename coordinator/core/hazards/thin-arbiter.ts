// add-brick crashes glusterd if the volume has a thin arbiter. One that is reported prevents every change (gates/unsupported-volume.ts).
import { type Hazard, warn } from './hazard.ts';

const risk = warn('thin-arbiter-unknown', ({ volume: { volume } }) =>
  volume.unsupported === undefined
    ? `before you approve, check that ${volume.name} has no thin arbiter: with one, add-brick crashes glusterd, and the agents are too old to report it. To check: gluster volume info ${volume.name}`
    : null,
);

export const thinArbiter: Hazard = {
  id: 'thin-arbiter',
  appliesTo: ({ volume: { volume } }) =>
    volume.kind === 'replicate' && volume.replicaCount === 2 && volume.unsupported?.length !== 0,
  trigger: 'A volume with a thin arbiter gets new bricks.',
  harm: 'glusterd crashes.',
  response: 'Never changes such a volume. Warns if agents cannot tell.',
  advice: 'Upgrade the agents.',
  effects: { add: [risk], layout: [], move: [], remove: [], commit: [], replace: [] },
};
