// The reader of bricks, which mortar-privileged starts for each task (README.md). Usage: main.ts TASK JSON-IN-PARTS...
import { writeFileSync } from 'node:fs';
import { getPriority, setPriority } from 'node:os';
import { describeError } from '../../../shared/lib/errors.ts';
import { type TaskName, tasks } from './tasks.ts';

const [name = '', ...parts] = process.argv.slice(2);
process.umask(0o077);
// The priority of its reads follows from this.
setPriority(Math.max(getPriority(), 10));
try {
  if (!Object.hasOwn(tasks, name)) throw new Error(`usage: reader.mjs ${Object.keys(tasks).join('|')} JSON`);
  const result: unknown = await tasks[name as TaskName](JSON.parse(parts.join('')) as never);
  process.stdout.write(`${JSON.stringify(result ?? null)}\n`);
} catch (error) {
  writeFileSync(2, `${describeError(error)}\n`);
  process.exitCode = 1;
}
