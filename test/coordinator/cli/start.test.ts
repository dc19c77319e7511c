// What a command loads before it knows what it is to do: a shell loop over `mortar` waits for all of it each time.
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

const program = new URL('../../../coordinator/cli/main.ts', import.meta.url).pathname;
const namesWhatIsLoaded = `
  import { registerHooks } from 'node:module';
  registerHooks({ load(url, context, next) { process.stderr.write(url + '\\n'); return next(url, context); } });`;

function loadedAtStart(): string[] {
  const hook = `data:text/javascript,${encodeURIComponent(namesWhatIsLoaded)}`;
  const { stderr } = spawnSync(process.execPath, ['--import', hook, program, '--help'], { encoding: 'utf8' });
  return stderr.split('\n');
}

test('neither the schemas nor the core: who needs them brings them in', () => {
  const loaded = loadedAtStart();
  expect(loaded.some((url) => url.endsWith('coordinator/cli/program.ts'))).toBe(true);
  expect(loaded.filter((url) => /typebox|smol-toml|sqlite|coordinator\/(core|store)/.test(url))).toEqual([]);
});

test('no HTTP and no TLS, which take longer than everything else together', () => {
  const loaded = loadedAtStart();
  expect(loaded).toContain('node:path');
  expect(loaded.filter((url) => /^node:(http|https|tls|crypto)$/.test(url))).toEqual([]);
});

test('no rules for sorting names, unless there are names to sort', () => {
  const withoutCollator = 'data:text/javascript,delete Intl.Collator';
  const { status } = spawnSync(process.execPath, ['--import', withoutCollator, program, '--help']);
  expect(status).toBe(0);
});
