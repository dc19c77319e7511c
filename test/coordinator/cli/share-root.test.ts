// Root on NFS clients and the owner of a share, from the command and the declaration to the step and the export.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { renderExport } from '../../../agent/privileged/configuration/nfs/ganesha-config.ts';
import { unknownVolumes } from '../../../coordinator/core/configuration/compile-mounts.ts';
import { compileNfs } from '../../../coordinator/core/configuration/compile-nfs.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Share } from '../../../shared/model/share/share.ts';
import { hosts } from '../../support/clusters/connected-clients.ts';
import { declare } from '../../support/clusters/declare.ts';
import { photos, stateWith } from '../../support/clusters/shared-volume.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const create = 'share create photos --volume films --size 10GiB --yes';
const table = '[[shares]]\nname = "photos"\nvolume = "films"\nsize = "10GiB"\nnfs = true\n';
/** As the migration leaves a share of an earlier version. */
const earlier = { ...photos, allow: [], nfs: true };

/** `shares` are set up. */
async function serve(...shares: Share[]) {
  const seen = shares.map(({ name, size }) => ({ name, limitBytes: size, usedBytes: 1 }));
  const { served, url } = await serveOnPort(stateWith(shares, { seen }));
  const folder = await mkdtemp(join(tmpdir(), 'mortar-share-root-'));
  onTestFinished(async () => {
    await served.api.close();
    await rm(folder, { recursive: true });
  });
  const run = (words: string) => runMortar(words.split(/ +/), { url });
  const servers = hosts.servers.map(
    ({ name, address }) => `[[servers]]\nname = "${name}"\naddress = "${address}"\n`,
  );
  async function apply(tables: string) {
    await writeFile(join(folder, 'cluster.toml'), servers.join('') + tables);
    return run(`apply -f ${folder}/cluster.toml --yes`);
  }
  function squash(): string | undefined {
    const cluster = { ...declare({}), nfs: { gateways: ['gluster1' as ServerName] } };
    const { shares } = served.store.load().sharing;
    const { nfs } = compileNfs(cluster, 'gluster1', shares, unknownVolumes, undefined);
    return /Squash = (\w+)/.exec(nfs?.exports.map(renderExport).join('') ?? '')?.[1];
  }
  const exported = async () => /\[\[shares\]\][^[]*/.exec((await run('export')).stdout)?.[0] ?? '';
  return { run, apply, squash, exported };
}

test.each([
  ['--nfs', 'Root_Squash', '65534:65534'],
  ['--nfs --owner 1000:100', 'Root_Squash', '1000:100'],
  ['--nfs --no-root-squash', 'No_Root_Squash', undefined],
  ['--nfs --use-files', 'Root_Squash', undefined],
  ['--owner 1000', undefined, '1000'],
  ['', undefined, undefined],
])('a share created with "%s" has %s and the owner %s', async (options, expected, owner) => {
  const { run, squash } = await serve();
  const { stdout } = await run(`${create} ${options} --dry-run`);
  expect(/and its owner to (\S+)/.exec(stdout)?.[1]).toBe(owner);
  expect(await run(`${create} ${options} --no-wait`)).toMatchObject({ code: 0 });
  expect(squash()).toBe(expected);
});

test.each(['alice', '1000:', ':100', '-1', '010', '4294967295', '1000 --use-files'])(
  '--owner %s is refused',
  async (owner) => {
    const { run } = await serve();
    expect(await run(`${create} --no-wait --owner ${owner}`)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('owner'),
    });
  },
);

test('a share that gets NFS later is squashed, and says that root cannot write', async () => {
  const { run, squash } = await serve();
  await run(`${create} --no-wait`);
  expect((await run('share allow photos --nfs --no-wait --yes')).stdout).toContain(
    'root on an NFS client is the user 65534, and cannot write to a directory of root',
  );
  expect(squash()).toBe('Root_Squash');
});

test('a change of the size does not set the owner again', async () => {
  const { run } = await serve({ ...earlier, owner: '1000' });
  expect((await run('share resize photos 11GiB --dry-run')).stdout).toContain('of films to 11 GiB\n');
});

test('an existing share keeps root, until an operator ends that', async () => {
  const { run, apply, squash } = await serve(earlier);
  expect((await apply(table)).stdout).not.toContain('the share photos');
  expect(await apply(table.replace('10GiB', '11GiB'))).toMatchObject({ code: 0 });
  await run('share allow photos 10.0.6.7 --no-wait --yes');
  expect(squash()).toBe('No_Root_Squash');
  await run('share allow photos --root-squash --no-wait --yes');
  await apply(table);
  expect(squash()).toBe('Root_Squash');
  expect((await apply(`${table}root_squash = false`)).stdout).toContain('root_squash: true → false');
  expect(squash()).toBe('No_Root_Squash');
});

test.each([earlier, { ...earlier, rootSquash: true, owner: '1000:100' }])(
  'an export restores %j',
  async (share) => {
    const [before, after] = [await serve(share), await serve()];
    const text = await before.exported();
    expect((await before.apply(text)).stdout).not.toContain('the share photos');
    await after.apply(text);
    expect([after.squash(), await after.exported()]).toEqual([before.squash(), text]);
  },
);

test('a declared share is squashed, and takes an owner only when it is new', async () => {
  const { apply, squash, exported } = await serve();
  expect((await apply(`${table}owner = 1000`)).stdout).toContain('unless root_squash = false');
  expect([squash(), await exported()]).toEqual(['Root_Squash', expect.stringContaining('owner = "1000"')]);
  expect(await apply(`${table}owner = 1000`)).toMatchObject({ code: 0 });
  expect((await apply(`${table}owner = 1001`)).stderr).toContain('only a new one takes an owner');
});
