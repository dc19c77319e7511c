// Makes the same changes in several directories, and never syncs. One of them is local, and shows what the volumes must have. It runs on a
// server of a lab, so it imports nothing of this repository. Usage: crash-writer.ts prepare|change|write ROUND DIRECTORY...
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import * as fs from 'node:fs';
import { setTimeout } from 'node:timers/promises';

const [phase = '', round = '', ...roots] = process.argv.slice(2);
const blockBytes = 4096;
/** In the second shard. */
const farBytes = 4 * 1024 ** 2;
const oddName = 'odd \xff\xfe\n$name';

type Place = (name: string) => Buffer;

function everywhere(change: (at: Place) => void): void {
  for (const root of roots) change((name) => Buffer.from(`${root}/round-${round}/${name}`, 'latin1'));
}

function write(name: string, flags: string, position = 0, sizeBytes = blockBytes): void {
  const bytes = randomBytes(sizeBytes);
  everywhere((at) => {
    const file = fs.openSync(at(name), flags);
    fs.writeSync(file, bytes, 0, sizeBytes, position);
    fs.closeSync(file);
  });
}

function run(program: string, words: readonly string[], name: string): void {
  everywhere((at) => execFileSync(program, [...words, `${at(name)}`]));
}

function prepare(): void {
  for (const name of ['', 'still', 'still/old', 'still/moved', 'still/gone', 'still/quiet'])
    everywhere((at) => fs.mkdirSync(at(name)));
  const files = [
    'kept',
    'overwritten',
    'appended',
    'cut',
    'deleted',
    'renamed',
    'replaced',
    'linked',
    'mode',
    'tagged',
  ];
  for (const name of [...files, oddName, 'moved/file', 'gone/file', 'quiet/file', 'image'])
    write(`still/${name}`, 'w');
  write('still/image', 'r+', farBytes);
  write('open', 'w', 0, 16 * blockBytes);
  everywhere((at) => fs.symlinkSync('kept', at('still/pointer')));
  run('mkfifo', [], 'still/pipe');
}

function change(): void {
  const last = (root: string): string => `${root}/round-${Number(round) - 1}`;
  for (const root of roots) fs.rmSync(last(root), { recursive: true, force: true });
  for (const name of ['overwritten', oddName, 'quiet/file']) write(`still/${name}`, 'r+');
  write('still/image', 'r+', farBytes);
  write('still/appended', 'a');
  everywhere((at) => fs.mkdirSync(at('still/new/deep'), { recursive: true }));
  for (const name of ['created', 'draft', `new ${oddName}`, 'new/deep/file']) write(`still/${name}`, 'w');
  write('still/empty', 'w', 0, 0);
  everywhere((at) => {
    fs.truncateSync(at('still/cut'), 100);
    fs.unlinkSync(at('still/deleted'));
    fs.renameSync(at('still/renamed'), at('still/old/renamed'));
    fs.renameSync(at('still/draft'), at('still/replaced'));
    fs.renameSync(at('still/moved'), at('still/old/moved'));
    fs.rmSync(at('still/gone'), { recursive: true });
    fs.linkSync(at('still/linked'), at('still/old/second name'));
    fs.symlinkSync('/etc/passwd', at('still/outside'));
    fs.chmodSync(at('still/mode'), 0o600);
    fs.chmodSync(at('still/pipe'), 0o600);
    fs.chownSync(at('still/quiet'), 1000, 1000);
    fs.lchownSync(at('still/pointer'), 1000, 1000);
  });
  run('setfattr', ['-n', 'user.round', '-v', round], 'still/tagged');
  run('mkfifo', [], 'still/new/pipe');
}

/** Keeps one file open, and overwrites a part of it until /run/stop-writer exists. */
async function keepWriting(): Promise<void> {
  const files: number[] = [];
  everywhere((at) => files.push(fs.openSync(at('open'), 'r+')));
  for (let turn = 0; !fs.existsSync('/run/stop-writer'); turn += 1) {
    const bytes = randomBytes(blockBytes);
    // The other half is only written before the cut.
    const position = (turn < 8 ? 8 + turn : turn % 8) * blockBytes;
    for (const file of files) fs.writeSync(file, bytes, 0, blockBytes, position);
    if (turn === 8) fs.writeFileSync('/run/writer-began', '');
    if (turn > 8) await setTimeout(1_000);
  }
  for (const file of files) fs.closeSync(file);
}

const phases: Record<string, () => unknown> = { prepare, change, write: keepWriting };
await phases[phase]?.();
