// A described cluster lived through with the real core: what it grows by and when, and what stands in its way.
import { expect, test } from 'vitest';
import { simulate } from '../../../../coordinator/core/what-if/simulate.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import { cluster, monday, servers, share, TiB, volume } from './describe.ts';

const dayMs = 86_400_000;
/** From half full, 0.1 TiB a day: 20% free of 10 TiB on day 29, for Gluster keeps 1% back. */
const films = volume('films', { used: { percent: 50 }, growth: { kind: 'bytes', bytesPerDay: TiB / 10 } });

test('a volume grows on the day on which it falls below its level, onto the other disks', () => {
  const { growths, subvolumes, volumes, isFine } = simulate(cluster({ volumes: [films] }));
  expect(growths.map(({ day, volume: name, subvolumesAdded }) => [day, name, subvolumesAdded])).toEqual([
    [29, 'films', 1],
  ]);
  expect(growths[0]?.reasons[0]).toBe('films has 19.9% free in subvolume 1, below 20%');
  expect(growths[0]?.bricks).toEqual([
    's1:/bricks/b2/films-2',
    's2:/bricks/b2/films-2',
    's3:/bricks/b2/films-2',
  ]);
  expect(subvolumes.map(({ index, sinceDay }) => [index, sinceDay])).toEqual([
    [0, 0],
    [1, 29],
  ]);
  expect(volumes[0]?.atEnd?.sizeBytes).toBe(20 * TiB);
  expect(isFine).toBe(true);
});

test('what is written is free no more, to the byte', () => {
  const { volumes } = simulate(cluster({ days: 20, volumes: [films] }));
  expect(volumes[0]?.atEnd?.freeBytes).toBe(Math.floor(10 * TiB - 7 * TiB - 0.1 * TiB));
});

test('a forecast within the lead time grows a volume before it reaches its level', () => {
  const quick = volume('quick', {
    used: { percent: 10 },
    growth: { kind: 'bytes', bytesPerDay: 2 * TiB },
    policy: { ...defaultPolicy, forecast: { leadTimeHours: 96, minHistoryHours: 24 } },
  });
  const { growths } = simulate(cluster({ days: 4, volumes: [quick] }));
  expect(growths[0]?.day).toBe(1);
  expect(growths[0]?.reasons[0]).toContain('within the lead time of 4d');
});

test('a plan waits as long for approval as it takes, and not in mode auto', () => {
  const auto = { ...defaultPolicy, mode: 'auto' as const, limits: { ...defaultPolicy.limits, maxBricks: 6 } };
  const late = (policy = defaultPolicy): number | undefined =>
    simulate(cluster({ approvalMs: 5 * dayMs, volumes: [{ ...films, policy }] })).growths[0]?.day;
  expect([late(), late(auto)]).toEqual([34, 29]);
});

test('a volume with no room to grow says so from the day on which it requests to, until it is full', () => {
  const { stops, volumes, summary, isFine } = simulate(
    cluster({ servers: servers(3, [10]), volumes: [films] }),
  );
  expect(stops.map(({ kind, fromDay, untilDay }) => [kind, fromDay, untilDay])).toEqual([
    ['no-room', 29, null],
  ]);
  expect(stops[0]?.sentence).toContain('but there is no room to expand it');
  expect(stops[0]?.candidates).toHaveLength(3);
  expect(volumes[0]?.fullOnDay).toBe(49);
  expect(isFine).toBe(false);
  expect(summary).toBe(
    '3 servers with 1 volume, 60 days: no volume is expanded; films has no free slots from day 29 on and is full on day 49.',
  );
});

test('of two volumes that want the same disks at once, the second sees what the first has put there', () => {
  const full = (name: string) =>
    volume(name, {
      used: { percent: 97 },
      policy: {
        ...defaultPolicy,
        level: { ...defaultPolicy.level, freePercent: 55 },
        target: { freePercent: 56 },
        balance: { ...defaultPolicy.balance, mode: 'auto' },
      },
    });
  const { growths } = simulate(
    cluster({ days: 1, servers: servers(3, [10, 10, 15]), volumes: [full('a'), full('b')] }),
  );
  expect(growths.map(({ volume: name, bricks }) => [name, bricks[0]])).toEqual([
    ['a', 's1:/bricks/b2/a-2'],
    ['b', 's1:/bricks/b3/b-2'],
    ['a', 's1:/bricks/b1/a-3'],
  ]);
});

test('a limit stands in the way with its own sentence', () => {
  const policy = { ...defaultPolicy, limits: { ...defaultPolicy.limits, maxBricks: 5 } };
  const { stops } = simulate(cluster({ volumes: [{ ...films, policy }] }));
  expect(stops.map(({ kind, fromDay }) => [kind, fromDay])).toEqual([['blocked', 29]]);
  expect(stops[0]?.sentence).toContain('limits.maxBricks is 5');
});

