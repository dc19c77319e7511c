// What is wrong with declared mounts, each with its place in the file.
import { describe, expect, test } from 'vitest';
import { type DeclaredMount, mountProblems } from '../../../../shared/model/declared/declared-mounts.ts';
import { whyNotMountOption, whyNotMountPoint } from '../../../../shared/model/declared/mount-rules.ts';

const machines = [
  { name: 'alpha', aliases: ['gluster1'] },
  { name: 'web', aliases: [] },
];
const mount = (over: Partial<Record<keyof DeclaredMount, unknown>> = {}) =>
  ({ volume: 'films', on: ['web'], at: '/mnt/films', options: [], ...over }) as DeclaredMount;

const cases: [string, DeclaredMount[], string[]][] = [
  ['one that is right', [mount(), mount({ on: ['alpha'] })], []],
  [
    'a machine that is not declared',
    [mount({ on: ['web', 'beta'] })],
    ['/mounts/0/on/1 no host beta is declared; available: alpha, web'],
  ],
  [
    'an alias for a machine',
    [mount({ on: ['gluster1'] })],
    ['/mounts/0/on/0 gluster1 is an alias of alpha: use that name'],
  ],
  ['a machine that is named twice', [mount({ on: ['web', 'web'] })], ['/mounts/0/on/1 web is named twice']],
  [
    'a place that is used twice',
    [mount(), mount({ volume: 'music' })],
    ['/mounts/1/on/0 web mounts mounts[0] on /mnt/films already'],
  ],
  [
    'a place within another',
    [mount(), mount({ at: '/mnt/films/new' })],
    ['/mounts/1/on/0 on web, /mnt/films/new and /mnt/films of mounts[0] are nested'],
  ],
  [
    'a place of the system',
    [mount({ at: '/etc/films' })],
    ['/mounts/0/at nothing can be mounted there: /etc belongs to the system'],
  ],
  [
    'options that are none, or given twice',
    [mount({ options: ['ro', 'log-file=x', 'log-level=LOUD', 'ro'] })],
    [
      expect.stringMatching(
        /^\/mounts\/0\/options\/1 log-file=x is not a valid option: it must be one of acl, /,
      ),
      '/mounts/0/options/2 log-level=LOUD is not a valid option: log-level cannot be "LOUD"',
      '/mounts/0/options/3 ro is not a valid option: ro is given twice',
    ] as string[],
  ],
];
test.each(cases)('%s', (_, mounts, problems) => {
  expect(mountProblems(mounts, machines).map(({ pointer, sentence }) => `${pointer} ${sentence}`)).toEqual(
    problems,
  );
});

describe('a place', () => {
  test.each(['/mnt', '/srv/x', '/home', '/data', '/var/www', '/opt/a', '/usrlocal'])(
    '%s may be mounted on',
    (path) => {
      expect(whyNotMountPoint(path)).toBeNull();
    },
  );
  test.each([
    ['/', /root of the machine/],
    ['films', /does not begin with/],
    ['/usr', /^\/usr belongs to the system$/],
    ['/var/lib/glusterd/x', /^\/var\/lib\/glusterd belongs/],
    ['/var', /it would hide \/var\/cache/],
    [`/${'-'.repeat(100)}`, /name of 406 characters/],
  ])('%s may not', (path, why) => {
    expect(whyNotMountPoint(path)).toMatch(why);
  });
});

describe('an option', () => {
  test.each(['ro', 'noatime', 'log-level=WARNING', 'attribute-timeout=0.5', 'direct-io-mode=enable'])(
    '%s is one',
    (o) => {
      expect(whyNotMountOption(o)).toBeNull();
    },
  );
  test.each([
    ['log-file=/etc/passwd', /it must be one of/],
    ['xlator-option=a', /it must be one of/],
    ['defaults', /leave it out/],
    ['rw', /leave it out/],
    ['log-level=warning', /; write log-level=WARNING$/],
    ['__proto__', /it must be one of/],
    ['constructor=1', /it must be one of/],
    ['ro=1', /takes no value/],
    ['log-level', /needs a value/],
    ['lru-limit=-1', /cannot be/],
    ['backup-volfile-servers=evil', /Mortar sets this option itself/],
    ['', /it must be one of/],
  ])('%s is none', (option, why) => {
    expect(whyNotMountOption(option)).toMatch(why);
  });
});
