// Values as people write them, for each kind: what is read, and what is refused with a reason.
import { parse } from 'smol-toml';
import { Type } from 'typebox';
import { Value } from 'typebox/value';
import { expect, test } from 'vitest';
import { invalidPlaces } from '../../../shared/lib/invalid-places.ts';
import { readValue } from '../../../shared/lib/read-value.ts';
import { DeclaredFirewall } from '../../../shared/model/declared/declared-firewall.ts';
import { AbsolutePath, HostName, PlanId, ServerName, VolumeName, Zone } from '../../../shared/model/names.ts';
import { Plan } from '../../../shared/model/plan/plan.ts';
import { Policy } from '../../../shared/model/policy/policy.ts';
import { MaintenanceWindow } from '../../../shared/model/policy/window.ts';
import { Tag } from '../../../shared/model/report/slot.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';

const { freePercent, freeBytes } = Policy.properties.level.properties;
const { days, from, to } = MaintenanceWindow.properties;
const Place = Type.String({ 'x-kind': 'place' });
const Network = Type.String({ 'x-kind': 'network' });
const Tags = Type.Array(Tag);
const Days = Type.Integer({ minimum: 1, maximum: 1830, 'x-kind': 'days' });
const Count = Type.Integer({ minimum: 1, maximum: 9 });

test.each([
  [ServerName, 'GLUSTER1', 'gluster1'],
  [ServerName, 'gluster1.example.org.', 'gluster1.example.org'],
  [ServerName, ' gluster1\r\n', 'gluster1'],
  [HostName, 'FD00::1', 'fd00::1'],
  [VolumeName, 'Films\n', 'Films'],
  [VolumeName, 'films/', 'films'],
  [Zone, 'dc1/rack2/', 'dc1/rack2'],
  [AbsolutePath, '/bricks/b1/', '/bricks/b1'],
  [AbsolutePath, '//bricks///b1//\n', '/bricks/b1'],
  [AbsolutePath, '/', '/'],
  [AbsolutePath, '/bricks/my disk', '/bricks/my disk'],
  [Tag, 'ssd ', 'ssd'],
  [Tag, 'bu\u0308ro', 'b\u00fcro'],
  [Tags, 'ssd', ['ssd']],
  [Tags, 'ssd, nvme', ['ssd', 'nvme']],
  [Tags, 'ssd;nvme', ['ssd', 'nvme']],
  [Tags, '["ssd"]', ['ssd']],
  [Tags, '["a;b", "c"]', ['a;b', 'c']],
  [Tags, "['ssd','nvme']", ['ssd', 'nvme']],
  [Tags, '[]', []],
  [Tags, ['ssd '], ['ssd']],
  [freePercent, '15%', 15],
  [freePercent, '15,5 %', 15.5],
  [freePercent, '12.5 %', 12.5],
  [freePercent, '15', 15],
  [freeBytes, '1.5TB', 1.5 * 1024 ** 4],
  [freeBytes, '4398046511104', 4 * 1024 ** 4],
  [freeBytes, 4096, 4096],
  [freeBytes, null, null],
  [Policy.properties.holdSeconds, '5 min', 300],
  [Policy.properties.holdSeconds, '300', 300],
  [Policy.properties.forecast, { leadTimeHours: '3d' }, { leadTimeHours: 72 }],
  [from, '6:00', '06:00'],
  [from, '6am', '06:00'],
  [from, '10:30 PM', '22:30'],
  [from, '12 am', '00:00'],
  [from, '22:00:00', '22:00'],
  [to, '24:00', '24:00'],
  [OneOf(['off', 'auto']), 'AUTO ', 'auto'],
  [MaintenanceWindow, { days: 'Mon,Tue' }, { days: ['mon', 'tue'] }],
  [days, 'Monday, thurs', ['mon', 'thu']],
  [days, 'Weekend', ['sat', 'sun']],
  [days, 'mon;tue', ['mon', 'tue']],
  [days, 'fri-mon', ['fri', 'sat', 'sun', 'mon']],
  [days, ['mon-wed', 'Tuesday'], ['mon', 'tue', 'wed']],
  [Place, 'films/', 'films'],
  [Place, 'GLUSTER1:/bricks/b1//films-1/', 'gluster1:/bricks/b1/films-1'],
  [Network, ' 10.0.5.0/255.255.255.0', '10.0.5.0/24'],
  [Network, '10.0.5.0/255.0.255.0', '10.0.5.0/255.0.255.0'],
  [Network, 'FD00::1', 'fd00::1'],
  [DeclaredFirewall, { allow: ['10.9.0.0/255.255.0.0'] }, { allow: ['10.9.0.0/16'] }],
  [PlanId, 'grow-films-20261220t191802z\n', 'grow-films-20261220t191802z'],
  [Count, '3', 3],
  [Nullable(Type.Boolean()), 'Yes', true],
  [Type.String({ 'x-kind': 'date' }), ' 2026/12/1', '2026-12-01'],
  [Type.String({ 'x-kind': 'date' }), '12/1/2026', '12/1/2026'],
  [Type.Record(Type.String(), Type.String()), { a: { b: 5 }, 'c.d': 'x' }, { 'a.b': '5', 'c.d': 'x' }],
  [Type.Record(Type.String(), Type.String()), { a: { b: true }, c: false }, { 'a.b': 'on', c: 'off' }],
  [Policy.properties.placement, { allowTags: null }, { allowTags: [] }],
  [Days, '1y', 365],
  [Days, '365 days', 365],
  [Days, 52, 52],
])('%# %s: %j is read as %j', (schema, value, expected) => {
  expect(readValue(schema, value)).toEqual(expected);
});

