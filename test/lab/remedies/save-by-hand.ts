// Saves entries of bricks without a repair, with the command and the notes of the first release that saved copies.
import { basename, dirname } from 'node:path';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { shellPath } from '../machinery/clients/saved-copies.ts';

/** Runs bash on a server. */
type RunScript = (server: number, script: string) => Promise<string>;

export const blockBytes = 4 * 1024 ** 2;

/** Returns the name of the part, or null if the brick lacks `source`. */
export async function save(
  on: RunScript,
  server: number,
  volume: string,
  source: string,
  more: object = {},
  hasArchive = true,
): Promise<string | null> {
  const name = `part.${sha256Hex(source + JSON.stringify(more)).slice(0, 16)}`;
  const stem = `/var/backups/mortar/${volume}/${name}`;
  const tar = `tar --create --file=${stem}.tar --sparse --numeric-owner --xattrs '--xattrs-include=*'`;
  const [head = '', ...lines] = (
    await on(
      server,
      `[ -e ${shellPath(source)} ] && [ ! -k ${shellPath(source)} ] || exit 0
          mkdir -p -m 700 ${dirname(stem)}
          ${hasArchive ? `LC_ALL=C ${tar} --directory=${dirname(source)} --no-unquote -- ${shellPath(basename(source))}` : ''}
          stat -c '%u:%g %a' ${shellPath(source)}; getfattr --absolute-names -d -m - -e hex ${shellPath(source)}`,
    )
  ).split('\n');
  if (head === '') return null;
  const [owner, mode] = head.split(' ');
  const attributes = Object.fromEntries(
    lines.map((line) => line.split('=0x')).filter(({ length }) => length === 2),
  );
  const note = { path: source, owner, mode, modified: new Date(), attributes, ...more };
  await on(server, `cat >${stem}.json <<'END'\n${JSON.stringify(note)}\nEND\n`);
  return name;
}

/** With the notes that a repair writes for all blocks of a file. */
export async function saveSharded(on: RunScript, path: string, sizeBytes: number): Promise<void> {
  const gfid = (await on(1, `getfattr --only-values -n glusterfs.gfid.string /mnt/images/${path}`)).trim();
  for (const server of [1, 2]) {
    const brick = '/bricks/b1/images';
    const of = {
      volumePath: path,
      type: 'file',
      sizeBytes,
      group: { id: 'a'.repeat(16), subvolume: server - 1, subvolumes: 2 },
    };
    await save(on, server, 'images', `${brick}/${path}`, { ...of, holds: 'first-shard' });
    const archives = [];
    for (const shard of (await on(server, `ls ${brick}/.shard`))
      .split('\n')
      .filter((each) => each.startsWith(gfid))) {
      const name = await save(on, server, 'images', `${brick}/.shard/${shard}`, { ...of, holds: 'shard' });
      archives.push({ index: Number(shard.split('.')[1]), archive: `${name}.tar` });
    }
    await save(
      on,
      server,
      'images',
      `${brick}/.shard`,
      { ...of, holds: 'shard-list', shards: { gfid, blockBytes, archives } },
      false,
    );
  }
}
