// What clients of the leader would miss on a new coordinator. These parts of [http] belong to a host, so they are not copied.
import { readFile } from 'node:fs/promises';
import { type Static, Type } from 'typebox';
import { Nullable } from '../../../shared/model/schema.ts';
import type { CoordinatorConfig } from '../../config.ts';
import { isLoopbackHost } from '../../settings/host-setting.ts';
import { fingerprintOf } from '../../trust/certificate.ts';

export const ApiSettings = Type.Object({
  /** Whether other hosts can reach the API. */
  isOpen: Type.Boolean(),
  /** That of [http.tls]. Null if the API shows the cluster's certificate, which it also does instead of an unusable one. */
  fingerprint: Nullable(Type.String()),
  isAnonymous: Type.Boolean(),
  names: Type.Array(Type.String()),
});
export type ApiSettings = Static<typeof ApiSettings>;

export async function apiSettings({ http }: CoordinatorConfig): Promise<ApiSettings> {
  const { host, tls, anonymous, names } = http;
  const fingerprint =
    tls === undefined
      ? null
      : await readFile(tls.certificate, 'utf8')
          .then(fingerprintOf)
          .catch(() => null);
  return { isOpen: !isLoopbackHost(host), fingerprint, isAnonymous: anonymous !== undefined, names };
}

/** `address` is that of the new coordinator in the group. */
export function findApiProblems(leader: ApiSettings, own: ApiSettings, address: string): string[] {
  const names = leader.names.filter((name) => !own.names.includes(name)).join(', ');
  const certificate =
    leader.fingerprint === null
      ? 'remove [http.tls] here, or set it on all hosts'
      : 'set [http.tls] here with the certificate of the leader, and host under [http]';
  const problems: [boolean, string][] = [
    [
      leader.isOpen && !own.isOpen && !isLoopbackHost(address),
      'other hosts cannot reach the API of this coordinator: set host under [http] in its coordinator.toml',
    ],
    [
      leader.isOpen && leader.fingerprint !== own.fingerprint,
      `the API has another certificate here, so the lines of a token will not work after a takeover: ${certificate}`,
    ],
    [
      leader.isAnonymous && !own.isAnonymous,
      'http.anonymous was not copied, so this coordinator refuses readers without a token: set anonymous and host under [http] here',
    ],
    [
      names !== '',
      `http.names was not copied: if clients will reach this host as ${names}, add that to names under [http] here`,
    ],
  ];
  return problems.filter(([applies]) => applies).map(([, sentence]) => sentence);
}
