// What `mortar what-if` accepts only with a warning.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type Ended, runMortar } from '../run-mortar.ts';

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'mortar-what-if-'));
});
afterAll(() => rm(folder, { recursive: true }));

/** What `mortar what-if` makes of a description of this text. */
async function whatIf(text: string): Promise<Ended> {
  const path = join(folder, 'cluster.toml');
  await writeFile(path, text);
  const { code, stdout, stderr } = await runMortar(['what-if', '-f', path]);
  return { code, stdout, stderr: stderr.replaceAll(path, 'cluster.toml') };
}

const server = '[[servers]]\nnames = "s{1..3}"\ndisks = [{ size = "1TiB" }]\n';
const films =
  '[[volumes]]\nname = "films"\nshape = "replica 3"\nsize = "1TiB"\nused = "50%"\ngrowth_per_day = "50GiB"\n';

describe('a large number without a unit', () => {
  test.each([
    ['servers[0].disks[0].size', '{ size = "1TiB"', '{ size = "1099511627776"', '1 TiB'],
    ['volumes[0].size', '\nsize = "1TiB"', '\nsize = 1099511627776', '1 TiB'],
    ['volumes[0].used', '"50%"', '"549755813888"', '512 GiB'],
    ['volumes[0].growth_per_day', '"50GiB"', '"53687091200"', '50 GiB'],
  ])('in %s is read as bytes, with a warning', async (key, written, plain, size) => {
    const text = `days = 2\n${server}${films}`;
    const { stdout, stderr } = await whatIf(text.replace(written, plain));
    expect(stdout).toBe((await whatIf(text)).stdout);
    expect(stderr).toMatch(/^mortar: warning: line \d+, column \d+: /);
    expect(stderr).toContain(`${key}: ${/\d+/.exec(plain)} has no unit and is read as bytes (${size})`);
  });

  test('has one warning for all places', async () => {
    const { stderr } = await whatIf(`days = 1\n${server}${films}`.replaceAll('"1TiB"', '1099511627776'));
    expect(stderr).toMatch(/^mortar: warning: .*\(1 TiB\), like 1 other size; .*\n$/);
  });

  test.each(['size = 5000000000', 'size = "9GiB"\nused = "5000000000"'])(
    'is refused in a share: %j',
    async (line) => {
      const { code, stderr } = await whatIf(
        `${server}${films}[[shares]]\nname = "a"\nvolume = "films"\ngrowth_per_day = "0"\n${line}\n`,
      );
      expect(code).toBe(1);
      expect(stderr).toContain('add a unit, for example 5000000000B for 4.7 GiB');
    },
  );
});

test('tags and servers that a policy names and the file does not have get a warning', async () => {
  const policy = '[policy.placement]\nexcludeTags = ["hdd"]\nexcludeServers = ["s1", "t9"]\n';
  const { stderr } = await whatIf(`days = 1\n${server}${films}${policy}`);
  expect(stderr).toMatch(/^mortar: warning: no slot has the tag hdd\n.* there is no server t9.*\n$/);
});

test('a policy that moves files without approval gets a warning', async () => {
  const policy = '[policy]\nmode = "auto"\nrebalance = "data"\nlimits.maxBricks = 9\n';
  const { stderr } = await whatIf(`days = 1\n${server}${films}${policy}`);
  expect(stderr).toMatch(/^mortar: warning: files of films can be moved without approval/);
});

test('only appends make files move, and fill a subvolume if the rebalance is not approved', async () => {
  const disks = server.replace('{ size', '{ count = 4, size');
  const outlook = (percent: number, approval: string) =>
    whatIf(
      `days = 30\napproval = "${approval}"\n${disks}${films}append_percent = ${percent}\n[policy]\nmode = "auto"\nlimits.maxBricks = 12\n`,
    );
  expect(await outlook(0, '1d')).toMatchObject({ code: 0, stdout: expect.not.stringMatching(/rebalance/i) });
  expect(await outlook(50, '1d')).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/move\s+in\s+\d\s+rebalance.*will\s+fail/s),
  });
  expect(await outlook(50, '30d')).toMatchObject({
    code: 2,
    stdout: expect.stringMatching(/2 expansions.*is\s+full/s),
  });
  expect(await outlook(101, '1d')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('append_percent'),
  });
});
