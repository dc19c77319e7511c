// Law 20: who may mount a volume, through whole activations on a simulated pool.

import { describe, expect, test } from 'vitest';
import { otherHostsOf } from '../../../../coordinator/core/clients/describe-access.ts';
import { accessUpdates, withOptions } from '../../../../coordinator/core/clients/kept-access.ts';
import { seenClients } from '../../../../coordinator/core/clients/seen-clients.ts';
import { exportCluster } from '../../../../coordinator/core/declared/export-cluster.ts';
import { newOwnHosts } from '../../../../coordinator/core/declared/new-own-hosts.ts';
import { previewShare } from '../../../../coordinator/core/declared/preview-share.ts';
import type { Preview } from '../../../../coordinator/core/plans/goal-rule.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { atOnce } from '../../../../shared/lib/in-parts.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { morning } from '../../../support/clusters/cluster-builder.ts';
import { hosts, withConnected } from '../../../support/clusters/connected-clients.ts';
import { photos, stateWith } from '../../../support/clusters/shared-volume.ts';
import { closed, createWorld, declaredFilms, servers, volume } from './access-world.ts';

describe('a new volume', () => {
  const create = (settings: object, declared?: DeclaredCluster) => {
    const requested = {
      name: 'music' as VolumeName,
      type: 'replica 3',
      subvolumes: 1,
      tags: [],
      options: {},
      ...settings,
    };
    return createWorld(closed(), declared).preview({
      kind: 'create-volume',
      volume: requested.name,
      requested,
    });
  };
  const listOf = ({ plan }: Preview) =>
    plan!.steps.flatMap((step) =>
      step.kind === 'set-option' && step.option === 'auth.allow' ? step.value : [],
    );

  test.each([
    [{}, [servers.join()]],
    [
      { allow: ['10.0.4.0/23', '2001:DB8::0:1'] },
      [['10.0.4.*', '10.0.5.*', '127.0.0.1', '2001:db8::1', ...servers.slice(1)].join()],
    ],
    [{ options: { 'auth.allow': '10.9.*' } }, [['10.9.*', ...servers].join()]],
    [{ allow: ['*'] }, []],
  ])('with %j gets the list %j before its start', (settings, list) => {
    const preview = create(settings);
    expect([listOf(preview), preview.plan!.steps.at(-1)!.kind]).toEqual([list, 'start-volume']);
  });

  test('admits and names the host of a declared mount', () => {
    const preview = create({}, {
      ...hosts,
      mounts: [{ volume: 'music', on: ['web1'], at: '/mnt/m', options: [] }],
    } as never);
    expect(listOf(preview)[0]).toContain('10.0.5.21');
    expect(preview.plan!.reasons).toContain(
      'only the servers and web1 may mount music; to admit another host: mortar volume allow music ADDRESS',
    );
  });

  test('is refused with a misspelt client', () => {
    expect(create({ allow: ['wbe1'] }, hosts).decision.sentence).toContain('wbe1 is not a declared host');
  });
});