test('mode off grows nothing, and the volume fills', () => {
  const { growths, stops, volumes } = simulate(
    cluster({ volumes: [{ ...films, policy: { ...defaultPolicy, mode: 'off' } }] }),
  );
  expect([growths, stops, volumes[0]?.fullOnDay]).toEqual([[], [], 49]);
});

test('disks and servers that come later end the request of room on their day', () => {
  const later = servers(6, [10]).map((server, index) => ({ ...server, fromDay: index < 3 ? 0 : 40 }));
  const { growths, stops } = simulate(cluster({ servers: later, volumes: [films] }));
  expect(stops.map(({ fromDay, untilDay }) => [fromDay, untilDay])).toEqual([[29, 40]]);
  expect(growths.map(({ day, bricks }) => [day, bricks[0]])).toEqual([[40, 's4:/bricks/b1/films-2']]);
  const disks = servers(3, [10, 10]).map((server) => ({
    ...server,
    disks: server.disks.map((disk, index) => ({ ...disk, fromDay: index * 33 })),
  }));
  expect(simulate(cluster({ servers: disks, volumes: [films] })).growths[0]?.day).toBe(33);
});

test('while a server is lost nothing grows, and what was held back comes when it is back', () => {
  const losses = [{ servers: ['s2' as ServerName], fromDay: 25, untilDay: 34 }];
  const { growths, stops } = simulate(cluster({ volumes: [films], losses }));
  expect(stops.map(({ kind, fromDay, untilDay }) => [kind, fromDay, untilDay])).toEqual([
    ['blocked', 29, 34],
  ]);
  expect(stops[0]?.sentence).toContain('cannot be changed now: no recent data from s2');
  expect(growths[0]?.day).toBe(34);
});

test('a volume that is made later is placed on its day, and one for which there is no room then is a stop', () => {
  const { stops, subvolumes } = simulate(
    cluster({
      volumes: [volume('later', { fromDay: 7 }), volume('never', { fromDay: 8, sizeBytes: 90 * TiB })],
    }),
  );
  expect(subvolumes.map(({ volume: name, sinceDay }) => [name, sinceDay])).toEqual([['later', 7]]);
  expect(stops.map(({ volume: name, kind, fromDay }) => [name, kind, fromDay])).toEqual([
    ['never', 'unplaced', 8],
  ]);
});

test('a volume of the first day for which there is no room is a stop too, and the others live on', () => {
  const { stops, volumes, isFine } = simulate(
    cluster({ volumes: [volume('huge', { sizeBytes: 90 * TiB }), volume('small')] }),
  );
  expect(isFine).toBe(false);
  expect(stops).toMatchObject([{ volume: 'huge', kind: 'unplaced', fromDay: 0, untilDay: null }]);
  expect(stops[0]?.sentence).toMatch(/^huge cannot be placed: /);
  expect(stops[0]?.candidates).toHaveLength(6);
  expect(volumes.map(({ name, atEnd }) => [name, atEnd?.subvolumes])).toEqual([
    ['huge', undefined],
    ['small', 1],
  ]);
});

test.each([
  ['replicate', { kind: 'replicate', members: 2 } as const, 10],
  ['arbiter', { kind: 'arbiter', members: 3 } as const, 10],
  ['disperse', { kind: 'disperse', members: 6, redundancy: 2 } as const, 40],
  ['distribute', { kind: 'distribute', members: 1 } as const, 10],
])('a volume of %s is placed, fills and grows by whole subvolumes', (_, shape, sizeTiB) => {
  const one = volume('one', {
    ...shape,
    sizeBytes: sizeTiB * TiB,
    used: { percent: 70 },
    growth: { kind: 'percent', percentPerDay: 1 },
  });
  const { growths, subvolumes, volumes } = simulate(
    cluster({ servers: servers(6, [10, 10], ['a', 'b', 'c']), volumes: [one], days: 30 }),
  );
  expect(volumes[0]?.atStart?.sizeBytes).toBe(sizeTiB * TiB);
  expect(growths.length).toBeGreaterThan(0);
  expect(subvolumes.every(({ bricks }) => bricks.length === shape.members)).toBe(true);
  expect(
    subvolumes.every(({ bricks }) => new Set(bricks.map(({ server }) => server)).size === shape.members),
  ).toBe(true);
});

