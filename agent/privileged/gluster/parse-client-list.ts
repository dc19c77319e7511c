// Parses `gluster volume status V client-list`. Only this text tells a client from a daemon on the same server; its XML has no names.
import { badOutput, quote } from './strict-text.ts';

const daemons: ReadonlySet<string> = new Set(['glustershd', 'quotad', 'snapd', 'bitd', 'scrub']);

/**
 * The kinds of connected programs, such as `fuse`, without the daemons of GlusterFS. Throws `bad-output` unless a brick has responded. The
 * text is the same for bricks that are down and for bricks without any connection, which only a volume without redundancy has.
 */
export function parseClientList(text: string, hasOnlineBrick: boolean): string[] {
  if (hasOnlineBrick && /^total clients for volume \S+ : 0 $/m.test(text)) return [];
  const rows = /^Name +count\n-+ +-+\n((?:.+\n)*)\ntotal clients for volume /m.exec(text)?.[1];
  if (rows === undefined) throw badOutput(`no brick lists its clients: ${quote(text)}`);
  // The counts are wrong for names that the CLI does not know.
  const names = rows
    .split('\n')
    .slice(0, -1)
    .map((row) => row.replace(/ +\d+$/, ''));
  return [...new Set(names).difference(daemons)];
}