describe('a list that Mortar keeps', () => {
  test('needs no plan while nothing changes', () => {
    expect(createWorld(closed('10.0.6.7')).pool.memory.plans.size).toBe(0);
  });

  test('gains a server that joins, and loses it when it leaves', () => {
    const world = createWorld(closed('10.0.6.7'));
    world.pool.cluster.servers.gluster4 = {};
    world.settle();
    expect(world.list()).toBe(['10.0.6.7', ...servers, 'gluster4'].join());
    delete world.pool.cluster.servers.gluster4;
    world.settle();
    expect(world.pool.cluster.volumes.films!.options).toEqual(closed('10.0.6.7'));
    expect(world.warnings()).toEqual([]);
  });

  test('gains the addresses of declared servers, as the preview of the declaration says', () => {
    const world = createWorld(closed('10.0.6.7'));
    const previewed = () => {
      const state = world.state();
      const after = { ...state, declaration: { cluster: declaredFilms(), changedAt: 0 } };
      return atOnce(newOwnHosts(state, after, viewCluster(state, world.pool.now))).map(
        ({ sentence }) => sentence,
      );
    };
    expect(previewed()).toEqual(
      [1, 2, 3].map((n) => `gluster${n} is added to auth.allow of films as 10.0.0.${n}`),
    );
    world.rest.declaration = { cluster: declaredFilms(), changedAt: 0 };
    world.settle();
    expect([world.list(), previewed()]).toEqual([expect.stringContaining('10.0.0.1,10.0.0.2,10.0.0.3'), []]);
  });

  test('is opened only with a named risk, by either command', () => {
    const world = createWorld(closed());
    const byOption = world.preview({ kind: 'change-options', volume, options: { 'auth.allow': '*' } });
    for (const { plan } of [byOption, world.ask('add', '*')])
      expect(plan?.risks).toMatchObject([
        { code: 'volume-opened', sentence: expect.stringContaining('any host') },
      ]);
  });

  test('loses a retired server that is still declared', () => {
    const world = createWorld(closed(), declaredFilms({ allow: [] }));
    world.pool.cluster.servers.gluster4 = {};
    const all = [...hosts.servers, { name: 'gluster4', address: '10.0.0.4', aliases: [] }];
    world.rest.declaration = {
      ...world.rest.declaration!,
      cluster: declaredFilms({ allow: [] }, { servers: all }),
    };
    world.settle();
    expect(world.list()).toMatch(/10\.0\.0\.4.*gluster4/);
    delete world.pool.cluster.servers.gluster4;
    world.settle(5000);
    expect(world.list()).not.toMatch(/4/);
  });

  test('holds back the add-brick, but not its approval, until it has the new server', () => {
    const world = createWorld(closed());
    world.pool.cluster.servers.gluster4 = {};
    for (const disks of Object.values(world.pool.cluster.servers).slice(0, 3)) disks.b1 = { freePercent: 25 };
    world.approve(world.preview({ kind: 'grow', volume }).plan!);
    world.settle();
    const kinds = world.pool.orders.map(({ step }) => ('option' in step ? step.option : step.kind));
    expect(kinds.filter((kind) => /auth|add-brick/.test(kind))).toEqual(['auth.allow', 'add-brick']);
  });

  test('has the host of a declared mount until that has unmounted', () => {
    const world = createWorld(
      closed(),
      declaredFilms({}, { mounts: [{ volume, on: ['web1'], at: '/mnt/f', options: [] }] }),
    );
    expect(world.others()).toEqual(['10.0.5.21']);
    world.connected = ['10.0.5.21'];
    world.rest.declaration = { ...world.rest.declaration!, cluster: declaredFilms() };
    world.settle();
    expect([world.others(), world.warnings()]).toEqual([['10.0.5.21'], []]);
    const cluster = viewCluster(world.state(), world.pool.now);
    expect(otherHostsOf({ state: world.state(), cluster, volume: cluster.volumes[0]! })).toEqual(['web1']);
    world.connected = [];
    world.settle();
    expect(world.others()).toEqual([]);
  });

  test.each([
    ['gluster1:/films', true],
    ['gluster1:/films/shares/photos', false],
  ])('holds a former host that has mounted %s: %s', (source, isHeld) => {
    const own = ['10.0.5.21', ...servers];
    const options = {
      'auth.allow': `/(${own.join('|')}),/shares/photos(10.0.5.*)`,
      'user.mortar-hosts': own.join(),
    };
    const state = withConnected(stateWith([]), ['10.0.5.21'], source);
    const cluster = viewCluster(state, morning);
    const before = withOptions({ state, cluster, volume: cluster.volumes[0]! }, options);
    expect(accessUpdates(before).length === 0).toBe(isHeld);
  });

  test('takes no own host for a client after a failed step, and tries again within minutes', () => {
    const world = createWorld(closed(), declaredFilms());
    const declare = (tables: object) => {
      world.rest.declaration = { ...world.rest.declaration!, cluster: declaredFilms({}, tables) };
    };
    const before = world.pool.orders.length;
    world.pool.interfere = () => (world.pool.orders.length === before + 2 ? 'failed' : undefined);
    declare({ mounts: [{ volume, on: ['web1'], at: '/mnt/f', options: [] }] });
    world.settle();
    world.settle(30_000);
    expect(world.others()).toEqual(['10.0.5.21']);
    declare({});
    world.settle();
    expect([world.others(), world.plans('failed').length]).toEqual([[], 1]);
  });

  test('is set before the first start, also after a creation that has failed', () => {
    const world = createWorld({});
    world.pool.cluster.volumes.films!.status = 'created';
    world.rest.declaration = { cluster: declaredFilms(), changedAt: 0, consents: [] };
    world.settle();
    expect([world.others(), world.pool.orders.at(-1)!.step.kind]).toEqual([[], 'start-volume']);
  });

  test('keeps the changes of clients that were made by hand', () => {
    const world = createWorld(closed('10.0.6.7'));
    world.pool.cluster.volumes.films!.options = closed('10.0.6.8');
    world.pool.cluster.servers.gluster4 = {};
    world.settle();
    expect(world.others()).toEqual(['10.0.6.8']);
  });

  test('is exported without its own hosts', () => {
    const world = createWorld(closed('10.0.6.*'));
    const [exported] = exportCluster(null, viewCluster(world.state(), world.pool.now)).cluster.volumes;
    expect([exported!.allow, Object.keys(exported!.options)]).toEqual([['10.0.6.*'], ['storage.reserve']]);
  });

  test('is not one that was made by hand', () => {
    expect(createWorld({ 'auth.allow': '10.0.*' }).pool.memory.plans.size).toBe(0);
  });
});

