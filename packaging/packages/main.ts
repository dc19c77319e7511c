// npm run packages [-- amd64 arm64]: builds the Debian packages in dist/, with the runtime for the given architectures or for that of this
// machine.
import { statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { formatBytes } from '../../shared/lib/bytes.ts';
import { buildPrograms, buildRuntime } from './build-packages.ts';
import { architectures, missingForBuild, ownArchitecture } from './debhelper.ts';

const outDirectory = join(import.meta.dirname, '../../dist');
const named = process.argv.length > 2 ? process.argv.slice(2) : [ownArchitecture];
const unknown = named.filter((name) => !architectures.some((one) => one === name));
const say = (line: string) => process.stderr.write(`${line}\n`);

const problem =
  unknown.length > 0
    ? `There are packages for ${architectures.join(' and ')}, and none for ${unknown.join(', ')}.`
    : missingForBuild();
if (problem !== null) {
  say(problem);
  process.exit(1);
}

setInterval(() => say(`still building after ${Math.round(process.uptime())} s`), 30_000).unref();
say('building mortar-agent, mortar-coordinator and mortar-cli');
const packages = await buildPrograms(outDirectory);
for (const architecture of architectures.filter((one) => named.includes(one))) {
  say(`building mortar-runtime for ${architecture}: compressing Node takes about a minute`);
  packages.push(...(await buildRuntime(outDirectory, { architecture })));
}
for (const path of packages) {
  process.stdout.write(`dist/${basename(path)}  ${formatBytes(statSync(path).size)}\n`);
}
