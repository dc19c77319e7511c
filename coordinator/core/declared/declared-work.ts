// Lists what is declared but not done yet, except for names and firewall rules: disks, the pool, volumes and their options. Each piece that
// can be done is a request for a goal, like those of operators. Applying the declaration is the approval.

import { flatMapInParts, type Parts } from '../../../shared/lib/in-parts.ts';
import { pointerOf } from '../../../shared/lib/json-pointer.ts';
import type { Declaration } from '../../../shared/model/declared/declared-cluster.ts';
import type { PlanRequest } from '../../../shared/model/plan/goal.ts';
import { ownHostsOption } from '../../../shared/model/volume/unsettable-options.ts';
import { allowOption } from '../clients/allow-list.ts';
import { type Cluster, volumesNamed } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { compareVolume } from '../goals/compare-volume.ts';
import { disksToPrepare } from '../goals/disks-to-prepare.ts';
import { creationOf, describeDeclared, whyNotWithOptions } from '../goals/plan-creation.ts';
import { poolChanges } from '../goals/plan-pool.ts';
import type { DeclaredWork } from './piece-of-work.ts';
import { shareWork } from './share-work.ts';
import { whyMayExist } from './why-may-exist.ts';

/** All pieces in the order in which they must be done, including those of shares that are not declared. */
export function* declaredWork(state: State, cluster: Cluster): Parts<DeclaredWork[]> {
  const { declaration } = state;
  if (declaration === null) return yield* shareWork(state, cluster);
  return [
    ...disksToPrepare(state, cluster).map((disk) => ({ ...disk, obstacles: [] })),
    ...poolWork(state, cluster, declaration),
    ...(yield* volumeWork(state, cluster, declaration)),
    ...(yield* shareWork(state, cluster)),
  ];
}

function poolWork(state: State, cluster: Cluster, { cluster: { servers } }: Declaration): DeclaredWork[] {
  const { differences, obstacles } = poolChanges(state, cluster);
  if (differences.length === 0 && obstacles.length === 0) return [];
  return [
    {
      subject: 'pool',
      request: { kind: 'form-pool' },
      sentence: differences.join('; ') || (obstacles[0]?.sentence ?? ''),
      obstacles: obstacles.map((obstacle) => ({
        pointer: `/servers/${servers.findIndex(({ name }) => name === obstacle.server)}/name`,
        sentence: obstacle.sentence,
      })),
    },
  ];
}

function volumeWork(state: State, cluster: Cluster, { cluster: whole }: Declaration): Parts<DeclaredWork[]> {
  return flatMapInParts(whole.volumes, (declared, index): DeclaredWork[] => {
    const { name } = declared;
    const about = { subject: name, obstacles: [] };
    const piece = (sentence: string, request: PlanRequest | null = null) => ({ ...about, request, sentence });
    const [real, ...others] = volumesNamed(cluster, name);
    if (real === undefined) {
      const doubt = whyMayExist(state, cluster, name);
      if (doubt !== null) return [piece(doubt)];
      const unsafe = whyNotWithOptions(state, cluster, declared);
      if (unsafe !== null)
        return [{ ...piece(unsafe), obstacles: [{ pointer: `/volumes/${index}`, sentence: unsafe }] }];
      const sentence = `there is no volume ${name} yet: ${describeDeclared(creationOf(declared))}`;
      return [piece(sentence, { kind: 'create-volume', volume: name })];
    }
    if (others.length > 0) return [piece(`more than one pool has a volume ${name}`)];
    const { options, needsStart, told, refused } = compareVolume({ state, cluster, volume: real }, declared);
    // The record follows the list.
    const hasList = options.some(({ option }) => option === allowOption);
    const parts = options
      .filter(({ option }) => !hasList || option !== ownHostsOption)
      .map(({ option, value }) => {
        const now = real.volume.options[option];
        return `${option} of ${name} is ${now ?? 'not set'}, and declared as ${value}`;
      });
    if (needsStart) parts.push(`${name} was created but never started`);
    return [
      ...(parts.length === 0 ? [] : [piece(parts.join('; '), { kind: 'set-options', volume: name })]),
      ...told.map((sentence) => piece(sentence)),
      ...refused.map(({ option, sentence }) => {
        const isOfType = option === null || (option === 'features.shard' && !(option in declared.options));
        const pointer = `/volumes/${index}${pointerOf(isOfType ? ['type'] : ['options', option])}`;
        return { ...piece(sentence), obstacles: [{ pointer, sentence }] };
      }),
    ];
  });
}
