// npm run packages [-- amd64 arm64] [--sign KEY]: builds the Debian packages and their apt index in dist/, with the runtime for the given
// architectures or for that of this machine.
import { statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { formatBytes } from '../../shared/lib/bytes.ts';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { sign, writeAptIndex } from './apt-index.ts';
import { buildPrograms, buildRuntime } from './build-packages.ts';
import { buildSuffixOf } from './build-suffix.ts';
import { architectures, missingForBuild, ownArchitecture } from './debhelper.ts';

const root = join(import.meta.dirname, '../..');
const outDirectory = join(root, 'dist');
const say = (line: string) => process.stderr.write(`${line}\n`);

try {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: { sign: { type: 'string' } },
  });
  await build(positionals.length > 0 ? positionals : [ownArchitecture], values.sign);
} catch (error) {
  say(describeError(error));
  process.exit(1);
}

async function build(named: readonly string[], key: string | undefined): Promise<void> {
  const unknown = named.filter((name) => !architectures.some((one) => one === name));
  const problem =
    unknown.length > 0
      ? `There are packages for ${architectures.join(' and ')}, and none for ${unknown.join(', ')}.`
      : missingForBuild();
  if (problem !== null) throw new MortarError('bad-input', problem);
  // A wrong key shows before the minutes of the build.
  if (key !== undefined) await sign('', key);

  setInterval(() => say(`still building after ${Math.round(process.uptime())} s`), 30_000).unref();
  say('building mortar-agent, mortar-coordinator and mortar-cli');
  const packages = await buildPrograms(outDirectory, { suffix: buildSuffixOf(root) });
  for (const architecture of architectures.filter((one) => named.includes(one))) {
    say(`building mortar-runtime for ${architecture}: compressing Node takes about a minute`);
    packages.push(...(await buildRuntime(outDirectory, { architecture })));
  }
  await writeAptIndex(outDirectory, key);
  for (const path of packages) {
    process.stdout.write(`dist/${basename(path)}  ${formatBytes(statSync(path).size)}\n`);
  }
  say(
    `dist is an apt repository, ${key === undefined ? 'without a signature' : 'signed with dist/mortar.asc'}`,
  );
}
