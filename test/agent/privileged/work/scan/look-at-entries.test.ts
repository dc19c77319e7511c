// The errors of a look at entries. start-walker.test.ts has the results on real files.
import { expect, test } from 'vitest';
import { lookAtEntries } from '../../../../../agent/privileged/work/scan/look-at-entries.ts';
import { type RunCommand, runCommand } from '../../../../../shared/runtime/run-command.ts';

test.each([
  [['no-such-program'], 'cannot run getfattr: not installed or not executable'],
  [['/etc/passwd'], 'cannot run getfattr: not installed or not executable'],
  [['sh', '-c', 'exit 2'], 'getfattr failed with exit code 2'],
  [['sh', '-c', 'kill -KILL $$'], 'getfattr failed with SIGKILL'],
])('with %j in place of getfattr: %s', async (program, message) => {
  const replaced: RunCommand = (command) => runCommand({ ...command, args: ['--batch', '0', ...program] });
  await expect(lookAtEntries('/bricks/b1', ['file'], replaced)).rejects.toThrow(message);
});
