// `mortar apply` and `mortar share` name their harm, against a listening API over the real loop. A terminal asks first; a script needs --yes.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  GiB,
  onServer,
} from '../../support/clusters/cluster-builder.ts';
import { hosts, seen, withConnected, withReports } from '../../support/clusters/connected-clients.ts';
import { photos, stateWith } from '../../support/clusters/shared-volume.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

async function serve(state: State) {
  const { served, url } = await serveOnPort(state);
  const folder = await mkdtemp(join(tmpdir(), 'mortar-previews-'));
  onTestFinished(async () => {
    await served.api.close();
    await rm(folder, { recursive: true });
  });
  const run = (words: string, answer?: string) => runMortar(words.trim().split(' '), { url, answer });
  async function apply(tables: object, options = '', answer?: string) {
    const path = join(folder, 'cluster.json');
    await writeFile(path, JSON.stringify({ ...hosts, ...tables }));
    return run(`apply -f ${path} ${options}`, answer);
  }
  return { served, run, apply, stored: () => served.store.load() };
}

const films = (settings: object) => ({
  volumes: [{ name: 'films', type: 'replica 3', subvolumes: 1, ...settings }],
});

describe('a declaration', () => {
  const used = withConnected(stateWith([]), ['10.0.5.21', '10.0.6.7'], 'gluster1:/films');
  const risks = `Risks:
  - films is open to all hosts now. Afterwards, only the servers may mount all of it. Any other client is refused, such as one that is switched off now; to admit it: mortar volume allow films ADDRESS
  - 10.0.6.7 is connected, and is cut off from the whole volume films: unmount it there first
  - web1 (10.0.5.21) is cut off from the whole volume films: unmount /mnt/films there first
`;

  test('names each client that it cuts off, right above the command that applies it', async () => {
    const { apply } = await serve(used);
    await apply(films({}));
    const { stdout } = await apply(films({ allow: [] }), '--dry-run');
    expect(stdout).toContain('~ the volume films: allow undeclared becomes only the servers\n');
    expect(stdout).toContain(`${risks}To apply exactly this`);
  });

  test.each(['', undefined])('is not applied with the answer %j', async (answer) => {
    const { apply, stored } = await serve(used);
    expect(await apply(films({ allow: [] }), '', answer)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(risks),
    });
    expect(stored().declaration).toBeNull();
  });

  test.each([
    ['', 'y'],
    ['--yes', 'n'],
    ['--yes', undefined],
  ])('is carried out with the options "%s" and the answer %s', async (options, answer) => {
    const { apply, served } = await serve(used);
    expect(await apply(films({ allow: [] }), options, answer)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining(risks),
    });
    await served.settle();
    await served.settle();
    expect(served.orders).toMatchObject([{ step: { option: 'user.mortar-hosts' } }]);
  });

  test.each([
    [{ allow: [] }, 0],
    [{ allow: ['10.0.6.*'] }, 0],
    [{ options: { 'auth.allow': '10.0.0.*' } }, 1],
    [{ options: { 'auth.reject': '10.0.5.21' } }, 1],
    [{ allow: ['web1'] }, 0],
    [{ allow: ['10.0.5.*'] }, 0],
    [{ options: { 'auth.allow': 'web1.example.org' } }, 0],
  ])('with a mount on web1 and %j exits with %i', async (settings, code) => {
    const { apply } = await serve(used);
    const mounts = [{ volume: 'films', on: ['web1', 'gluster1'], at: '/mnt/films' }];
    const stderr = code === 0 ? '' : expect.stringContaining('web1 (10.0.5.21) is shut out of films');
    expect(await apply({ ...films(settings), mounts }, '--yes')).toMatchObject({ code, stderr });
  });

  test('shows the access list of a first share as it is set after that of its volume', async () => {
    const { apply } = await serve(used);
    const shares = [{ name: 'photos', volume: 'films', size: '1GiB', allow: ['10.0.6.7'] }];
    expect((await apply({ ...films({ allow: [] }), shares }, '--dry-run')).stdout).toContain(
      'to /(10.0.0.1|10.0.0.2|10.0.0.3|127.0.0.1|gluster1|gluster2|gluster3),/shares/photos(10.0.6.7)\n',
    );
  });

  test('names the disk that is formatted for the mount point of another one', async () => {
    const disks = ['b', 'c'].map((letter) => ({
      ...{ device: `/dev/sd${letter}` as AbsolutePath, links: [], sizeBytes: GiB, serials: [`S${letter}`] },
      ...{ isBlank: true, sentence: 'blank', mountPoints: [] },
    }));
    const { apply } = await serve(
      withReports(
        used,
        onServer('gluster1', () => ({ inventory: seen(disks) })),
      ),
    );
    const [first, ...others] = hosts.servers;
    const withDisk = (serial: string) => ({
      servers: [{ ...first, disks: [{ serial, mount: '/bricks/b2' }] }, ...others],
    });
    await apply(withDisk('Sb'));
    expect((await apply(withDisk('Sc'), '--dry-run')).stdout).toContain(
      '/dev/sdc on gluster1 (1 GiB, serial Sc) will be formatted for /bricks/b2',
    );
  });

  test('names the blank disks that a waiting volume can take', async () => {
    const { apply } = await serve(
      buildState({ servers: alikeServers(2, { b1: { isBlank: true } }), volumes: {} }),
    );
    const { stdout } = await apply(films({}), '--dry-run');
    expect(stdout).toContain(
      'on gluster2, the blank disk of /bricks/b1, will be formatted if chosen for films',
    );
    expect(stdout).toContain('any blank disk in the agent.toml of gluster3');
  });

  test('warns of a policy that moves files, if it sets one or adds servers under one', async () => {
    const warning = 'files of films can be moved without approval';
    const { apply } = await serve({
      ...used,
      policies: new Map([[photos.volume, { ...autoPolicy, rebalance: 'data' }]]),
    });
    expect((await apply({})).stdout).toContain(warning);
    expect((await apply(films({ policy: { rebalance: 'layout' } }))).stdout).not.toContain(warning);
    expect((await apply(films({ policy: { balance: { mode: 'auto' } } }))).stdout).toContain(warning);
  });
});

