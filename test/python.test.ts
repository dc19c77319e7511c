// Lints and type-checks the Python files, with the settings in .flake8 and .mypy.ini.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readTexts } from './support/tidy/source-tree.ts';

const project = join(import.meta.dirname, '..');
const texts = await readTexts(project);

function pythonFilesIn(tree: Record<string, string>): string[] {
  return Object.entries(tree)
    .filter(([path, text]) => /\.pyi?$/.test(path) || /^#!.*\bpython/.test(text))
    .map(([path]) => path);
}

/** The output of each tool that has failed. */
function check(root: string, files: readonly string[]): string {
  // Two folders may have modules of the same name. Stubs are checked when they are imported.
  const programs = files.filter((path) => !path.endsWith('.pyi'));
  const commands = [
    ['flake8', '--jobs=1', `--config=${project}/.flake8`, ...files],
    ...Map.groupBy(programs, (path) => dirname(path))
      .values()
      .map((paths) => ['mypy', `--config-file=${project}/.mypy.ini`, ...paths]),
  ];
  return commands
    .map(([tool = '', ...args]) => {
      const { status, stdout, stderr, error } = spawnSync(tool, args, { cwd: root, encoding: 'utf8' });
      if (error) throw error;
      return status === 0 ? '' : `${tool} ended with ${status}:\n${stdout}${stderr}`;
    })
    .join('');
}

/** Checks a tree that has only `tree`. */
async function checkPlanted(tree: Record<string, string>): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), 'mortar-python-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries(tree)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return check(root, pythonFilesIn(await readTexts(root)));
}

test('all Python files pass the linter and the type checker', () => {
  const files = pythonFilesIn(texts);
  expect(files).toEqual(expect.arrayContaining(['agent/s3/s3.py', 'agent/s3/s3_request.py']));
  expect(check(project, files)).toBe('');
});

test('new files are found, and fail for lint errors, wrong types and missing annotations', async () => {
  const said = await checkPlanted({
    'new/unused.py': 'import os\n',
    'new/wrong.py': "size: int = 'large'\n",
    'new/untyped.py': 'def double(size):\n    return 2 * size\n',
    'other/script': '#!/usr/bin/python3\nlen(1)\n',
  });
  expect(said).toMatch(/^new\/unused.py:1:1: F401/m);
  expect(said).toMatch(/^new\/wrong.py:1: .*\[assignment\]$/m);
  expect(said).toMatch(/^new\/untyped.py:1: .*\[no-untyped-def\]$/m);
  expect(said).toMatch(/^other\/script:2: .*\[arg-type\]$/m);
});

test('the types of Swift are checked in the gateway', async () => {
  const gateway = Object.fromEntries(Object.entries(texts).filter(([path]) => path.startsWith('agent/s3/')));
  const path = 'agent/s3/s3_request.py';
  const planted = `${texts[path]}\n    def planted(self) -> int:\n        return self.headers['etag']\n`;
  expect(await checkPlanted({ ...gateway, [path]: planted })).toMatch(
    /^agent\/s3\/s3_request.py:\d+: .*got "str", expected "int"/m,
  );
});
