// The finding about directories whose copies have inherited ACLs at an expansion.
import { counted } from '../../../../shared/lib/counted.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { mostExamples } from '../../../../shared/model/report/brick-walk.ts';
import { bricksOf, type ClusterVolume } from '../../cluster/cluster.ts';
import { listed } from '../../cluster/wording.ts';
import { makeFinding } from '../make-finding.ts';

export function aclFindings(whole: ClusterVolume): Finding[] {
  const found = bricksOf(whole).flatMap(({ seen }) => seen?.inheritedAcls ?? []);
  if (found.length === 0) return [];
  // The same directory can be wrong on several subvolumes.
  const count = counted(Math.max(...found.map((each) => each.count)), 'directory', 'directories');
  const examples = [...new Set(found.flatMap((each) => each.examples))].slice(0, mostExamples);
  const { name } = whole.volume;
  const sentence = `an expansion has changed the ACLs of ${found.length > 1 ? 'at least ' : ''}${count} of ${name}, such as ${listed(examples)}`;
  return [makeFinding('acls-differ', name, sentence)];
}
