// The versions of builds, in a real repository and as dpkg compares them.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { buildSuffixOf } from '../../../packaging/packages/build-suffix.ts';

test('each commit has a higher version, also within a second, in another time zone and in a shallow clone', () => {
  const root = mkdtempSync(join(tmpdir(), 'mortar-versions-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const git = (words: string, GIT_COMMITTER_DATE = '') =>
    execFileSync('git', words.split(' '), { cwd: root, env: { PATH: process.env.PATH, GIT_COMMITTER_DATE } });
  const commit = (date: string) => {
    git('-c user.name=test -c user.email=test@example.org commit -q --allow-empty -m change', date);
    return buildSuffixOf(root);
  };
  const suffixes = [buildSuffixOf(root)];
  git('init -q');
  for (let count = 0; count < 10; count += 1) suffixes.push(commit('2027-01-02T12:00:00+02:00'));
  suffixes.push(commit('2027-01-02T11:00:00Z'));
  commit('2027-01-03T00:00:00Z');
  git(`clone -q --depth 1 file://${root} shallow`);
  suffixes.push(buildSuffixOf(join(root, 'shallow')));

  expect(suffixes[1]).toMatch(/^\+20270102100000\.1\.g[0-9a-f]{7}$/);
  const versions = ['0.1.0', ...suffixes.map((suffix) => `0.2.0${suffix}`), '0.2.1'];
  for (const [at, later] of versions.slice(1).entries())
    expect(spawnSync('dpkg', ['--compare-versions', versions[at]!, 'lt', later]).status, later).toBe(0);
});