test.each([
  'volume set films auth.allow=10.0.0.*',
  'volume set films auth.reject=10.0.6.7',
  'volume stop films',
])('a script cannot cut off a client with %s', async (words) => {
  const { run, stored } = await serve(withConnected(stateWith([]), ['10.0.6.7'], 'gluster1:/films'));
  expect(await run(words)).toMatchObject({ code: 1, stderr: expect.stringContaining('add --yes') });
  expect(stored().plans.size).toBe(0);
});

describe('a share', () => {
  const settings = {
    seen: [{ name: 'photos', limitBytes: photos.size, usedBytes: GiB }],
    allow: '/(gluster1|gluster2|gluster3),/shares/photos(10.0.5.*)',
    changes: { adopted: [photos.name] },
  };
  const usedBy = (...others: string[]) =>
    withConnected(stateWith([photos], settings), others, 'gluster1:/films/shares/photos');
  const risk = 'web1 (10.0.5.21) is cut off from films/shares/photos: unmount /mnt/films there first';
  const narrow = 'share allow photos 10.0.6.7 --only --no-wait';

  test.each([narrow, 'share delete photos'])(
    '%s names its clients, asks on a terminal, and refuses a script without --yes',
    async (words) => {
      const { run, served, stored } = await serve(usedBy());
      const before = stored().sharing;
      const { stdout } = await run(`${words} --dry-run`);
      expect(stdout).toContain(risk);
      expect(stdout).toContain('set auth.allow of films to ');
      expect(await run(words, 'n')).toMatchObject({ code: 1, stderr: expect.stringContaining(risk) });
      expect(await run(words)).toMatchObject({
        code: 1,
        stderr: `Risks:\n  - ${risk}\nmortar: not confirmed: nothing was changed\nmortar: To cut off these clients, add --yes\n`,
      });
      expect(stored().sharing).toEqual(before);
      expect(await run(`${words} --yes`)).toMatchObject({ code: 0, stderr: `mortar: warning: ${risk}\n` });
      await served.settle();
      await served.settle();
      expect(served.orders).toMatchObject([{ step: { option: 'auth.allow' } }]);
    },
  );

  test('a cut-off that waits is confirmed by allow, and not by resize', async () => {
    const byHand = { ...settings, allow: settings.allow.replace('10.0.5.*', '10.0.5.*|10.0.9.9') };
    const { run, stored } = await serve(
      withConnected(stateWith([photos], byHand), ['10.0.9.9'], 'gluster1:/films/shares/photos'),
    );
    await run('share resize photos 11GiB --no-wait --yes');
    expect(stored().sharing?.changes.cutOff).toEqual([]);
    await run('share allow photos --no-wait --yes');
    expect(stored().sharing?.changes.cutOff).toEqual(['films 10.0.9.9 /shares/photos']);
  });

  test('a harmless change is not asked about, and deleted files are named', async () => {
    const { run } = await serve(usedBy());
    expect(await run('share allow photos 10.0.6.7 --no-wait', 'n')).toMatchObject({ code: 0, stderr: '' });
    expect((await run('share delete photos --delete-files --dry-run')).stdout).toContain(
      'all files of photos (1 GiB) are deleted',
    );
  });

  test('the hash of a preview is refused after another client has connected', async () => {
    const [before, after] = [await serve(usedBy()), await serve(usedBy('10.0.5.9'))];
    const { hash } = JSON.parse((await before.run(`${narrow} --dry-run --json`)).stdout);
    expect((await after.run(`${narrow} --shown ${hash}`)).stderr).toContain('no longer those of the preview');
    expect(await before.run(`${narrow} --shown ${hash}`)).toMatchObject({ code: 0 });
  });

  test.each([{}, { change: {}, delete: {} }])('a preview of %j is refused', async (body) => {
    const { served } = await serve(usedBy());
    const answer = await served.api.inject({
      method: 'POST',
      url: '/v1/share-preview',
      payload: { name: 'photos', ...body },
    });
    expect(answer.json()).toMatchObject({ status: 400, detail: expect.stringContaining('exactly one of') });
  });

  test.each(['0.0.0.0', '0.0.0.0/32', '::', '0::0'])('is not exported to %s', async (client) => {
    const { run } = await serve(usedBy());
    expect((await run(`share allow photos ${client} --nfs --no-wait`)).stderr).toContain(
      'to allow all hosts, use 0.0.0.0/0',
    );
  });

  test('that is stored with 0.0.0.0 can be resized and declared', async () => {
    const { run, apply } = await serve(stateWith([{ ...photos, nfs: true, allow: ['0.0.0.0'] }]));
    expect(await run('share resize photos 11GiB --no-wait')).toMatchObject({ code: 0 });
    const shares = [
      { name: photos.name, volume: photos.volume, size: '12GiB', nfs: true, allow: ['0.0.0.0'] },
    ];
    expect(await apply({ shares })).toMatchObject({ code: 0 });
  });
});
