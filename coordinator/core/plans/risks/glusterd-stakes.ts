// What exists only in the files of one glusterd. They are saved before they change, but the pool must still have what takes their place.
import { lossOf, type Stake } from '../../../../shared/model/plan/stake.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { configurationFor, configurationsIn } from '../../pool/divergence.ts';
import { poolWith } from '../../pool/pool.ts';
import type { StakeContext } from './step-harm.ts';

export function restartStakes(step: StepOf<'restart-glusterd'>, { cluster }: StakeContext): Stake[] {
  const pool = poolWith(cluster, step.uuid);
  return step.copied.map(({ volume: name, version, checksum }) => {
    const all = configurationsIn(pool, name);
    const survivors = all
      .filter(({ server }) => server !== step.server)
      .filter(({ volume }) => volume?.version === version && volume.checksum === checksum)
      .map(({ server }) => server);
    const subject = `the configuration of ${name} on ${step.server}`;
    const source = configurationFor(step.server, all, name);
    const losses = lossOf('only-copy-lost', subject, typeof source === 'string' ? source : null);
    return { subject, survivors, writers: [], losses };
  });
}

/** The step deletes the damaged file of a peer that it does not list. */
export function peerStakes(step: StepOf<'restore-peers'>, { cluster }: StakeContext): Stake[] {
  const { listed = [], unlisted = [] } = Object.groupBy(
    poolWith(cluster, step.uuid).filter(({ uuid }) => uuid !== step.uuid),
    ({ uuid }) => (step.peers.some((peer) => peer.uuid === uuid) ? 'listed' : 'unlisted'),
  );
  const losses = unlisted.flatMap(({ name }) =>
    lossOf(
      'only-copy-lost',
      name,
      `${name} has joined the pool, and ${step.server} would have no file for it`,
    ),
  );
  const survivors = listed.map(({ name }) => name);
  return [{ subject: `the list of the peers of ${step.server}`, survivors, writers: [], losses }];
}
