// Undoes a repair as an operator would, with `mortar saved`, and compares the result through a client.
import { randomUUID } from 'node:crypto';
import { expect } from 'vitest';
import type { SavedCopyView } from '../../../../coordinator/api/views/saved-view.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { inOctal, pathBytes } from '../../../../shared/lib/path-text.ts';
import { nameBeside } from '../../../../shared/model/plan/saved-names.ts';
import { runMortar } from '../../../coordinator/cli/run-mortar.ts';
import type { MortarLab } from '../../mortar.ts';
import type { Server } from '../servers/server.ts';
import { expectIntact } from './expect-intact.ts';

export interface WantedCopy {
  readonly volume: string;
  /** Below the root of the volume, as `pathText` writes it. */
  readonly path: string;
  /** A server that has a part of it. */
  readonly server?: string;
}

/** The lines do not depend on the name of `$top`. Link files of a brick are left out. */
const describe = String.raw`
export LC_ALL=C
declare -A first
[ -e "$top" ] || [ -L "$top" ] || { echo "$top is missing" >&2; exit 1; }
while IFS= read -r -d '' name; do
  path=$top; [ -z "$name" ] || path=$top/$name
  printf '%q %s' "/$name" "$(stat -c '%F %u:%g %a' "$path")"
  if [ -L "$path" ]; then printf ' to %q' "$(readlink "$path")"
  elif [ -f "$path" ]; then
    inode=$(stat -c %i "$path")
    [ -n "${'$'}{first[$inode]-}" ] || first[$inode]=/$name
    printf ' %s %s as %q' "$(stat -c %s "$path")" "$(sha256sum <"$path" | cut -c -64)" "${'$'}{first[$inode]}"
  fi
  getfattr --absolute-names -h -d -e hex -m '^(user\.|system\.posix_acl_)' "$path" | sed -n '2,$s/^./ &/p' | sort | tr -d '\n'
  echo
done < <(find "$top" ! \( -type f -perm 1000 -empty \) -printf '%P\0' | sort -z)`;

/**
 * Type, owner, mode, bytes, ACLs, user attributes and links of `path` and all below it, in a line for each name. `path` is on a brick, or on
 * a mount with the option `acl`.
 */
export async function describeTree(server: Server, path: string): Promise<string> {
  const script = `/opt/describe-tree-${randomUUID()}`;
  await server.writeFile(script, `top=${shellPath(path)}\n${describe}\n`);
  return server.sh(`bash ${script}`, { timeoutMs: 120_000 });
}

/** The same through a new mount on the first server. `afterwards` then runs there, with the entry as `$top`. */
export async function describeFreshly(
  mortar: MortarLab,
  volume: string,
  path: string,
  afterwards = '',
): Promise<string> {
  const server = mortar.lab.server(1);
  const mount = `/mnt/fresh-${volume}`;
  await server.sh(`mkdir -p ${mount}; mount -t glusterfs -o acl ${server.host}:/${volume} ${mount}`);
  try {
    const description = await describeTree(server, `${mount}/${path}`);
    await server.writeFile('/opt/afterwards', `top=${shellPath(`${mount}/${path}`)}\n${afterwards}\n`);
    await server.sh('bash -e /opt/afterwards');
    return description;
  } finally {
    await server.sh(`umount ${mount}`);
  }
}

/** Waits until `mortar saved` lists a copy that can be restored, and returns the newest. */
export function findSaved(mortar: MortarLab, { volume, path, server }: WantedCopy): Promise<SavedCopyView> {
  return mortar.until(`a saved copy of ${path} in ${volume}`, async () => {
    const { items }: { items: SavedCopyView[] } = JSON.parse(
      await succeed(mortar, ['saved', volume, '--json']),
    );
    const found = items.findLast(
      (copy) =>
        copy.path === path &&
        copy.problem === null &&
        copy.parts.some((part) => part.server === (server ?? part.server)),
    );
    if (found === undefined) throw new MortarError('not-found', JSON.stringify(items));
    return found;
  });
}

/** Restores the newest copy beside its former place, and returns its path in the volume. */
export async function restoreSaved(mortar: MortarLab, wanted: WantedCopy): Promise<string> {
  const words = await mortar.until(`${wanted.path} to be restorable`, async () => {
    const { id } = await findSaved(mortar, wanted);
    await succeed(mortar, ['saved', 'restore', id, '--beside', '--dry-run']);
    return ['saved', 'restore', id, '--beside'];
  });
  await succeed(mortar, words);
  return nameBeside(wanted.path, `.restored-${words[2]}`);
}

/** Restores the newest copy, expects that `describeTree` gives `expected` for it, and deletes it again. */
export async function expectRestored(mortar: MortarLab, wanted: WantedCopy, expected: string): Promise<void> {
  const path = await restoreSaved(mortar, wanted);
  const found = await describeFreshly(mortar, wanted.volume, path, 'rm -r "$top"');
  await expectIntact(() => expect(found).toBe(expected));
}

/** For bash. */
export function shellPath(path: string): string {
  return `$'${inOctal(pathBytes(path))}'`;
}

async function succeed({ url }: MortarLab, words: string[]): Promise<string> {
  const { code, stdout, stderr } = await runMortar(words, { url });
  if (code !== 0) throw new MortarError('command-failed', `mortar ${words.join(' ')}: ${stdout}${stderr}`);
  return stdout;
}