describe('a change of clients', () => {
  test('adds, removes and replaces them, and the declaration follows in the typed words', () => {
    const world = createWorld(closed(), declaredFilms());
    const declared = () => world.rest.declaration!.cluster.volumes[0]!.allow;
    world.allow('add', 'web1', '10.0.6.0/23');
    expect([world.others(), declared()]).toEqual([
      ['10.0.5.21', '10.0.6.*', '10.0.7.*'],
      ['web1', '10.0.6.0/23'],
    ]);
    world.allow('remove', '10.0.5.21');
    expect([world.others(), declared()]).toEqual([['10.0.6.*', '10.0.7.*'], ['10.0.6.0/23']]);
    world.allow('only', '*');
    expect([world.others(), declared(), world.warnings()]).toEqual([['*'], ['*'], []]);
    world.allow('only');
    world.settle();
    world.settle(30_000);
    expect([world.others(), declared(), world.plans('done').length]).toEqual([[], [], 5]);
  });

  test('keeps the clients of shares and other directories', () => {
    const world = createWorld({ 'auth.allow': '/(10.0.*),/sub(web),/shares/a(10.1.0.1)' });
    world.allow('add', '10.2.0.1');
    expect(world.list()).toBe(
      '/(10.0.*|10.2.0.1|127.0.0.1|gluster1|gluster2|gluster3),/sub(web),/shares/a(10.1.0.1)',
    );
  });

  test.each([
    ['remove', '10.0.6.9', '10.0.6.9 is not a client of films'],
    ['remove', '10.0.7.1', '10.0.7.1 would still be admitted'],
    ['remove', '10.0.7.0/25', '10.0.7.0/25 would still be admitted'],
    ['remove', 'gluster2', 'gluster2 would still be admitted'],
    ['add', '10.0.6.7/24', 'has bits beyond its prefix'],
    ['add', 'wbe1', 'wbe1 is not a declared host'],
  ] as const)('%s %s is refused', (change, client, sentence) => {
    const { decision } = createWorld(closed('10.0.6.7', '10.0.7.*'), hosts).ask(change, client);
    expect(decision).toMatchObject({ kind: 'blocked', sentence: expect.stringContaining(sentence) });
  });

  test('points to the declaration for a client that only it has, as after a restore', () => {
    const world = createWorld(closed());
    world.rest.declaration = { cluster: declaredFilms({ allow: ['10.0.6.9'] }), changedAt: 0, consents: [] };
    expect(world.ask('remove', '10.0.6.9').decision.sentence).toContain(
      'only the declaration admits 10.0.6.9',
    );
  });

  test('removes a name that was listed by hand', () => {
    const world = createWorld(closed('web9.example.org'));
    world.allow('remove', 'web9.example.org');
    expect(world.others()).toEqual([]);
  });

  test('by the option keeps a negated pattern as it is typed', () => {
    const world = createWorld(closed());
    world.approve(
      world.preview({ kind: 'change-options', volume, options: { 'auth.allow': '!10.0.6.*' } }).plan!,
    );
    expect(world.others()).toEqual(['!10.0.6.*']);
  });

  test('is refused if the list would crash glusterd', () => {
    const { decision } = createWorld(closed()).ask('add', ...[1, 2, 3, 4].map((n) => `10.0.${n}.0/25`));
    expect(decision).toMatchObject({
      kind: 'blocked',
      sentence: expect.stringContaining('GlusterFS takes 4000'),
    });
  });

  test('does not pass for closing an open volume', () => {
    expect(createWorld({}).ask('add', '10.0.6.7').decision.sentence).toContain(
      'mortar volume allow films --only',
    );
  });
});

