// The reader of bricks, which mortar-privileged starts (brick/README.md). It runs the task in each line of its input, and answers it.
import { readdirSync } from 'node:fs';
import { getPriority, setPriority } from 'node:os';
import { createInterface } from 'node:readline';
import { AssertionError } from '../../../shared/lib/assert.ts';
import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import type { Answer, TaskName } from '../brick/run-task.ts';
import { tasks } from './tasks.ts';

const countOpen = (): number => readdirSync('/proc/self/fd').length;

async function answer(line: string): Promise<Answer> {
  try {
    const { task, input }: { task: TaskName; input: never } = JSON.parse(line);
    if (!Object.hasOwn(tasks, task)) throw new Error(`the reader has no task "${task}"`);
    process.title = `reader.mjs ${task}`;
    const open = countOpen();
    const result: unknown = (await tasks[task](input)) ?? null;
    return { result, isReusable: countOpen() <= open };
  } catch (error) {
    return { error: failureOf(error), isReusable: false };
  }
}

function failureOf(error: unknown): NonNullable<Answer['error']> {
  const message = describeError(error).slice(0, 500);
  if (error instanceof AssertionError)
    return { code: 'internal', message: `a bug in the reader: ${message}` };
  return { code: error instanceof MortarError ? error.code : 'command-failed', message };
}

process.umask(0o077);
// The priority of its reads follows from this.
setPriority(Math.max(getPriority(), 10));
// The descriptors of both streams are opened now, so that no task seems to have left them.
const { stdin, stdout } = process;
for await (const line of createInterface({ input: stdin }))
  stdout.write(`${JSON.stringify(await answer(line))}\n`);
