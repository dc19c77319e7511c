// The commands that show and change who may mount a volume, against a listening API over the real loop.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { morning, onServer, seenValue } from '../../support/clusters/cluster-builder.ts';
import { hosts, seen, withConnected, withReports } from '../../support/clusters/connected-clients.ts';
import { photos, stateWith } from '../../support/clusters/shared-volume.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

async function serve(state: State) {
  const { served, url } = await serveOnPort(state);
  const folder = await mkdtemp(join(tmpdir(), 'mortar-access-'));
  onTestFinished(async () => {
    await served.api.close();
    await rm(folder, { recursive: true });
  });
  const run = (words: string, answer?: string) => runMortar(words.trim().split(' '), { url, answer });
  async function apply(tables: object, options = '') {
    const path = join(folder, 'cluster.json');
    await writeFile(path, JSON.stringify({ ...hosts, ...tables }));
    return run(`apply -f ${path} ${options}`);
  }
  return { served, run, apply, shares: () => served.store.load().sharing.shares.map(({ name }) => name) };
}

describe('a share with clients on an open volume', () => {
  const open = withConnected(stateWith([], { allow: '*' }), ['10.0.6.7']);
  const create = 'share create photos --volume films --size 1GiB --no-wait --allow 10.0.5.0/24';
  const shares = [{ name: 'photos', volume: 'films', size: '1GiB', allow: ['10.0.5.0/24'] }];
  const films = (allow: string[]) => [{ name: 'films', type: 'replica 3', subvolumes: 1, allow }];

  test.each([
    ['', undefined, []],
    ['', 'n', []],
    ['', 'y', ['photos']],
    ['--yes', undefined, ['photos']],
  ])('with "%s" and the answer %s leaves the shares %j', async (option, answer, names) => {
    const served = await serve(open);
    const { stderr } = await served.run(`${create} ${option}`, answer);
    expect(stderr).toContain('Afterwards, only the servers and 10.0.6.7 may mount all of it');
    expect(served.shares()).toEqual(names);
  });

  test('needs the consent also in a request, and when its first client is added', async () => {
    const { served, run } = await serve(open);
    expect(await run('share create photos --volume films --size 1GiB --no-wait')).toMatchObject({ code: 0 });
    const patch = async (more: object) =>
      (
        await served.api.inject({
          method: 'PATCH',
          url: '/v1/shares/photos',
          payload: { addedClients: ['10.0.5.1'], ...more },
        })
      ).statusCode;
    expect([await patch({}), await patch({ closeVolume: true })]).toEqual([409, 200]);
  });

  test('needs it in a declaration', async () => {
    const served = await serve(open);
    expect(await served.apply({ shares })).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('--yes'),
    });
    expect(served.shares()).toEqual([]);
    expect(await served.apply({ shares }, '--yes')).toMatchObject({ code: 0 });
  });

  test('is refused in a declaration that opens the volume', async () => {
    const { stderr } = await (await serve(open)).apply({ shares, volumes: films(['*']) }, '--yes');
    expect(stderr).toContain('films is declared to admit all hosts');
  });

  test('leaves it to a declaration that names the clients of the volume', async () => {
    const { served, apply } = await serve(open);
    expect(await apply({ shares, volumes: films([]) }, '--yes')).toMatchObject({ code: 0 });
    expect(served.store.load().sharing.changes.closing).toBeUndefined();
  });
});

describe('a closed volume', () => {
  const allow = '/(10.0.6.7|gluster1|gluster2|gluster3),/shares/photos(10.0.5.*)';
  const refused = [
    { address: '10.0.7.1', directory: '/', at: morning },
    { address: '10.0.7.2', directory: '/shares/photos', at: morning - 60_000 },
    { address: '10.0.6.7', directory: '/', at: morning - 120_000 },
  ];
  const state = withReports(
    withConnected(stateWith([photos], { allow }), []),
    onServer('gluster2', ({ bricks }) => ({
      bricks: seen(seenValue(bricks).map((brick) => ({ ...brick, refused }))),
    })),
  );

  test('shows its clients, and the refused hosts that are not admitted by now', async () => {
    const { stdout } = await (await serve(state)).run('volumes films');
    expect(stdout).toContain('Access:\n  only the servers and 10.0.6.7 may mount films\n');
    expect([...stdout.matchAll(/to admit it: (.*)/g)].map(([, command]) => command)).toEqual([
      'mortar volume allow films 10.0.7.1',
      'mortar share allow photos 10.0.7.2',
    ]);
  });

  test('is named by its share', async () => {
    const { stdout } = await (await serve(state)).run('shares photos');
    expect(stdout).toContain('other access: only the servers and 10.0.6.7 may mount films');
  });

  test('has a share that says why its new clients wait during a freeze', async () => {
    const { run } = await serve(state);
    await run('freeze');
    await run('share allow photos 10.0.8.1 --no-wait');
    expect((await run('shares photos')).stdout).toContain('the cluster is frozen');
  });

  test.each([
    ['volume allow films', 'no clients'],
    ['volume allow films --all 10.0.7.1', '--all takes no clients'],
    ['volume allow films --all --remove', 'cannot be used with'],
    ['volume set films user.mortar-hosts=*', 'mortar volume allow films CLIENT'],
  ])('refuses "%s"', async (words, sentence) => {
    expect(await (await serve(state)).run(words)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(sentence),
    });
  });
});
