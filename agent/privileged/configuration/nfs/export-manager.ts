// Changes the exports of the running NFS-Ganesha over D-Bus. It reads them from Mortar's file.
import { MortarError } from '../../../../shared/lib/errors.ts';
import type { CommandResult, RunCommand } from '../../../../shared/runtime/run-command.ts';
import { exportsPath } from './ganesha-config.ts';

/** An export is added in a tenth of a second, or refused after three seconds if its volume does not respond. */
const limits = { timeoutMs: 20_000, maxOutputBytes: 4 * 1024 * 1024 };
const target = ['org.ganesha.nfsd', '/org/ganesha/nfsd/ExportMgr', 'org.ganesha.nfsd.exportmgr'];

export interface RunningExports {
  /** When the service started, which identifies its run. */
  readonly startedAt: string;
  /** The path of each export by its ID. */
  readonly paths: ReadonlyMap<number, string>;
}

export interface ExportManager {
  /** Returns all exports, including those of others; null if the service does not respond. */
  list(): Promise<RunningExports | null>;
  /** Each returns null on success, else the error message of the service. */
  add(id: number): Promise<string | null>;
  update(id: number): Promise<string | null>;
  remove(id: number): Promise<string | null>;
}

export function createExportManager(runCommand: RunCommand): ExportManager {
  const call = (method: string, ...args: string[]): Promise<CommandResult> =>
    runCommand({
      file: '/usr/bin/busctl',
      args: ['--json=short', 'call', ...target, method, ...args],
      ...limits,
    });
  const change = async (method: string, ...args: string[]): Promise<string | null> => {
    const { code, stderr, isTimedOut } = await call(method, ...args);
    if (code === 0) return null;
    return isTimedOut ? 'it does not respond' : stderr.trim();
  };
  const fromFile = (id: number) => ['ss', exportsPath, `EXPORT(Export_Id=${id})`];
  return {
    async list() {
      const { code, stdout } = await call('ShowExports');
      return code === 0 ? parseExports(stdout) : null;
    },
    add: (id) => change('AddExport', ...fromFile(id)),
    update: (id) => change('UpdateExport', ...fromFile(id)),
    remove: (id) => change('RemoveExport', 'q', `${id}`),
  };
}

/** The answer has the start time of the service, then one list for each export that begins with its ID and path. */
function parseExports(json: string): RunningExports {
  const { data } = JSON.parse(json) as { data?: [unknown, unknown] };
  const [startedAt, exports] = data ?? [];
  if (!Array.isArray(exports))
    throw new MortarError('command-failed', `cannot read the exports of NFS-Ganesha: ${json.slice(0, 200)}`);
  return {
    startedAt: JSON.stringify(startedAt),
    paths: new Map(exports.map(([id, path]: [number, string]) => [id, path])),
  };
}