test('a volume is placed and grows on the slots that its policy allows alone', () => {
  const tagged = servers(3, [10, 10, 10]).map((server) => ({
    ...server,
    disks: server.disks.map((disk, index) => ({ ...disk, tags: index === 0 ? [] : ['fast'] })),
  }));
  const placement = { ...defaultPolicy.placement, allowTags: ['fast'] };
  const { subvolumes, stops } = simulate(
    cluster({ servers: tagged, days: 130, volumes: [{ ...films, policy: { ...defaultPolicy, placement } }] }),
  );
  const slots = new Set(subvolumes.flatMap(({ bricks }) => bricks.map(({ path }) => path.split('/')[2])));
  expect([...slots].sort()).toEqual(['b2', 'b3']);
  expect(stops[0]?.candidates.map(({ reason }) => reason)).toContain(
    'it has none of the tags that the policy allows: fast',
  );
});

test('volumes that share disks fill them together', () => {
  const half = volume('half', { sizeBytes: 4 * TiB, used: { bytes: 4 * TiB } });
  const { volumes, atStart } = simulate(
    cluster({ days: 1, servers: servers(3, [10]), volumes: [half, { ...half, name: 'other' as never }] }),
  );
  expect(volumes.map(({ atStart: space }) => space?.freeBytes)).toEqual(
    [1.9, 1.9].map((size) => Math.floor(size * TiB)),
  );
  expect(atStart.overServers).toEqual({ least: 80, mean: 80, most: 80, deviation: 0 });
});

test('a full rebalance evens out what the subvolumes hold', () => {
  const policy = { ...defaultPolicy, rebalance: 'data' as const };
  const { volumes } = simulate(cluster({ days: 31, volumes: [{ ...films, policy }] }));
  expect(volumes[0]?.freePercent).toBeGreaterThan(58);
});

test('the order in which servers and volumes are described makes no difference, to the byte', () => {
  const described = cluster({
    servers: servers(8, [4, 10], ['a', 'b', 'c']),
    volumes: [
      films,
      volume('small', { sizeBytes: 2 * TiB }),
      volume('wide', { ...{ kind: 'disperse', members: 6 }, redundancy: 2 }),
    ],
  });
  const turned = {
    ...described,
    servers: described.servers.toReversed(),
    volumes: described.volumes.toReversed(),
  };
  expect(JSON.stringify(simulate(turned))).toBe(JSON.stringify(simulate(described)));
});

test('the days are counted from the start, whose weekday the maintenance window asks for', () => {
  const window = { days: ['sun' as const], from: '00:00', to: '23:00' };
  const policy = {
    ...defaultPolicy,
    mode: 'auto' as const,
    window,
    limits: { ...defaultPolicy.limits, maxBricks: 6 },
  };
  const { growths } = simulate(cluster({ volumes: [{ ...films, policy }] }));
  expect(growths.map(({ day, at }) => [day, at - monday])).toEqual([[34, 34 * dayMs]]);
});

test('the layout of a growth that was approved outside of the window is fixed within it', () => {
  const window = { days: ['wed'], from: '02:00', to: '04:00' } as const;
  const policy = { ...defaultPolicy, window: { ...window, days: [...window.days] } };
  const { growths, isFine } = simulate(cluster({ volumes: [{ ...films, policy }] }));
  const day = new Date(growths[0]?.at ?? 0).toUTCString();
  expect([growths.length, day.slice(0, 3), day.slice(17, 22), isFine]).toEqual([1, 'Wed', '02:00', true]);
});

test('a share fills by its own rate until it is full, and the volume by both', () => {
  const shares = [share('photos', { sizeBytes: 2 * TiB, usedBytes: TiB, growth: films.growth })];
  const {
    volumes,
    shares: seen,
    rebalances,
    summary,
    isFine,
  } = simulate(cluster({ days: 20, volumes: [volume('films', { shares, growth: films.growth })] }));
  expect(rebalances).toEqual([]);
  expect(seen).toEqual([
    {
      ...{ name: 'photos', volume: 'films', sizeBytes: 2 * TiB },
      ...{ usedAtStart: TiB, usedAtEnd: expect.closeTo(2 * TiB, -3), fullOnDay: 10 },
    },
  ]);
  // 10 TiB without the reserve, 2 in the share and 2 outside.
  expect((volumes[0]?.atEnd?.freeBytes ?? 0) / TiB).toBeCloseTo(5.9, 6);
  expect([summary.split('; ')[1], isFine]).toEqual(['the share photos is full on day 10.', false]);
});

test('a volume is expanded when it no longer has the space that its shares may take, and not where that is allowed', () => {
  const shares = [share('photos', { sizeBytes: 8 * TiB })];
  const shared = volume('films', { shares, growth: films.growth });
  const generous = { ...defaultPolicy, shares: { maxPercent: 200 } };
  const { growths } = simulate(cluster({ volumes: [shared] }));
  expect(growths.map(({ day }) => day)).toEqual([19]);
  expect(growths[0]?.reasons[0]).toBe('films has 8 TiB free, but its shares may take 8 TiB more');
  expect(simulate(cluster({ days: 50, volumes: [{ ...shared, policy: generous }] })).growths).toEqual([]);
});
