// The versions of etcd that a group can use, and their flags.

import { access, constants, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { unlessMissing, writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { runCommand } from '../../shared/runtime/run-command.ts';
import type { CoordinatorConfig } from '../config.ts';

export interface EtcdVersion {
  readonly major: number;
  readonly minor: number;
  readonly patch: number;
}

/**
 * The first usable release of each series 3.N. 3.3 has no learners. Early releases of 3.4, and 3.5 before 3.5.6, can damage their data in a
 * defragmentation. 3.4.23 and 3.5.16 were tried; of 3.6, only the flags were read.
 */
const firstPatches: Readonly<Record<number, number>> = { 4: 23, 5: 6, 6: 0 };
const usableRange = '3.4.23 to 3.6, except 3.5.0 to 3.5.5';

export function isUsable({ major, minor, patch }: EtcdVersion): boolean {
  return major === 3 && patch >= (firstPatches[minor] ?? Number.POSITIVE_INFINITY);
}

/**
 * etcd 3.6 reads its members from a store that versions before 3.5.26 leave outdated: promoted standbys are learners again, and the group
 * fails (github.com/etcd-io/etcd/issues/19557 and 20793). A script checks this, because systemd starts a new etcd without the coordinator.
 */
const upgradeCheck = `# Written by mortar-coordinator; changes are lost. Runs etcd, and records its version beside this file.
version=$("$1" --version | sed -n 's/^etcd Version: //p')
record=\${0%/*}/etcd.version
last=$(cat "$record" 2>/dev/null)
case $version in '') ;; 3.[0-5].*)
  case $last in '' | 3.[0-5].*) ;; *)
    echo "etcd $version is not started, because this group has last run $last. Install that again, and restart mortar-coordinator." >&2
    exit 1
  esac ;;
*)
  case $last in 3.4.* | 3.5.? | 3.5.1? | 3.5.2[0-5])
    echo "etcd $version is not started, because it would break a group that has last run $last." \\
      "Install $last again, and restart mortar-coordinator. Then run 3.5.26 or a later 3.5 on every host first," \\
      "or remove the standbys and add them again after the upgrade." >&2
    exit 1
  esac
  if [ -z "$last" ] && [ -e "\${0%/*}/etcd/member" ]; then
    echo "etcd $version is not started, because it is unknown which version this group has last run." \\
      "Write that version into $record, and restart mortar-coordinator." >&2
    exit 1
  fi
esac
[ "\${version:-$last}" = "$last" ] || { echo "$version" >"$record.new" && sync "$record.new" && mv "$record.new" "$record"; }
exec "$@"
`;

/** Writes that check into `directory`, and returns the words to put before the command of etcd. */
export async function writeUpgradeCheck(directory: string): Promise<string[]> {
  const path = join(directory, 'check-etcd.sh');
  if ((await unlessMissing(readFile(path, 'utf8'))) !== upgradeCheck)
    await writeFileDurably(systemFilesystem, path, upgradeCheck, { mode: 0o600 });
  return ['sh', path];
}

/** The flags that depend on the version. The next series still accepts them, so etcd can be upgraded beside a running coordinator. */
export function flagsOf(version: EtcdVersion | null): Record<string, boolean> {
  const isStable = version !== null && (version.major > 3 || version.minor >= 6);
  // A host with several addresses may connect from another one than its certificate names.
  return { [`${isStable ? '' : 'experimental-'}peer-skip-client-san-verification`]: true };
}

/** Throws MortarError if `binary` does not run or names no version. */
export async function readEtcdVersion(binary: string): Promise<EtcdVersion> {
  const { stdout, stderr } = await runCommand({
    ...{ file: binary, args: ['--version'], timeoutMs: 30_000, maxOutputBytes: 64 * 1024 },
    // As in mortar-etcd.service.
    env: { ETCD_UNSUPPORTED_ARCH: 'arm64' },
  });
  const found = /^etcd Version: (\d+\.\d+\.\d+)/m.exec(stdout)?.[1];
  if (found !== undefined) return parseEtcdVersion(found);
  throw new MortarError('bad-output', `it printed ${JSON.stringify((stdout + stderr).trim().slice(0, 200))}`);
}

export function parseEtcdVersion(text: string): EtcdVersion {
  const [major = 0, minor = 0, patch = 0] = text.split('.').map((part) => Number.parseInt(part, 10));
  return { major, minor, patch };
}

/** Throws MortarError('conflict') unless this host, whose coordinator is called `name`, has a usable etcd. */
export async function requireEtcd(
  { group: { etcd_binary } }: CoordinatorConfig,
  name: string,
): Promise<EtcdVersion> {
  const refusal = (what: string, advice: string): MortarError =>
    new MortarError(
      'conflict',
      `several coordinators need etcd ${usableRange}, but ${name} has ${what}: ${advice}, or set group.etcd_binary`,
    );
  await access(etcd_binary, constants.X_OK).catch(() => {
    throw refusal(`no ${etcd_binary}`, 'install the package etcd-server there');
  });
  const advice = 'install one of these versions there';
  const version = await readEtcdVersion(etcd_binary).catch((error: unknown) => {
    throw refusal(`a ${etcd_binary} that names no version (${describeError(error)})`, advice);
  });
  if (isUsable(version)) return version;
  throw refusal(`${version.major}.${version.minor}.${version.patch}`, advice);
}
