// Resolves a tampered or corrupt entry of a brick into the file that users know: its names, its size, and its shards on all subvolumes.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { mostSavedBytes } from '../../../../shared/model/plan/saved-copies.ts';
import type { DamagedFile } from '../../../../shared/model/report/damaged-files.ts';
import { type Copy, describeEntry, realBytesOf } from '../../../../shared/model/report/heal-entries.ts';
import { isOptionOn } from '../../../../shared/model/volume/volume.ts';
import { bricksOf, type ClusterBrick, type ClusterVolume } from '../../cluster/cluster.ts';
import type { Answer } from '../../redundancy/heals/compared-entries.ts';
import { answersByGfid, ownAnswer, shardOf } from '../../redundancy/heals/related-entries.ts';
import { type Loser, losingCopy } from './copy-parts.ts';
import { holdersOf, shardsOf } from './settle-file.ts';

export interface FileParts {
  /** Of the whole file. Null until its brick has answered. */
  readonly bytes: number | null;
  /** What the path of the entry does not say, such as `/vm.img, shard 3`. */
  readonly label: string;
  /** For a sharded file: what is saved besides the entry, so that the version of this brick can be restored. */
  readonly version?: { readonly gfid: string; readonly group: string; readonly rest: readonly Loser[] };
  readonly remark?: string;
}

const notCompared = 'not all bricks are compared yet';

/** A text is the reason to skip the entry. */
export function partsOf(file: DamagedFile, own: ClusterBrick, volume: ClusterVolume): FileParts | string {
  const here = ownAnswer(file, own);
  const copy = copyIn(here);
  const shard = shardOf(file, own);
  const answers = shard === null ? [] : answersByGfid(shard.gfid, volume);
  if (isOptionOn(volume.volume, 'features.shard', false)) {
    if (here === undefined || (shard !== null && answers.length < bricksOf(volume).length))
      return notCompared;
    if (copy !== null && here.path === null && here.names === undefined) return notCompared;
  }
  const holders = holdersOf(volume, [own]);
  const firsts = answers.filter(({ copy, member }) => copy && !copy.isLinkFile && !member.brick.isArbiter);
  const first = shard === null ? here : (firsts.find(({ member }) => holders.includes(member)) ?? firsts[0]);
  const whole = copyIn(first);
  if (first === undefined || whole === null) return { bytes: copy?.sizeBytes ?? null, label: '' };

  const names = [...new Set([first.path ?? [], first.names ?? []].flat())];
  const words = names.filter((name) => name !== file.path).map((name) => `/${name}`);
  const isDispersed = volume.volume.kind === 'disperse';
  const shown = {
    // A sharded file hides what was appended on the brick.
    bytes: Math.max(realBytesOf(whole), isDispersed ? 0 : whole.sizeBytes),
    label: [...words, ...(shard === null ? [] : [`shard ${shard.index}`])].join(', '),
  };
  // No file can be restored from fragments or from an arbiter, and a removed shard is no part of any version.
  const hasNoVersion = isDispersed || own.brick.isArbiter || (shard !== null && file.sign === 'removed');
  if (whole.sharded === undefined || hasNoVersion) return shown;
  const name = { gfid: whole.gfid, path: names[0] ?? null };
  if (whole.sharded.sizeBytes > mostSavedBytes) {
    const remark = `${describeEntry(name)} has more than ${formatBytes(mostSavedBytes)}, so only its damaged shards are saved; the others stay in the volume`;
    return { ...shown, remark };
  }
  if (holders.some(({ server }) => server === null)) return notCompared;

  const kin = damagedOn(own, file).filter((other) => areOneFile(file, other, own));
  const states = kin.map((part) => `${part.path} ${copyIn(ownAnswer(part, own))?.modifiedAt}`);
  const group = sha256Hex([own.brick.host, own.brick.path, ...states].join()).slice(0, 16);
  const shards = shardsOf({ ...name, ...whole.sharded }, group);
  const rest = holders.map((member) => ({ member, copy: shards }));
  // The discard saves a first shard that is damaged itself.
  if (kin.every((part) => shardOf(part, own) !== null))
    rest.unshift({ member: first.member, copy: { ...losingCopy(name, whole, { kind: 'nothing' }), group } });
  return { ...shown, version: { gfid: whole.gfid, group, rest } };
}

/** Whether two entries of the brick `own` are names or shards of one file, which are only repaired together. */
export function areOneFile(a: DamagedFile, b: DamagedFile, own: ClusterBrick): boolean {
  if (a === b) return true;
  const gfid = gfidOfFile(a, own);
  return gfid !== undefined && gfid === gfidOfFile(b, own);
}

/** With other signs, the entry is a duplicate or the remains of a file, and so a version of its own. */
function gfidOfFile(file: DamagedFile, own: ClusterBrick): string | undefined {
  const isInPlace = file.sign === 'changed' || file.sign === 'corrupt';
  return shardOf(file, own)?.gfid ?? (isInPlace ? copyIn(ownAnswer(file, own))?.gfid : undefined);
}

/** The entries of the same finding as `file`. */
function damagedOn({ seen }: ClusterBrick, file: DamagedFile): readonly DamagedFile[] {
  return (file.sign === 'corrupt' ? seen?.corruptFiles : seen?.walk?.damaged) ?? [];
}

function copyIn(answer: Answer | undefined): Copy | null {
  return answer?.copy ?? answer?.atPath ?? null;
}
