// A distributed volume of scratch bricks, for the scripts that mount one subvolume. They run unchanged: `unshare` stands in for their unit,
// and a bind mount of the brick for the client.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type RunCommand, runCommand } from '../../../../../shared/runtime/run-command.ts';
import { type ScratchBrick, scratchBrick } from '../../brick/entries/scratch-brick.ts';

export const volumeName = 'films';

/** `mark MODE FILE` does what a move does to a copy. */
const prelude = `mark() { chmod $1 "$2"; setfattr -n trusted.glusterfs.dht.linkto -v other "$2"; }
  setfattr -n trusted.gfid -v $(printf 0x%032d 1) .; ln -sfn ../../.. .glusterfs/00/00/$(gfid 1)`;

const programs = {
  // A brick is down while the file `down` is beside it. The file `on-mount` there runs before each mount.
  glusterfs: `volfile=$2; for mount; do :; done
    brick=$(sed -n 's/^ *option remote-subvolume //p' "$volfile")
    [ ! -e "$brick/../down" ] || exit 1
    [ ! -e "$brick/../on-mount" ] || (cd "$brick"; sh ../on-mount)
    case "$*" in *--aux-gfid-mount*)
      ln -sfn .glusterfs/00/00 "$brick/.gfid"; client=$brick/.meta/graphs/active/a-client-0
      mkdir -p "$client"; echo protocol/client >"$client/type"; echo 'connected = 1' >"$client/private"
    esac
    mount --bind "$brick" "$mount"`,
  // A client shows the gfid under other names.
  getfattr: `for file; do :; done; PATH=\${PATH#*:}
    case "$*" in
      *' glusterfs.gfid.string '*) getfattr -h -e hex -n trusted.gfid -- "$file" |
        sed -nE 's/^trusted.gfid=0x(.{8})(.{4})(.{4})(.{4})/\\1-\\2-\\3-\\4-/p' | grep . ;;
      *' glusterfs.gfid '*) exec getfattr -h --only-values -n trusted.gfid -- "$file" ;;
      *) exec getfattr "$@" ;;
    esac`,
};

export interface ScratchVolume {
  /** Each is a subvolume. */
  readonly bricks: readonly [ScratchBrick, ...ScratchBrick[]];
  readonly storeDirectory: string;
  readonly runCommand: RunCommand;
}

/** Each setup is the script of one brick. The first brick is leaving the volume. */
export function scratchVolume(first: string, ...others: string[]): ScratchVolume {
  const brickWith = (setup: string): ScratchBrick => scratchBrick(`${prelude}\n${setup}`);
  const bricks = [brickWith(first), ...others.map(brickWith)] as const;
  const top = dirname(bricks[0].brick);
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(top, path)), { recursive: true });
    writeFileSync(join(top, path), text, { mode: 0o755 });
  };
  write(`store/vols/${volumeName}/trusted-${volumeName}.tcp-fuse.vol`, volfileOf(bricks));
  for (const [name, text] of Object.entries(programs)) write(`bin/${name}`, `#!/bin/sh\n${text}\n`);
  // The scripts create directories in /run.
  const unit = ['--mount', 'sh', '-ec', 'mount -t tmpfs tmpfs /run; PATH=$0:$PATH; exec "$@"', `${top}/bin`];
  return {
    bricks,
    storeDirectory: `${top}/store`,
    runCommand(command) {
      if (!command.file.endsWith('/systemd-run')) return runCommand(command);
      const words = command.args.slice(command.args.findIndex((word) => !word.startsWith('--')));
      return runCommand({ ...command, file: 'unshare', args: [...unit, ...words] });
    },
  };
}

/** Another translator is above each brick, as with performance.parallel-readdir. */
function volfileOf(bricks: readonly ScratchBrick[]): string {
  const names = bricks.map((_, at) => `${volumeName}-client-${at}`);
  const part = (name: string, ...lines: string[]): string =>
    `volume ${name}\n${lines.map((line) => `    ${line}\n`).join('')}end-volume\n\n`;
  return [
    ...bricks.map(({ brick }, at) =>
      part(`${names[at]}`, 'type protocol/client', `option remote-subvolume ${brick}`),
    ),
    ...names.map((name) => part(`${name}-ahead`, 'type performance/readdir-ahead', `subvolumes ${name}`)),
    part(
      `${volumeName}-dht`,
      'type cluster/distribute',
      `option decommissioned-bricks ${names[0]}`,
      `subvolumes ${names.map((name) => `${name}-ahead`).join(' ')}`,
    ),
  ].join('');
}
