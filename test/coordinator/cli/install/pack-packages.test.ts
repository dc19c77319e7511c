// With the real apt, on a directory of packages. apt does not look into them.
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packPackages } from '../../../../coordinator/cli/install/pack-packages.ts';

const cpu = process.arch === 'arm64' ? 'arm64' : 'amd64';
const agents = ['mortar-agent_1+a_all.deb', 'mortar-agent_1+b_all.deb'] as const;

function distWith(...cpus: string[]): string {
  const dist = mkdtempSync(join(tmpdir(), 'mortar-dist-'));
  onTestFinished(() => rmSync(dist, { recursive: true }));
  const entries = [
    ...agents,
    ...cpus.flatMap((each) => [`mortar-runtime_26.15_${each}.deb`, `mortar-runtime_27.0_${each}.deb`]),
  ].map((file) => {
    writeFileSync(join(dist, file), file);
    const [name, version, architecture] = file.split(/_|\.deb/);
    return `Package: ${name}\nVersion: ${version}\nArchitecture: ${architecture}\nFilename: ./${file}\nSize: ${file.length}\nSHA256: ${hash('sha256', file)}\n`;
  });
  writeFileSync(join(dist, 'Packages'), entries.join('\n'));
  return dist;
}

test.each([[[cpu]], [['amd64', 'arm64']]])(
  'has the agent of the build, and the runtimes for %j',
  async (cpus) => {
    const input = await packPackages('1+a', distWith(...cpus));
    expect(execFileSync('tar', ['-tf', '-'], { input, encoding: 'utf8' }).trim().split('\n')).toEqual([
      'install',
      agents[0],
      ...cpus.map((each) => `mortar-runtime_26.15_${each}.deb`),
    ]);
  },
);

test('refuses a package that differs from the index', async () => {
  const dist = distWith(cpu);
  writeFileSync(join(dist, agents[0]), agents[1]);
  await expect(packPackages('1+a', dist)).rejects.toThrow('Hash Sum mismatch');
});

test('names a missing build, and a directory without an index', async () => {
  const dist = distWith(cpu);
  await expect(packPackages('1+c', dist)).rejects.toThrow(/cannot get mortar-agent 1\+c .*--packages/s);
  await expect(packPackages('1+a', join(dist, 'other'))).rejects.toThrow('other/Packages is missing');
});
