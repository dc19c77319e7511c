// Copies a file that only one brick has into a directory that stands for the mount, with the real script.
import { expect, test } from 'vitest';
import { dropLinks } from '../../../../../agent/privileged/work/copies/copied-links.ts';
import { copyIn } from '../../../../../agent/privileged/work/copies/copy-in.ts';
import type { Work } from '../../../../../agent/privileged/work/copies/executor/work.ts';
import type { RunCommand } from '../../../../../shared/runtime/run-command.ts';
import {
  describeWithAttributes,
  type ScratchBrick,
  scratchBrick,
} from '../../brick/entries/scratch-brick.ts';
import { workOn } from './scratch-set.ts';

/** With `crash`, that runs instead of the extraction's script. */
function copying(on: ScratchBrick, crash?: string): Work {
  const { edges } = on;
  const runCommand: RunCommand = (command) => {
    if (command.file !== '/usr/bin/systemd-run') return edges.runCommand(command);
    const args = command.args.slice(command.args.indexOf('/bin/sh') + 1);
    return edges.runCommand({ ...command, file: '/bin/sh', args: crash ? args.with(1, crash) : args });
  };
  return workOn(on, { runCommand });
}

const copy = (on: ScratchBrick, crash?: string, path = 'f') => copyIn(path, copying(on, crash));

const setup = 'mkdir ../mount; echo whole >f';
const half = 'printf wh >"$2/f"; exit 1';

describeWithAttributes('a file that is copied in', () => {
  test('is whole after an interrupted attempt, and leaves nothing else', async () => {
    const on = scratchBrick(setup);
    await expect(copy(on, half)).rejects.toThrow('cannot be copied');
    await copy(on);
    expect(on.sh('ls; ls -A ../mount; cat ../mount/f')).toBe('f\nwhole');
  });

  test('does not get its name in part, if a heal has deleted the original meanwhile', async () => {
    const on = scratchBrick(setup);
    await expect(copy(on, half)).rejects.toThrow('cannot be copied');
    on.sh('rm f');
    await expect(copy(on)).rejects.toThrow('is incomplete');
    expect(on.sh('ls ../mount; tar -xOf ../saved/films/*.tar')).toBe('whole');
  });

  const linked = `${setup}; mkdir d; ln f d/a; ln f "d/$odd"; ln f g; touch -d @1 d`;

  test('keeps its hard links in other entries, also after an interrupted attempt', async () => {
    const on = scratchBrick(linked);
    await copy(on);
    await expect(copy(on, 'exit 1', 'd')).rejects.toThrow('cannot be copied');
    for (const path of ['d', 'g']) await copy(on, undefined, path);
    expect(on.sh('ls; cd ../mount; find * -samefile f -printf x; stat -c %Y d; cat g')).toBe('xxxx1\nwhole');
  });

  test('leaves its spare link only while the brick has another name, and says so', async () => {
    const on = scratchBrick(linked);
    const copyAlone = async (path: string) => dropLinks(new Set(await copy(on, undefined, path)), workOn(on));
    for (const path of ['f', 'd']) expect(await copyAlone(path)).toMatch(/^\/\.mortar-links-\w+ keeps/);
    expect(await copyAlone('g')).toBeNull();
    expect(on.sh('cd ../mount; ls -A; stat -c %h g')).toBe('d\nf\ng\n4');
  });

  test('is not linked to a copy that a client has changed', async () => {
    const on = scratchBrick(linked);
    await copy(on);
    on.sh('echo changed >../mount/f');
    await copy(on, undefined, 'g');
    expect(on.sh('cat ../mount/{f,g}')).toBe('changed\nwhole');
  });

  test('does not count as copied because a client has given it a gfid', async () => {
    await expect(copy(scratchBrick(`${setup}; adopt f 2`))).rejects.toThrow('only on this brick');
  });
});
