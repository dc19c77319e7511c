// Builds and unpacks the packages. Every path, section of the guide and manual page of Mortar that their files name must be in them.
import { execFileSync } from 'node:child_process';
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { buildPrograms, buildRuntime } from '../../../packaging/packages/build-packages.ts';
import { missingForBuild } from '../../../packaging/packages/debhelper.ts';
import { findBrokenLinks, headingsOf } from '../../support/tidy/broken-links.ts';

const guide = '/usr/share/doc/mortar-cli/guide';
/** `PATH`, `PATH#anchor` or `"Heading" in PATH`. Other files in /etc/mortar are created later. */
const ownPath =
  /(?:"([^"\n]+)" in )?(\/usr\/[\w/-]*mortar(?:[\w./-]*\w)?|\/etc\/mortar\/[\w-]+\.toml)(?:#([\w-]+))?/g;
const ownManual = /\bman(?: (\d))?[ :](mortar(?:[\w.-]*\w)?)/g;
/** Enough for both builds on a busy machine. */
const buildLimitMs = 300_000;

describe.skipIf(missingForBuild() !== null)('in the installed packages', () => {
  let root: string;
  /** All files except the binaries, by their installed path. */
  const texts = new Map<string, string>();

  beforeAll(async () => {
    root = mkdtempSync(join(tmpdir(), 'mortar-installed-'));
    for (const build of [buildPrograms, buildRuntime])
      for (const file of await build(root, { compression: 'none' }))
        execFileSync('dpkg-deb', ['--extract', file, root]);
    for (const path of globSync('{etc,usr}/**', { cwd: root })) {
      if (!statSync(join(root, path)).isFile()) continue;
      const stored = readFileSync(join(root, path));
      const content = path.endsWith('.gz') ? gunzipSync(stored) : stored;
      if (!content.includes(0)) texts.set(`/${path}`, withoutEscapes(content.toString()));
    }
  }, buildLimitMs);
  afterAll(() => rmSync(root, { recursive: true, force: true }));

  function missingIn(text: string): string[] {
    const paths = [...text.matchAll(ownPath)].filter(([, heading, path = '', anchor]) => {
      if (!existsSync(join(root, path))) return true;
      const page = texts.get(path) ?? '';
      if (anchor !== undefined) return !headingsOf(page).has(anchor);
      return heading !== undefined && path.endsWith('.md') && !page.includes(`# ${heading}\n`);
    });
    const manuals = [...text.matchAll(ownManual)].filter(
      ([, section = '?', name]) =>
        globSync(`usr/share/man/*/${name}.${section}.gz`, { cwd: root }).length === 0,
    );
    return [...paths, ...manuals].map(([named]) => named);
  }

  test('everything exists that programs, units and manuals name', () => {
    expect(texts.get('/usr/lib/mortar/coordinator.mjs')).toContain(`" in ${guide}/recovery.md`);
    const missing = [...texts].flatMap(([path, text]) => missingIn(text).map((named) => `${path}: ${named}`));
    expect(missing).toEqual([]);
  });

  test('every link in the guide leads to a file or a heading', () => {
    expect(findBrokenLinks({ texts })).toEqual([]);
  });

  test.each([
    `${guide}/none.md`,
    `${guide}/risks.md#none`,
    `"None" in ${guide}/risks.md`,
    '/etc/mortar/none.toml',
    'man 5 mortar',
  ])('%s would be reported', (named) => {
    expect(missingIn(`See ${named}.`)).toEqual([named]);
  });
});

/** Joins the strings that the bundler has wrapped, and removes escapes of JavaScript and of manual pages. */
function withoutEscapes(text: string): string {
  return text.replaceAll('\\\n', '').replaceAll(/\\(["-])/g, '$1');
}
