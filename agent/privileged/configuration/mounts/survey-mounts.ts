// Collects the state of the mounts declared for this machine, and of Mortar's mounts that are no longer declared.
import { dirname } from 'node:path';
import type { MountTable } from '../../../../shared/lib/mount-table.ts';
import type { Mount } from '../../../../shared/lib/parse-mountinfo.ts';
import type { BundleMount } from '../../../../shared/model/configuration/bundle.ts';
import { describeFailure } from '../../../../shared/runtime/failures.ts';
import { readFirstNames, unlessMissing } from '../../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../../shared/runtime/filesystem.ts';
import { type FstabEdges, placeLimitMs, readFstab } from '../../host/fstab-mounts.ts';
import { isGlusterMount, isWholeVolume, volumeOfSource } from '../../host/gluster-source.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { type FoundUnit, findOwnUnits, findUnit, type OwnUnit, type UnitEdges } from './find-units.ts';
import { type Judgement, judgeMount, type MountFacts } from './judge-mount.ts';

export type SurveyEdges = UnitEdges & FstabEdges & Pick<HostEdges, 'systemctl'>;

export interface SurveyedMount {
  readonly mount: BundleMount;
  readonly facts: MountFacts;
  readonly judgement: Judgement;
}

/** A mount of Mortar's that is no longer declared. */
export interface LeavingMount {
  readonly unit: OwnUnit;
  /** What is mounted there: nothing, Mortar's own mount, or a foreign one, which is kept. */
  readonly mounted: 'nothing' | 'own' | 'foreign';
}

export interface Survey {
  readonly declared: readonly SurveyedMount[];
  readonly leaving: readonly LeavingMount[];
}

/** Returns the current state of `mounts` on this machine. Read errors are returned as the reason for a refusal. */
export async function surveyMounts(mounts: readonly BundleMount[], edges: SurveyEdges): Promise<Survey> {
  const own = await findOwnUnits(edges);
  if (mounts.length === 0 && own.length === 0) return { declared: [], leaving: [] };
  const table = await edges.readMounts();
  const declared: SurveyedMount[] = [];
  for (const mount of mounts) {
    const facts = await factsOf(mount, table, edges);
    declared.push({ mount, facts, judgement: judgeMount(mount, facts) });
  }
  const places = new Set<string>(mounts.map(({ at }) => at));
  const leaving = own
    .filter(({ at }) => !places.has(at))
    .map((unit) => ({ unit, mounted: whoseMountAt(unit, table) }));
  return { declared, leaving };
}

async function factsOf({ at }: BundleMount, table: MountTable, edges: SurveyEdges): Promise<MountFacts> {
  const mounted = table.mountAt(at);
  try {
    const unit = await findUnit(at, edges);
    const isAsked = unit.kind === 'own' && mounted === null;
    const unitState = isAsked ? await edges.systemctl.show(unit.name) : null;
    return { unit, mounted, unitState, placeProblem: await placeProblemOf(at, unit, mounted, edges) };
  } catch (error) {
    const unit: FoundUnit = { kind: 'none' };
    return { unit, mounted, unitState: null, placeProblem: describeFailure(error) };
  }
}

async function placeProblemOf(
  at: string,
  unit: FoundUnit,
  mounted: Mount | null,
  edges: SurveyEdges,
): Promise<string | null> {
  const inFstab = await whyInFstab(at, edges);
  if (inFstab !== null || mounted !== null || unit.kind !== 'none') return inFstab;
  return whyNoPlace(at, edges);
}

function whoseMountAt({ at, volume }: OwnUnit, table: MountTable): LeavingMount['mounted'] {
  const mounted = table.mountAt(at);
  if (mounted === null) return 'nothing';
  return isGlusterMount(mounted) && isWholeVolume(mounted) && volumeOfSource(mounted.source) === volume
    ? 'own'
    : 'foreign';
}

/** Returns one sentence about the line for `at` in fstab; null if there is none. */
async function whyInFstab(at: string, edges: SurveyEdges): Promise<string | null> {
  const line = (await readFstab(edges)).find(({ where }) => where === at);
  return line === undefined
    ? null
    : `${edges.fstabPath} has a line for ${at} (${line.spec}): remove it first`;
}

/** Returns one sentence with the problem of the unmounted directory `at`; null if a volume may be mounted there. */
async function whyNoPlace(at: string, { filesystem, oneAtATime }: SurveyEdges): Promise<string | null> {
  return oneAtATime.run(`the directory ${at}`, placeLimitMs, async () => {
    const there = await nearest(at, filesystem);
    const real = await filesystem.realpath(there);
    if (real !== there) return `${there} is a symbolic link to ${real}: use that path for at`;
    if (!(await filesystem.lstat(there)).isDirectory()) return `${there} is not a directory`;
    if (there !== at) return null;
    const names = await readFirstNames(filesystem, at, 1);
    return names.length === 0 ? null : `${at} is not empty, and a mount would hide its content`;
  });
}

/** Returns `path`, or its nearest existing parent directory. */
async function nearest(path: string, filesystem: Filesystem): Promise<string> {
  if (path === '/' || (await unlessMissing(filesystem.lstat(path))) !== null) return path;
  return nearest(dirname(path), filesystem);
}
