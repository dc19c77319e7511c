// Parses files of glusterd's store: `glusterd.info`, and a volume's `cksum`, `info` and `node_state.info`. Servers with a different (volume
// id, version, cksum) have diverged. `info` also contains the volume's password, which is never returned.
import { mostSessions } from '../../../shared/model/replication.ts';
import { isTaskActive } from '../../../shared/model/volume.ts';
import type { StateRebalance } from './parse-get-state.ts';
import { badOutput, nullUuid, parseCount, parseUuid, requireSize } from './strict-text.ts';
import { rebalanceTexts } from './volume-words.ts';

/** Parses the 32-bit checksum in `vols/V/cksum` ("info=865628872"). Throws `bad-output`. */
export function parseCksum(text: string): number {
  const cksum = needLine(text, 'info', 'cksum', parseCount);
  if (cksum > 0xffff_ffff) throw badOutput(`cksum is ${cksum}, more than 32 bits`);
  return cksum;
}

/**
 * Parses the configuration generation and volume ID in `vols/V/info`, and whether Gluster stores file times itself (`features.ctime`, on by
 * default). Throws `bad-output`.
 */
export function parseVolumeStore(text: string): { version: number; volumeId: string; hasTimes: boolean } {
  return {
    hasTimes: !/^features\.ctime=(off|disable|false|no|0)$/im.test(text),
    version: needLine(text, 'version', 'info', parseCount),
    volumeId: needLine(text, 'volume-id', 'info', parseUuid),
  };
}

/**
 * Returns the value of `key` in a file of glusterd's store. Errors never quote a line, because the store contains secrets. Only complete
 * lines count, so a truncated number is rejected.
 */
function needLine<T>(text: string, key: string, file: string, parse: (text: string, where: string) => T): T {
  requireSize(text, `glusterd's ${file} file`);
  const values = text
    .split('\n')
    .slice(0, -1)
    .filter((line) => line.startsWith(`${key}=`));
  if (values.length !== 1)
    throw badOutput(`glusterd's ${file} file has ${values.length} lines for ${key}, expected one`);
  return parse((values[0] as string).slice(key.length + 1), `${key} in glusterd's ${file} file`);
}

/** Throws `bad-output`. */
export function parseGlusterdInfo(text: string): { uuid: string; opVersion: number } {
  return {
    uuid: needLine(text, 'UUID', 'glusterd.info', parseUuid),
    opVersion: needLine(text, 'operating-version', 'glusterd.info', parseCount),
  };
}

/** Parses this server's part of the volume's task, without the progress of a running one. Throws `bad-output`; a new status is `unknown`. */
export function parseNodeState(text: string): StateRebalance {
  const need = <T>(key: string, parse: (value: string, where: string) => T) =>
    needLine(text, key, 'node_state.info', parse);
  const id = need('rebalance-id', parseUuid);
  const [words, status] = rebalanceTexts[need('status', parseCount)] ?? [];
  const isRunning = status !== undefined && isTaskActive(status);
  return {
    id: id === nullUuid ? null : id,
    status: status ?? 'unknown',
    failures: need('failures', parseCount),
    skipped: need('skipped', parseCount),
    files: isRunning ? null : need('rebalanced-files', parseCount),
    bytes: isRunning ? null : need('size', parseCount),
    isReset: words?.startsWith('reset') === true,
  };
}

/** The other volume of a session, as an operator typed it. */
export interface Session {
  /** The UUID of the peer on which it was created. */
  readonly creator: string;
  readonly user: string;
  readonly host: string;
  readonly volume: string;
}

const sessionLine =
  /^(?:secondary|slave)\d+=([0-9a-f-]{36}):ssh:\/\/(?:([\w.-]+)@)?([\w.:%-]+?)::([\w-]+)(?::[0-9a-f-]{36})?$/gm;

/**
 * Finds the geo-replication sessions in a volume's `info`, because no lock-free command lists them. A line is
 * `secondary1=UUID:ssh://USER@HOST::VOLUME:UUID`, without the user if it is root.
 */
export function parseSessions(info: string): Session[] {
  return [...info.matchAll(sessionLine)]
    .map(([, creator = '', user = 'root', host = '', volume = '']) => ({ creator, user, host, volume }))
    .slice(0, mostSessions);
}