test('a time and a date need no quotes in TOML', () => {
  const schema = Type.Object({ at: from, on: Type.String({ 'x-kind': 'date' }) });
  expect(readValue(schema, parse('at = 22:00:00\non = 2026-12-01'))).toEqual({
    at: '22:00',
    on: '2026-12-01',
  });
});

test.each([
  [
    ServerName,
    'gluster_1',
    'must be a host name, such as gluster1 (found "gluster_1": "_" is not possible there)',
  ],
  [
    ServerName,
    // As macOS writes it, with the accent as a character of its own.
    'caf\u0065\u0301',
    'must be a host name, such as gluster1 (found "caf\u0065\u0301": "é" is not possible there)',
  ],
  [
    Zone,
    'rack 1',
    'must be a zone, outermost name first, such as dc1/rack2 (found "rack 1": a space is not possible there)',
  ],
  [
    AbsolutePath,
    'bricks/b1',
    'must be an absolute path without . or .. in it, such as /bricks/b1 (found "bricks/b1")',
  ],
  [
    AbsolutePath,
    '/bricks/../b1',
    'must be an absolute path without . or .. in it, such as /bricks/b1 (found "/bricks/../b1")',
  ],
  [freePercent, 'much', 'must be a percentage from 0 to 100 (found "much")'],
  [freePercent, '150%', 'must be a percentage from 0 to 100 (found "150%")'],
  [
    freeBytes,
    '1,500GB',
    'must be a size, such as 10GiB (found "1,500GB": it must have no comma, which has two meanings)',
  ],
  [
    freePercent,
    '1,000%',
    'must be a percentage from 0 to 100 (found "1,000%": it must have no comma, which has two meanings)',
  ],
  [
    Policy.properties.holdSeconds,
    '1,440m',
    'must be a duration, such as 5m, at most 7d (found "1,440m": it must have no comma, which has two meanings)',
  ],
  [freeBytes, '40', 'must be a size, such as 10GiB (found "40": the unit is missing)'],
  [days, 'mon,some', 'must be a list of days, such as mon,tue or mon-fri (found "mon,some")'],
  [
    Plan.properties.hash,
    'abc',
    'must be the whole hash that was shown, 64 characters from 0 to f (found "abc")',
  ],
  [Policy.properties.holdSeconds, 'soon', 'must be a duration, such as 5m, at most 7d (found "soon")'],
  [Policy.properties.cooldownSeconds, '1y', 'must be a duration, such as 5m, at most 30d (found "1y")'],
  [
    Policy.properties.holdSeconds,
    '5ms',
    'must be a duration, such as 5m, at most 7d (found "5ms": only whole seconds are possible)',
  ],
  [from, '25:00', 'must be a time such as 22:00 (found "25:00")'],
  [OneOf(['off', 'plan', 'auto']), 'on', 'must be "off", "plan" or "auto" (found "on")'],
  [Count, '10', 'must be a whole number from 1 to 9 (found 10)'],
  [Type.Array(Tag, { maxItems: 2 }), 'a,b,c', 'has 3 entries; the limit is 2'],
  [Type.String({ maxLength: 3 }), 'abcd', 'has 4 characters; the limit is 3'],
  [Type.String({ pattern: '^x', writeOnly: true }), 'secret', 'must be a string'],
])('%# %s: %j is refused with a reason, and without a pattern', (schema, value, detail) => {
  const read = readValue(schema, value);
  expect(invalidPlaces(schema, Value.Errors(schema, read), read)).toEqual([{ pointer: '', detail }]);
});

test('a value in an optional part is refused once, and a missing or an unknown one is named', () => {
  const schema = Type.Object(
    { window: Nullable(MaintenanceWindow), name: ServerName },
    { additionalProperties: false },
  );
  const value = { window: { days: ['mon'], from: 'x', to: '06:00' }, nmae: 'a' };
  expect(invalidPlaces(schema, Value.Errors(schema, value), value)).toEqual([
    { pointer: '/name', detail: 'is missing; it must be a host name, such as gluster1' },
    { pointer: '/nmae', detail: 'is not known here; did you mean name?' },
    { pointer: '/window/from', detail: 'must be a time such as 22:00 (found "x")' },
  ]);
});
