// Copies a file that only one brick has into a directory that stands for the mount, with the real script.
import { expect, test } from 'vitest';
import { copyIn } from '../../../../agent/privileged/file-repair/copy-in.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { describeWithAttributes, type ScratchBrick, scratchBrick } from '../entries/scratch-brick.ts';

/** With `crash`, that runs instead of the extraction's script. */
function copy({ brick, edges }: ScratchBrick, crash?: string): Promise<void> {
  const runCommand: RunCommand = (command) => {
    if (command.file !== '/usr/bin/systemd-run') return edges.runCommand(command);
    const args = command.args.slice(command.args.indexOf('/bin/sh') + 1);
    return edges.runCommand({ ...command, file: '/bin/sh', args: crash ? args.with(1, crash) : args });
  };
  const work = {
    ...edges,
    runCommand,
    step: { volume: 'films', path: brick },
    graph: { top: 'mount' },
    rootOf: async () => `${brick}/../mount`,
  };
  return copyIn('f', work as unknown as Parameters<typeof copyIn>[1]);
}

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

  test('does not count as copied because a client has given it a gfid', async () => {
    await expect(copy(scratchBrick(`${setup}; adopt f 2`))).rejects.toThrow('only on this brick');
  });
});
