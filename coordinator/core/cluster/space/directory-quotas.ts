// The quotas that were set by hand: all but those on the bytes of the root and of shares. Their use is added up as by Gluster's quotad.
import { compareText } from '../../../../shared/lib/compare-text.ts';
import type { BrickDirectoryQuota, QuotaUnit } from '../../../../shared/model/report/directory-quota.ts';
import { pathOfShare, type Share, type ShareName } from '../../../../shared/model/share/share.ts';
import { dataBricksPerSubvolume, hasQuota } from '../../../../shared/model/volume/volume.ts';
import type { ClusterBrick, ClusterVolume, Subvolume } from '../cluster.ts';
import { sharesIn } from './share-use.ts';

export interface DirectoryQuota {
  readonly path: string;
  readonly unit: QuotaUnit;
  readonly limit: number;
  /** Null until it is counted, and while a subvolume does not report it. */
  readonly used: number | null;
}

/** Sorted by path. */
export function directoryQuotasOf(whole: ClusterVolume, shares: readonly Share[]): DirectoryQuota[] {
  const { volume } = whole;
  if (!hasQuota(volume)) return [];
  const managed = new Set(sharesIn(shares, volume.name).map(({ name }): string => name));
  const sets = whole.subvolumes.map(witnessesOf);
  const reports = sets.flatMap((bricks, set) =>
    bricks.flatMap((member) => limitsOn(member, managed).map((quota) => ({ ...quota, set }))),
  );
  const isKnown = areQuotasKnown(whole);
  return [...Map.groupBy(reports, ({ path, unit }) => `${unit} ${path}`).values()]
    .flatMap((same): DirectoryQuota[] => {
      const limits = same.flatMap(({ limit }) => limit ?? []);
      const [first] = same;
      if (first === undefined || limits.length === 0) return [];
      const { path, unit } = first;
      // Each brick of a set counts separately, and a brick that lags behind has a lower number.
      const sum = Map.groupBy(same, ({ set }) => set)
        .values()
        .reduce((all, ofSet) => all + Math.max(...ofSet.map(({ used }) => used ?? 0)), 0);
      const directories = Math.max(...same.map((each) => each.directories ?? 0));
      const used = unit === 'bytes' ? sum * dataBricksPerSubvolume(volume) : sum + directories;
      const isCounted = isKnown && same.some((each) => each.used !== null);
      return [{ path, unit, limit: Math.min(...limits), used: isCounted ? used : null }];
    })
    .sort((a, b) => compareText(a.path, b.path) || compareText(a.unit, b.unit));
}

/** Whether each subvolume reports its quotas. A new, empty brick has no count on its root, and none to report. */
export function areQuotasKnown({ subvolumes }: ClusterVolume): boolean {
  return subvolumes.every((subvolume) =>
    witnessesOf(subvolume).some(
      ({ seen }) => seen?.directoryQuotas != null || seen?.quota?.usedBytes === null,
    ),
  );
}

/** The data bricks that work, because the others miss changes of a limit; all if none does. */
function witnessesOf({ bricks }: Subvolume): ClusterBrick[] {
  const data = bricks.filter(({ brick }) => !brick.isArbiter);
  const working = data.filter(({ server, isUp }) => server?.isFresh === true && isUp !== false);
  return working.length > 0 ? working : data;
}

/** Besides the `managed` shares, other directories below /shares can have a limit. */
function limitsOn({ seen }: ClusterBrick, managed: ReadonlySet<string>): BrickDirectoryQuota[] {
  if (seen?.directoryQuotas == null) return [];
  const others = (seen.shares ?? []).filter(({ name }) => !managed.has(name));
  return [
    ...seen.directoryQuotas,
    ...others.map(
      ({ name, limitBytes, usedBytes }): BrickDirectoryQuota => ({
        path: pathOfShare({ name: name as ShareName }),
        unit: 'bytes',
        limit: limitBytes || null,
        used: usedBytes,
      }),
    ),
  ];
}

/** The subject of findings about a quota: `home/team`, or `home` for the root. */
export function quotaSubject(volume: string, { path }: Pick<DirectoryQuota, 'path'>): string {
  return path === '/' ? volume : `${volume}${path}`;
}
