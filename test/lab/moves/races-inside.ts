// Runs on the first server: moves files of 4 MiB, and strikes each once through a client at a random moment of its move. Then it judges
// them through another mount, and prints a `Race` for each as JSON. Its arguments are the volume, its source brick and the number of
// files; its input is the request for the reader.
import { spawn } from 'node:child_process';
import { randomBytes, randomInt } from 'node:crypto';
import * as fs from 'node:fs';
import { appendFile, chmod, link, open, readFile, rename, stat, unlink, writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

export interface Race {
  readonly strike: string;
  readonly path: string;
  readonly hasMoved: boolean;
  readonly isNamed: boolean;
  /** Null if it is intact. */
  readonly damage: string | null;
}

interface Victim {
  readonly path: string;
  readonly strike: keyof typeof strikes;
  content: Buffer;
  mode: number;
  names: string[];
  /** Set if the call has failed, and so may have had any effect. */
  error?: string;
}

const [volume = '', brick = '', count = '0'] = process.argv.slice(2);
const request = JSON.parse(fs.readFileSync(0, 'utf8'));
const [client, judge] = [`/mnt/${volume}`, `/mnt/${volume}-judge`];
const notes = '/var/lib/mortar/privileged/doubtful-files';
const filesAtOnce = 25;

const strikes = {
  async append(victim: Victim) {
    await appendFile(`${client}/${victim.path}`, 'appended', { flush: true });
    victim.content = Buffer.concat([victim.content, Buffer.from('appended')]);
  },
  async 'chmod and write'(victim: Victim) {
    await chmod(`${client}/${victim.path}`, 0o600);
    victim.mode = 0o600;
    await using file = await open(`${client}/${victim.path}`, 'r+');
    await file.write('overwritten', 0);
    await file.sync();
    victim.content.write('overwritten');
  },
  async rename(victim: Victim) {
    await rename(`${client}/${victim.path}`, `${client}/${victim.path}.new`);
    victim.names = [`${victim.path}.new`];
  },
  async link(victim: Victim) {
    await link(`${client}/${victim.path}`, `${client}/${victim.path}.new`);
    victim.names.push(`${victim.path}.new`);
  },
  async delete(victim: Victim) {
    await unlink(`${client}/${victim.path}`);
    victim.names = [];
  },
};
const kinds = Object.keys(strikes) as Victim['strike'][];

/** A file that is created under a name of the first subvolume stays there when it gets one of the second. */
async function makeVictims(directory: string, length: number): Promise<Victim[]> {
  fs.mkdirSync(`${client}/${directory}`);
  const names = Array.from({ length: 4 * length + 40 }, (_, at) => `${directory}/${at}`);
  for (const name of names) await writeFile(`${client}/${name}`, '');
  const { first = [], second = [] } = Object.groupBy(names, (name) =>
    fs.existsSync(`${brick}/${name}`) ? 'first' : 'second',
  );
  const victims: Victim[] = [];
  for (const [at, path] of second.slice(0, length).entries()) {
    const content = randomBytes(4 * 1024 ** 2);
    await writeFile(`${client}/${first[at]}`, content, { flush: true });
    await chmod(`${client}/${first[at]}`, 0o644);
    await rename(`${client}/${first[at]}`, `${client}/${path}`);
    victims.push({ path, content, mode: 0o644, names: [path], strike: kinds[at % kinds.length] ?? 'append' });
  }
  // A dispersed volume keeps a file marked for a second.
  await sleep(2_500);
  return victims;
}

async function move(files: string[]): Promise<void> {
  for (let rest = files; rest.length > 0;) {
    const reader = spawn(process.execPath, ['/usr/lib/mortar/reader.mjs'], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    reader.stdin.end(
      `${JSON.stringify({ ...request, input: { ...request.input, files: rest.map((path) => [path]) } })}\n`,
    );
    const [line = ''] = await Array.fromAsync(createInterface({ input: reader.stdout }));
    const { result } = JSON.parse(line);
    if (!(result?.handled > 0)) throw new Error(line);
    rest = rest.slice(result.handled);
  }
}

/** From the start of the call to its end, in the last moves that nothing has disturbed. */
const durationsMs: number[] = [];

/** The watcher of the mover begins right before its call, and a test's wrapper of setfattr says when that is. */
async function race(victims: readonly Victim[], isCalm: boolean): Promise<void> {
  const pending: Promise<unknown>[] = [];
  const calls = createInterface({
    input: spawn('tail', ['-n0', '-f', `--pid=${process.pid}`, '/run/migrations']).stdout,
  });
  let beganAt = 0;
  calls.on('line', (line) => {
    if (line === 'end') return void (isCalm && durationsMs.push(performance.now() - beganAt));
    beganAt = performance.now();
    const victim = victims.find(({ path }) => line.endsWith(`/${path}`));
    if (isCalm || victim === undefined) return;
    const usualMs = durationsMs.toSorted((a, b) => a - b)[durationsMs.length >> 1] ?? 0;
    const struck = sleep(randomInt(Math.ceil(1.1 * usualMs) + 1)).then(() => strikes[victim.strike](victim));
    pending.push(struck.catch((error) => (victim.error = error.code)));
  });
  await sleep(200);
  await move(victims.map(({ path }) => path));
  calls.removeAllListeners('line');
  await Promise.all(pending);
}

async function damageOf(
  { path, names, content, mode, error, strike }: Victim,
  listed: string[],
): Promise<string | null> {
  const shown = listed.filter((name) => name === path || name === `${path}.new`).sort();
  // A link that reports an error may exist.
  const expected =
    strike === 'link' && error !== undefined && shown.length === 2 ? [path, `${path}.new`] : names;
  if (shown.join() !== expected.join()) return `listed as ${shown.join()} (${error})`;
  for (const name of shown) {
    const found = await readFile(`${judge}/${name}`).catch(() => Buffer.alloc(0));
    if (!found.equals(content)) return `${name} has other content, ${found.length} B (${error})`;
    const status = await stat(`${judge}/${name}`);
    if ((status.mode & 0o7777) !== mode) return `${name} has the mode ${status.mode.toString(8)} (${error})`;
  }
  return null;
}

const races: Race[] = [];
for (let round = 0; races.length < Number(count); round += 1) {
  const directory = `race-${round}`;
  const isCalm = round === 0;
  const victims = await makeVictims(
    directory,
    isCalm ? 5 : Math.min(filesAtOnce, Number(count) - races.length),
  );
  await race(victims, isCalm);
  await sleep(2_000);
  const listed = fs.readdirSync(`${judge}/${directory}`).map((name) => `${directory}/${name}`);
  const named = (fs.existsSync(notes) ? fs.readdirSync(notes) : []).map((name) =>
    JSON.parse(fs.readFileSync(`${notes}/${name}`, 'utf8')),
  );
  for (const victim of victims) {
    const { path, strike, names } = victim;
    const damage = await damageOf(victim, listed);
    const isNamed = named.some((note) => note.path === path && note.volumeId === request.input.volumeId);
    const hasMoved =
      names.length > 0 &&
      !names.some((name) => fs.statSync(`${brick}/${name}`, { throwIfNoEntry: false })?.size);
    if (!isCalm) races.push({ strike, path, hasMoved, isNamed, damage });
    else if (damage !== null || isNamed || !hasMoved)
      throw new Error(`${path} has not moved cleanly: ${damage}`);
  }
  fs.rmSync(`${client}/${directory}`, { recursive: true, force: true });
}
process.stdout.write(JSON.stringify(races), () => process.exit());
