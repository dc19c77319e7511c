// Findings about mounted volumes and declared mounts: not responding, cut off from bricks or glusterd, missing, waiting, or mounted again.

import { atTime } from '../../../../shared/lib/time.ts';
import type { MountsState } from '../../../../shared/model/configuration/configuration-state.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import {
  type GlusterMount,
  knownOptions,
  type UnmountedLine,
} from '../../../../shared/model/report/gluster-mount.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { lastingMissed } from '../../clients/cut-off-clients.ts';
import { mountOptions } from '../../clients/mount-options.ts';
import {
  brickSpec,
  type Cluster,
  type ClusterVolume,
  onlineServers,
  volumeByName,
} from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { makeFinding } from '../make-finding.ts';

export function mountFindings({ server, sections }: Report): Finding[] {
  const mounts = seen(sections.mounts) ?? [];
  const declared = seen(sections.configuration)?.parts.mounts?.mounts ?? [];
  return [
    ...mounts.flatMap((mount) => findLocalFiles(server, mount)),
    ...(seen(sections.unmounted) ?? []).map((line) => unmountedFinding(server, line)),
    ...declared.flatMap((mount) => findMissing(server, mount)),
  ];
}

/** The findings that depend on the volumes, which a client does not report. */
export function clientFindings(state: State, cluster: Cluster): Finding[] {
  const silent = onlineServers(cluster).flatMap(({ name, state: { report } }) =>
    (seen(report.sections.mounts) ?? []).flatMap((mount) => findSilent(name, mount, cluster)),
  );
  return [...silent, ...cluster.volumes.flatMap((volume) => findCutOff(state, cluster, volume))];
}

/** Clients that miss the same bricks share a clause. */
function findCutOff({ cutOffSince = {} }: State, cluster: Cluster, volume: ClusterVolume): Finding[] {
  const missed = lastingMissed(cutOffSince, cluster, volume);
  const [first] = missed.values();
  if (first === undefined) return [];
  const { name } = volume.volume;
  const clauses = [...Map.groupBy(missed, ([, bricks]) => listed(bricks.map(brickSpec)))].map(
    ([bricks, alike]) =>
      `${listed(alike.map(([client]) => client))} ${alike.length === 1 ? 'is' : 'are'} not connected to ${bricks}`,
  );
  const more = clauses.length > mostClauses ? `; and ${clauses.length - mostClauses} more` : '';
  const sentence = `clients of ${name} do not reach all bricks: ${clauses.slice(0, mostClauses).join('; ')}${more}`;
  return [makeFinding('client-cut-off', name, sentence, { VOLUME: name, SERVER: first[0]?.host })];
}

const mostClauses = 3;

const answerWords = {
  silent: 'has not responded',
  disconnected: 'has been disconnected',
  failing: 'has been failing',
} as const;

function findSilent(name: string, mount: GlusterMount, cluster: Cluster): Finding[] {
  const { mountPoint, source, volume, answer, error, since, mended, isOwn } = mount;
  const subject = `${name}:${mountPoint}`;
  const what = `the mount of ${volume ?? source} on ${subject}`;
  if (answer !== 'answers') {
    const whose = isOwn ? '' : ' (not mounted by Mortar)';
    const why = answer === 'silent' || error === null ? '' : `: ${error}`;
    const sentence = `${what} ${answerWords[answer]} since ${atTime(since)}${whose}${why}`;
    const foreignCase = mount.isBoundPart ? 'bound' : 'by-hand';
    const OPTIONS = mountOptions(knownOptions(mount), volumeByName(cluster, volume ?? '')?.volume, source);
    const details = {
      as: isOwn ? undefined : foreignCase,
      SERVER: name,
      MOUNT: mountPoint,
      SOURCE: source,
      OPTIONS,
    };
    return [makeFinding('mount-not-answering', subject, sentence, details)];
  }
  if (mount.deadContainers !== undefined) {
    const users = mount.deadContainers.map(
      (each) => `${each.program} (PID ${each.pid}, on ${each.mountPoint})`,
    );
    const sentence = `${what} works, but an earlier one is dead in the container of ${listed(users)}`;
    const NUMBER = mount.deadContainers.map(({ pid }) => `${pid}`).join();
    return [makeFinding('mount-not-answering', subject, sentence, { as: 'container', SERVER: name, NUMBER })];
  }
  const slow = mount.isSlow
    ? [makeFinding('mount-slow', subject, `${what} responds slowly (more than 5s)`)]
    : [];
  if (mended === null) return slow;
  const sentence = `${what} was mounted again at ${atTime(mended.at)}: ${mended.reason}`;
  return [...slow, makeFinding('mount-mended', subject, sentence)];
}

function unmountedFinding(name: string, { mountPoint, source, volume, hasFiles }: UnmountedLine): Finding {
  const subject = `${name}:${mountPoint}`;
  const files = hasFiles ? ', and the directory has local files' : '';
  const sentence = `${volume ?? source} on ${subject} is in /etc/fstab, but not mounted${files}`;
  return makeFinding('fstab-unmounted', subject, sentence, { SERVER: name, MOUNT: mountPoint });
}

function findLocalFiles(name: string, { mountPoint, hidesFiles }: GlusterMount): Finding[] {
  if (!hidesFiles) return [];
  const subject = `${name}:${mountPoint}`;
  const sentence = `the mount on ${subject} hides local files, which are not in the volume`;
  return [makeFinding('mount-hides-files', subject, sentence, { SERVER: name, MOUNT: mountPoint })];
}

function findMissing(name: string, { at, volume, state, reason }: MountsState['mounts'][number]): Finding[] {
  const subject = `${name}:${at}`;
  const what = `${volume} on ${subject}`;
  const because = reason === null ? '' : `: ${reason}`;
  const missing = (sentence: string) => [
    makeFinding('mount-missing', subject, `${sentence}${because}`, { SERVER: name }),
  ];
  switch (state) {
    case 'mounted': {
      const sentence = `${what} does not have its declared options${because}`;
      return reason === null
        ? []
        : [makeFinding('mount-outdated', subject, sentence, { SERVER: name, MOUNT: at })];
    }
    case 'starting':
      return [];
    case 'waiting':
      return [
        makeFinding('mount-waiting', subject, `the mount of ${what} waits${because}`, { VOLUME: volume }),
      ];
    case 'leaving':
      return missing(`${what} is still mounted but no longer declared`);
    case 'failing':
    case 'stopped':
      return missing(`${what} is not mounted`);
    case 'refused':
      // It may be mounted there in another way.
      return missing(`Mortar cannot mount ${what}`);
  }
}
