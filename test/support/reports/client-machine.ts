// A machine that only mounts volumes, as its agent reports it: no glusterd, no slots.
import type { State } from '../../../coordinator/core/cluster/state.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Sections } from '../../../shared/model/report/report.ts';
import { buildState, morning } from '../clusters/cluster-builder.ts';
import { beatOf } from './beat-of.ts';

/** Adds a client called `name` to `state`, which was last seen `silentMs` ago; `sections` replace those of its report. */
export function withClient(
  state: State,
  name: string,
  { sections = {}, silentMs = 0 }: { sections?: Partial<Sections>; silentMs?: number } = {},
): State {
  const alone = buildState({ servers: { [name]: {} }, volumes: {} });
  const server = name as ServerName;
  const known = alone.servers.get(server);
  if (known === undefined) throw new Error(`${name} was not built`);
  const missing = {
    kind: 'failed' as const,
    failedAt: morning,
    code: 'not-installed',
    message: 'there is no glusterd on this machine',
    lastSeenAt: null,
  };
  const report = {
    ...known.report,
    sections: { ...known.report.sections, gluster: missing, bricks: missing, ...sections },
  };
  const at = morning - silentMs;
  const client = { name: server, report, reportAt: at, beat: beatOf(report), beatAt: at };
  return { ...state, servers: new Map([...state.servers, [server, client]]) };
}
