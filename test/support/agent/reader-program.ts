// The reader of bricks as the packages have it. From its sources, it would start more slowly and need more memory.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type Answer,
  type InputOf,
  type ResultOf,
  readerOptions,
  type TaskName,
} from '../../../agent/privileged/brick/run-task.ts';
import { bundlePrograms } from '../../../packaging/bundle.ts';

export interface Cost {
  /** Of CPU. */
  seconds: number;
  /** At the peak. */
  mebibytes: number;
}

export interface ReaderProgram {
  readonly path: string;
  /** Throws what the task says if it fails. Adds what it has used to `cost`. */
  run<Name extends TaskName>(task: Name, input: InputOf<Name>, cost?: Cost): ResultOf<Name>;
  remove(): void;
}

/** The peak that getrusage knows includes that of the parent. */
const meter = `const fs = process.getBuiltinModule('node:fs');
process.on('exit', () => {
  const { user, system } = process.cpuUsage();
  fs.writeSync(3, (user + system) + ' ' + /VmHWM:\\s*(\\d+)/.exec(fs.readFileSync('/proc/self/status', 'latin1'))[1]);
})`;

export async function bundleReader(): Promise<ReaderProgram> {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-reader-'));
  await bundlePrograms(['reader'], directory);
  symlinkSync(join(import.meta.dirname, '../../../node_modules'), join(directory, 'node_modules'));
  const options = [...readerOptions, `--import=data:text/javascript,${encodeURIComponent(meter)}`];
  return {
    path: join(directory, 'reader.mjs'),
    run(task, input, cost = { seconds: 0, mebibytes: 0 }) {
      const args = [...options, join(directory, 'reader.mjs')];
      const { status, stdout, stderr, output } = spawnSync(process.execPath, args, {
        encoding: 'utf8',
        input: `${JSON.stringify({ task, input })}\n`,
        stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
      });
      if (status !== 0) throw new Error(stderr);
      const [microseconds = 0, kibibytes = 0] = (output[3] ?? '').split(' ').map(Number);
      cost.seconds += microseconds / 1e6;
      cost.mebibytes = Math.max(cost.mebibytes, kibibytes / 1024);
      const { result, error }: Answer = JSON.parse(stdout);
      if (error !== undefined) throw new Error(error.message);
      return result as never;
    },
    remove: () => rmSync(directory, { recursive: true }),
  };
}
