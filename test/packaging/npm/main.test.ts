// The npm package, as users install it: globally from the file that `npm pack` writes, and into a project from a git URL. From each, the command, a
// coordinator and an agent run with the pinned Node and with the oldest one that package.json allows. Needs the npm registry.
import { execFile, spawn } from 'node:child_process';
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { cp, mkdir, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { freePort } from '../../support/bus/nats-server-process.ts';
import { createCoordinatorProcess } from '../../support/runtime/coordinator-process.ts';

const run = promisify(execFile);
const root = join(import.meta.dirname, '../../..');
const { engines } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const oldest = `${/^>=(\d+)/.exec(engines.node)?.[1]}.0.0`;
const quiet = ['--no-audit', '--no-fund', '--loglevel=error'];
const scratch = mkdtempSync(join(tmpdir(), 'mortar-npm-'));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

/** The Node programs by version. */
const nodes = new Map([[process.versions.node, process.execPath]]);
beforeAll(async () => void nodes.set(oldest, await fetchNode(oldest)));

describe.each([
  { name: 'npm pack', isGlobal: true, findSource: packTree },
  { name: 'git', isGlobal: false, findSource: async () => `git+file://${await writeRepository()}` },
])('installed from $name', ({ name, isGlobal, findSource }) => {
  const folder = join(scratch, name.replace(' ', '-'));
  const programs = join(folder, isGlobal ? 'bin' : 'node_modules/.bin');
  const installed = join(folder, isGlobal ? 'lib' : '', 'node_modules/mortar');
  const prefix = isGlobal ? { npm_config_prefix: folder } : {};
  // npm installs all development tools to build a package from git.
  beforeAll(async () => {
    await mkdir(folder);
    const words = ['install', `--global=${isGlobal}`, ...quiet, await findSource()];
    await run('npm', words, { cwd: folder, env: { ...envOf(oldest), ...prefix } });
  });

  test('it contains the programs and their documentation, and no sources or tests', () => {
    const parts = ['LICENSE', 'README.md', 'dist', 'package.json', 'packaging'];
    expect(globSync('*', { cwd: installed, exclude: ['node_modules'] }).sort()).toEqual(parts);
    expect(globSync('**/*.{ts,tsx,map}', { cwd: installed, exclude: ['node_modules'] })).toEqual([]);
    expect(existsSync(join(installed, 'packaging/documentation/guide/install.md'))).toBe(true);
  });

  test.each([...new Set([process.versions.node, oldest])])(
    'an agent comes online with Node %s',
    async (version) => {
      const directory = join(folder, version);
      await mkdir(directory);
      const node = nodes.get(version) ?? '';
      const coordinator = createCoordinatorProcess({
        program: [node, join(programs, 'mortar-coordinator')],
        ...{ directory, nats: { host: '127.0.0.1', port: await freePort() } },
        ...{ joinPort: await freePort(), httpPort: await freePort() },
      });
      const env = { ...envOf(version), MORTAR_URL: coordinator.url };
      const [command, ...start] = isGlobal ? [join(programs, 'mortar')] : ['npx', '--no', '--', 'mortar'];
      const mortar = async (...words: string[]) =>
        (await run(command, [...start, ...words], { cwd: folder, env })).stdout;
      const config = join(directory, 'agent.toml');
      const lines = [
        'name = "gluster1"',
        `state_directory = "${directory}/agent"`,
        `coordinator_public_key = "${directory}/key.pub"`,
      ];
      await writeFile(config, lines.join('\n'));
      const agent = [join(programs, 'mortar-agent'), '--config', config];

      await coordinator.start();
      const { token } = JSON.parse(await mortar('join-token', 'create', '--json'));
      await run(node, [...agent.toSpliced(1, 0, 'join', token)]);
      const running = spawn(node, agent, { stdio: 'ignore' });
      try {
        // A server is listed with its first report, and online with the first beat after it.
        await coordinator.until('the agent', async () => /^gluster1 .*online/m.test(await mortar('servers')));
      } finally {
        running.kill();
        await coordinator.stop();
      }
    },
  );
});

/** Returns the path of Node `version`, which is downloaded once. */
async function fetchNode(version: string): Promise<string> {
  const prefix = join(root, '.cache', `node-${version}`);
  const name = `node-linux-${process.arch}`;
  const path = join(prefix, 'node_modules', name, 'bin/node');
  if (!existsSync(path))
    await run('npm', ['install', '--prefix', prefix, '--no-save', ...quiet, `${name}@${version}`]);
  return path;
}

/** Returns the environment of a user whose Node is `version`. */
function envOf(version: string): NodeJS.ProcessEnv {
  const { PATH = '' } = process.env;
  return { ...process.env, PATH: [dirname(nodes.get(version) ?? ''), PATH].join(delimiter) };
}

async function packTree(): Promise<string> {
  const words = ['pack', '--silent', '--pack-destination', scratch];
  const { stdout } = await run('npm', words, { cwd: root, env: envOf(oldest) });
  return join(scratch, stdout.trim().split('\n').at(-1) ?? '');
}

/** Returns a git repository with the files of this tree, including those that are not committed yet. */
async function writeRepository(): Promise<string> {
  const repository = join(scratch, 'repository');
  const listed = await run('git', ['ls-files', '--cached', '--others', '--exclude-standard'], { cwd: root });
  for (const path of listed.stdout.trim().split('\n'))
    if (existsSync(join(root, path))) await cp(join(root, path), join(repository, path));
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.org'];
  for (const words of ['init --quiet', 'add --all', 'commit --quiet --message=Files'])
    await run('git', [...author, ...words.split(' ')], { cwd: repository });
  return repository;
}
