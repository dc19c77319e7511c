// Changes of a server's report, by section, for `onServer` of cluster-builder.ts.

import type { VolumeName } from '../../../shared/model/names.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import type { InterruptedMove, TlsProblem } from '../../../shared/model/report/gluster.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import type { Section } from '../../../shared/model/report/section.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { morning, onServer, seenValue } from '../clusters/cluster-builder.ts';

export const bricks =
  (change: Partial<ReturnType<typeof firstBrick>>) =>
  (sections: Report['sections']): Partial<Report['sections']> => ({
    bricks: changed(
      sections.bricks,
      seenValue(sections.bricks).map((brick) => ({ ...brick, ...change })),
    ),
  });

/** A report in which the bricks of `volume` have pending heals, except those on `outdated`, which are healed from the others. */
export const healing =
  (volume: string, outdated?: string) =>
  (report: Report): Report => {
    if (report.server === outdated) return report;
    const value = seenValue(report.sections.bricks).map((brick) =>
      brick.volume === volume ? { ...brick, pendingHeals: 900, lingeringHeals: 900 } : brick,
    );
    return { ...report, sections: { ...report.sections, bricks: changed(report.sections.bricks, value) } };
  };

function firstBrick(sections: Report['sections']) {
  const [brick] = seenValue(sections.bricks);
  if (brick === undefined) throw new Error('no brick');
  return brick;
}

export const gluster =
  (change: (value: GlusterValue) => Partial<GlusterValue>) =>
  (sections: Report['sections']): Partial<Report['sections']> => {
    const value = seenValue(sections.gluster);
    return { gluster: changed(sections.gluster, { ...value, ...change(value) }) };
  };

/** The report of `server` with another state of the rebalance of each volume. */
export const taskOn = (server: string, rebalance: Partial<Volume['rebalance']>) =>
  onServer(
    server,
    gluster(({ volumes }) => ({
      volumes: volumes.map((volume) => ({ ...volume, rebalance: { ...volume.rebalance, ...rebalance } })),
    })),
  );

/** The report of `server` after an interrupted move of each volume; by default while it searches its bricks. */
export const interruptedOn = (server: string, move: Partial<InterruptedMove> = {}) =>
  onServer(
    server,
    gluster(({ uuid, volumes }) => ({
      interruptedMoves: volumes.flatMap(({ id, bricks: all }) =>
        all
          .filter(({ peer }) => peer === uuid)
          .map(({ path }) => ({ volumeId: id, path, halfMoved: null, problem: null, ...move })),
      ),
    })),
  );

export const names =
  (change: (each: Resolution) => Partial<Resolution>) =>
  (sections: Report['sections']): Partial<Report['sections']> => ({
    names: changed(
      sections.names,
      seenValue(sections.names).map((each) => ({ ...each, ...change(each) })),
    ),
  });
type Resolution = Extract<Report['sections']['names'], { kind: 'seen' }>['value'][number];

export const ports =
  (change: (each: Listening) => Partial<Listening>) =>
  (sections: Report['sections']): Partial<Report['sections']> => ({
    ports: changed(
      sections.ports,
      seenValue(sections.ports).map((each) => ({ ...each, ...change(each) })),
    ),
  });
type Listening = Extract<Report['sections']['ports'], { kind: 'seen' }>['value'][number];

/** For a server with a brick: the others report no ports. */
export const freePorts = (freeBrickPorts: number) => ports(() => ({ freeBrickPorts }));

/** The addresses that are connected to the bricks of gluster1, gluster2 and so on. */
export const connectedTo =
  (...lists: string[][]) =>
  (report: Report): Report => {
    const connected = lists.find((_, at) => report.server === `gluster${at + 1}`);
    return connected === undefined
      ? report
      : onServer(
          report.server,
          ports(() => ({ connected })),
        )(report);
  };

/** A section that the agent could not read. */
export const failed = {
  kind: 'failed' as const,
  failedAt: morning,
  code: 'command-timed-out',
  message: 'no answer',
  lastSeenAt: null,
};

type GlusterValue = Extract<Report['sections']['gluster'], { kind: 'seen' }>['value'];

/** The section with another value, seen at the same time. */
function changed<T>(section: Section<unknown>, value: T) {
  return { kind: 'seen' as const, seenAt: section.kind === 'seen' ? section.seenAt : morning, value };
}

/** The bricks of `server` are new and hold only their root directory. All others hold 60 entries. */
export const withUnfilled =
  (server: string, own: Partial<Brick> = {}) =>
  (report: Report): Report => {
    const change =
      report.server === server
        ? { isRootDirty: true, held: [1], ...own }
        : { isRootDirty: false, held: [60] };
    return { ...report, sections: { ...report.sections, ...bricks(change)(report.sections) } };
  };

export const tlsProblem = (other: Partial<TlsProblem> = {}): TlsProblem => ({
  isUsable: false,
  sentence: 'a.pem is missing',
  volumes: ['vol1' as VolumeName],
  isOfGlusterd: false,
  ...other,
});

/** The glusterd of `server` lists more bricks of `volume` than it gives to clients. */
export const listsBricks = (server: string, listedBrickCount: number, volume = 'vol1') =>
  onServer(
    server,
    gluster(({ volumes }) => ({
      unread: volumes
        .filter(({ name }) => name === volume)
        .map(({ name, id }) => ({
          kind: 'volume',
          name,
          id,
          problem: 'too few',
          listedBrickCount,
        })),
    })),
  );
