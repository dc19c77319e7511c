// What a developer needs to explain a failed run: the history and the copies of each wrong file, and what Mortar says.
import type { VolumeProblem } from './check-files.ts';
import type { Cluster } from './cluster.ts';
import type { Attempt } from './files/file-record.ts';

const mostListed = 40;
const mostDetailed = 3;

/** `timeOf` writes a time as the timeline does. */
export async function describeFiles(
  cluster: Cluster,
  problems: readonly VolumeProblem[],
  timeOf: (at: number) => string,
): Promise<string[]> {
  const describe = ({ change, beganAt, isOwed }: Attempt) =>
    `    ${timeOf(beganAt)} ${JSON.stringify(change)}${isOwed ? '' : ' (not owed)'}`;
  const lines: string[] = [];
  for (const [at, { volume, path, sentence, attempts }] of problems.slice(0, mostListed).entries()) {
    lines.push(`  ${volume}/${path} ${sentence}`, ...attempts.slice(-6).map(describe));
    if (at < mostDetailed) lines.push(...(await describeCopies(cluster, volume, path)));
  }
  return lines;
}

async function describeCopies({ servers }: Cluster, volume: string, path: string): Promise<string[]> {
  const script = `for file in /bricks/*/${volume}*/${path} /srv/${volume}*/${path}; do [ ! -e $file ] ||
    echo $(hostname) $(stat --format '%n %A %u:%g %h %s %y' $file) $([ -d $file ] || cksum <$file) $(getfattr -d -e hex -m 'afr|ec\\.|dht|gfid$|mdata|^user|acl|capab' $file | tail -n +2); done`;
  const answers = await Promise.all(servers.map((server) => server.run(['sh', '-c', script])));
  return answers.flatMap(({ stdout }) => stdout.match(/.+/g) ?? []).map((line) => `    ${line}`);
}

export async function describeMortar({ mortar }: Cluster): Promise<string[]> {
  const commands = [['health'], ['volumes'], ['bricks'], ['plans']];
  const answers = await Promise.all(commands.map((words) => mortar(words)));
  return answers.map(({ stdout, stderr }, at) => `$ mortar ${commands[at]}\n${stdout}${stderr}`);
}
