// npm run test:new-machine [-- CASE …]: runs `npm test` as a newcomer does, in a clone of the last commit on a new, minimal Debian 12.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { withFileLock } from '../lab/machinery/host/file-lock.ts';
import { labRoot } from '../lab/machinery/host/lab-record.ts';
import { missingForLab } from '../lab/machinery/host/requirements.ts';
import { mustRun } from '../lab/machinery/host/run-command.ts';
import { installPrograms } from '../support/programs/install-programs.ts';
import { listenForStop } from '../support/runner/run-checks.ts';
import { buildRoot, runInRoot } from './debian-root.ts';

/** Node needs it, and only root can install it. */
const withLibatomic = 'apt-get update -qq; apt-get install -qq --yes libatomic1';

/** Each runs as root in /srv/mortar, in a copy of the new system. */
const cases: Readonly<Record<string, string>> = {
  root: 'MORTAR_REQUIRE_LAB=1 exec npm test',
  user: `${withLibatomic}; useradd --create-home newcomer; chown -R newcomer .; export HOME=~newcomer PATH=/usr/local/bin:/usr/bin:/bin
    exec setpriv --reuid=newcomer --regid=newcomer --init-groups npm test`,
  'without-apt': `${withLibatomic}; rm /usr/bin/apt*; exec npm test`,
};

const say = (line: string): void => void process.stdout.write(`${line}\n`);

async function runCases(names: readonly string[], directory: string): Promise<boolean> {
  const signal = listenForStop();
  const [original, copy] = [join(directory, 'original'), join(directory, 'copy')];
  const results: { name: string; hasPassed: boolean; seconds: number }[] = [];
  say('building a minimal Debian 12 with npm');
  await buildRoot(original);
  for (const name of names) {
    if (signal.aborted) return false;
    rmSync(copy, { recursive: true, force: true });
    await mustRun(['cp', '--archive', original, copy]);
    say(`npm test, case ${name}`);
    const beganAt = performance.now();
    const hasPassed = await runInRoot(copy, cases[name] ?? '', signal);
    results.push({ name, hasPassed, seconds: Math.round((performance.now() - beganAt) / 1000) });
  }
  for (const { name, hasPassed, seconds } of results)
    say(`${name}: ${hasPassed ? 'passed' : 'failed'} after ${seconds} s`);
  return results.every(({ hasPassed }) => hasPassed);
}

const chosen = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(cases);
const unknown = chosen.find((name) => !Object.hasOwn(cases, name));
const refusal =
  unknown === undefined ? missingForLab() : `invalid case "${unknown}": use ${Object.keys(cases).join(', ')}`;
if (refusal !== null) {
  process.stderr.write(`${refusal}\n`);
  process.exit(2);
}
await installPrograms(['lab', 'unit'], say);
const directory = join(labRoot(), 'new-machine');
const clear = (): void => rmSync(directory, { recursive: true, force: true });
await withFileLock(`${directory}.lock`, async () => {
  clear();
  process.exitCode = (await runCases(chosen, directory).finally(clear)) ? 0 : 1;
});
