// Finds the hosts that bricks have refused. `mount` can succeed without a word on such a host, and only the log of a brick has its address.

import { join } from 'node:path';
import { normalizeAddress } from '../../../shared/lib/ip-address.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import { type Brick, mostRefusals, type Refusal } from '../../../shared/model/report/brick.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';
import { readLogTail } from '../host/read-log-tail.ts';
import { brickLogFile, type SignalEdges } from './fatal-signals.ts';

/** A brick logs a line for each entry of auth.allow that a host fails to match. */
const tailBytes = 256 * 1024;

const record =
  /^\[(?<time>\S+ \S+) \+0000\] [IE] .*?\] \d+-(?:(?<brick>\/.*?): (?:Found an entry for dir (?<directory>\/\S{0,255}) |allowed = ".*", received addr = "(?<address>.+)")|auth: no authentication module|\S+: accepted client from)/gm;

/** The refusals in a log, oldest first. With multiplexing, it is the log of several bricks. */
function refusalsIn(log: string): (Refusal & { brick: string })[] {
  const refusals: (Refusal & { brick: string })[] = [];
  let asking: Partial<Record<string, string>> = {};
  for (const { 0: line, groups = {} } of log.matchAll(record)) {
    const { time = '', brick, directory, address } = groups;
    if (brick !== undefined) {
      asking = directory === undefined ? { ...asking, brick, address } : { directory };
      continue;
    }
    const host = normalizeAddress((asking.address ?? '').replace(/^::ffff:(?=\d+\.)/, ''));
    // Whole minutes, so that a host that keeps trying causes few reports.
    const at = Date.parse(`${time.slice(0, 16)}Z`);
    if (line.endsWith('module') && asking.brick !== undefined && host !== null)
      refusals.push({ brick: asking.brick, address: host, directory: asking.directory ?? '/', at });
    asking = {};
  }
  return refusals;
}

/** Returns a function that adds the refusals of the last day to bricks. It reads a log only after that has changed. */
export function createRefusalReader({
  filesystem,
  clock,
  logDirectory = '/var/log/glusterfs',
}: Pick<SignalEdges, 'filesystem' | 'logDirectory'> & { clock: Pick<Clock, 'now'> }) {
  let changedAt = new Map<string, number | undefined>();
  let known: ReturnType<typeof refusalsIn> = [];
  return async (bricks: readonly Brick[]): Promise<Brick[]> => {
    const before = changedAt;
    changedAt = new Map();
    for (const { path } of bricks) {
      const log = join(logDirectory, brickLogFile(path));
      changedAt.set(log, (await filesystem.lstat(log).catch(() => null))?.mtimeMs);
      if (changedAt.get(log) !== before.get(log))
        known.push(...refusalsIn(await readLogTail(log, tailBytes)));
    }
    const recent = known.filter(({ at }) => clock.now() - at < dayMs).sort((a, b) => a.at - b.at);
    const newest = new Map(recent.map((each) => [`${each.address} ${each.directory} ${each.brick}`, each]));
    const byBrick = Map.groupBy(
      [...newest.values()].sort((a, b) => b.at - a.at),
      ({ brick }) => brick,
    );
    const lists = bricks.map(({ path }) => byBrick.get(path)?.slice(0, mostRefusals) ?? []);
    known = lists.flat();
    return bricks.map((brick, at) => {
      const refused = lists[at]?.map(({ brick: _, ...refusal }) => refusal) ?? [];
      return refused.length === 0 ? brick : { ...brick, refused };
    });
  };
}