describe('an open volume', () => {
  test('can be one with a pattern that matches every address', () => {
    expect(createWorld({ 'auth.allow': '?*' }).warnings()).toEqual(['any host can mount films']);
  });

  test.each([{}, { 'auth.allow': '*' }, { 'auth.allow': '*,gluster1' }, { ...closed('*') }])(
    'with %j gets a warning and a proposal, and stays open',
    (options) => {
      const world = createWorld(options);
      expect([world.warnings(), world.plans('proposed').length]).toEqual([['any host can mount films'], 1]);
      expect(world.others()).toEqual(['*']);
    },
  );

  test('keeps the clients that were seen, also one that is switched off by now', () => {
    const world = createWorld({}, declaredFilms());
    for (const address of ['10.0.6.7', '10.0.5.21']) {
      world.connected = [address];
      world.settle();
    }
    const [proposal, ...others] = world.plans('proposed');
    expect([proposal!.risks![0]!.sentence, others]).toEqual([
      expect.stringContaining('only the servers, web1 and 10.0.6.7 may'),
      [],
    ]);
    world.approve(proposal!);
    expect([world.others(), world.warnings()]).toEqual([['10.0.5.21', '10.0.6.7'], []]);
    expect(world.rest.declaration!.cluster.volumes[0]!.allow).toEqual(['web1', '10.0.6.7']);
  });

  test.each([
    ['*', 'gluster1:/films', ['10.0.5.21']],
    ['*', 'gluster1:/films/sub', ['10.0.5.21']],
    ['/(*),/shares/photos(10.0.5.*)', 'gluster1:/films', ['10.0.5.21']],
    ['/(*),/shares/photos(10.0.5.*)', 'gluster1:/films/shares/photos', []],
  ])('with the list %s, and an agent that reports a mount of %s, keeps %j', (allow, source, kept) => {
    const state = withConnected(stateWith([], { allow }), ['10.0.5.21'], source);
    const cluster = viewCluster(state, morning);
    expect(seenClients({ state, cluster, volume: cluster.volumes[0]! })).toEqual(kept);
  });

  test('does not give the client of one share the whole volume', () => {
    const world = createWorld({ 'auth.allow': '/(*|gluster1|gluster2|gluster3),/shares/photos(10.0.5.*)' });
    world.connected = ['10.0.5.9', '10.0.6.7'];
    world.settle();
    world.approve(world.plans('proposed')[0]!);
    expect(world.list()).toBe('/(10.0.6.7|127.0.0.1|gluster1|gluster2|gluster3),/shares/photos(10.0.5.*)');
  });

  test('can be declared open, unless it has a share with clients', () => {
    const world = createWorld({}, declaredFilms({ allow: ['*'] }));
    expect([world.warnings(), world.list()]).toEqual([[], undefined]);
    world.rest.shares = [photos];
    world.settle();
    expect(world.warnings()).toEqual(['any host can mount films, and so reach the files of photos']);
  });

  test('is closed by the plan of its first share, and can be opened again', () => {
    const world = createWorld({}, declaredFilms({ allow: ['*'] }));
    world.connected = ['10.0.6.7'];
    const state = world.state();
    const preview = previewShare(state, viewCluster(state, world.pool.now), {
      kind: 'create',
      share: photos,
      mayHaveFiles: false,
    });
    if (!preview.ok) throw new Error(preview.sentence);
    expect(preview.risks[0]).toMatchObject({
      code: 'volume-closed',
      sentence: expect.stringContaining('and 10.0.6.7 may'),
    });
    world.rest = { ...world.rest, shares: preview.sharing.shares, shareChanges: preview.sharing.changes };
    world.settle();
    world.settle(30_000);
    const lists = world.pool.orders.flatMap(({ step }) =>
      'value' in step && step.option === 'auth.allow' ? step.value : [],
    );
    expect(lists).toEqual([
      expect.stringMatching(/^\/\([^*]*10\.0\.6\.7[^*]*\),\/shares\/photos\(10\.0\.5\.\*\)$/),
    ]);
    expect([world.warnings(), world.rest.declaration!.cluster.volumes[0]!.allow]).toEqual([[], ['10.0.6.7']]);
    world.allow('only', '*');
    world.settle();
    world.settle(30_000);
    expect(world.others()).toEqual(['*']);
  });
});
