// A directory with the links and attributes of a brick, for tests that use the real programs. Only root can set trusted attributes.
import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { SaveEdges } from '../../../../../agent/privileged/brick/entries/save-copy.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { describeLab } from '../../../../lab/machinery/describe-lab.ts';

/** The text of the name `$odd`. */
export const oddName = `-a 'b"\\012\\377\\134n*`;

/** `adopt PATH NUMBER [NUMBER OF THE PARENT]` does what a brick does for a new name. The root has the number 1. */
const prelude = String.raw`odd=$(printf '\055a \047b"\n\377\\n*')
gfid() { printf 00000000-0000-0000-0000-%012d $1; }
adopt() {
  set -- "$@" 1; link=.glusterfs/00/00/$(gfid $2) named="$(gfid $3)/$(basename -- "$1")"
  setfattr -h -n trusted.gfid -v $(printf 0x%032d $2) -- "$1"
  if [ -d "$1" ] && [ ! -L "$1" ]; then ln -s "../../00/00/$named" $link; return; fi
  setfattr -h -n trusted.gfid2path.$RANDOM$RANDOM -v 0s$(printf %s "$named" | base64 -w0) -- "$1"
  [ -e $link ] || ln -- "$1" $link
}
mkdir -p brick/.glusterfs/00/00; cd brick`;

export interface ScratchBrick {
  readonly brick: string;
  readonly edges: SaveEdges;
  /** Runs in the brick. Beside it are `saved` and `outside/secret`. */
  sh(script: string): string;
}

export function describeWithAttributes(name: string, body: () => void): void {
  describeLab(name, body);
}

export function scratchBrick(setup: string): ScratchBrick {
  const cwd = mkdtempSync(join(tmpdir(), 'mortar-entries-'));
  onTestFinished(() => void execFileSync('rm', ['-rf', cwd]));
  const sh = (script: string): string =>
    execFileSync('bash', ['-ec', `${prelude}\n${script}`], { cwd, encoding: 'utf8' }).trim();
  sh(`mkdir ../outside; echo confidential >../outside/secret\n${setup}`);
  return { brick: join(cwd, 'brick'), edges: { runCommand, savedRoot: join(cwd, 'saved') }, sh };
}

/** Has a process with the name of a brick open `path`, which is a word of the shell. Returns the function that closes it. */
export function holdOpen({ sh }: Pick<ScratchBrick, 'sh'>, path: string): () => void {
  const pid = sh(`cp -n /bin/sleep ../glusterfsd; ../glusterfsd 60 <${path} >/dev/null 2>&1 &
    until grep -q glusterfsd /proc/$!/comm; do :; done; echo $!`);
  let isOpen = true;
  function close(): void {
    if (isOpen) sh(`kill ${pid}; while [ -e /proc/${pid}/fd/0 ]; do :; done`);
    isOpen = false;
  }
  onTestFinished(close);
  return close;
}
