// Directories stand in for the mounts of three subvolumes. The brick belongs to the last one.
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type AclProgress, compareAcls } from '../../../../../agent/privileged/work/acls/compare-acls.ts';
import { setAcl } from '../../../../lab/machinery/clients/set-acl.ts';
import { canMakeBricks, makeBrick } from '../../../../support/agent/made-brick.ts';

const parts = ['first', 'second', 'own'] as const;
/** For each subvolume, the commands that are given its copy of a directory. */
type Copies = { readonly [Part in (typeof parts)[number]]?: readonly string[] };

const [guest, colleague] = ['u::7,u:1003:5,g::5,m::5,o::0', 'u::7,u:1004:7,g::0,m::7,o::0'];
const inherited = [setAcl(guest), setAcl(guest, 'default')];
const chosen = [setAcl(colleague), setAcl(colleague, 'default')];
const mark = 'setfattr -n trusted.glusterfs.dht.mds -v 0x00000000';
const pendingMark = 'setfattr -n trusted.glusterfs.dht.mds -v 0xffffffff';

function makeVolume(directories: Record<string, Copies>, passedOn = guest) {
  const { path: brick, volumeId, sh, asClient, gfidOf } = makeBrick();
  asClient(`mkdir -p ${Object.keys(directories).join(' ')}; touch file; ln -s .. link`);
  const copyOf = (path: string, part: string): string => `../${part}/.gfid/${gfidOf(path)}`;
  for (const [path, copies] of Object.entries(directories)) {
    const lines = parts.flatMap((part) =>
      ['mkdir -p -m 750', ...(copies[part] ?? [])].map((command) => `${command} ${copyOf(path, part)}`),
    );
    sh([...lines, ...(copies.own ?? []).map((command) => `${command} ${path}`)].join('\n'));
  }
  sh(`${setAcl(passedOn, 'default')} .`);
  const bricks = parts.map((part) => ({ client: part, subvolume: part, spec: '', isArbiter: false }));
  const graph = { path: '', top: '', distribute: '', bricks };
  const mounted = new Set<string>();
  async function rootOf(part: string): Promise<string> {
    mounted.add(part);
    return join(brick, '..', part);
  }
  async function compare(isRepair: boolean, mostMs = 10_000): Promise<AclProgress> {
    let before: AclProgress = { after: null, count: 0, examples: [] };
    do
      before = await compareAcls({
        brick,
        volumeId,
        graph,
        rootOf,
        subvolume: 'own',
        isRepair,
        mostMs,
        before,
      });
    while (before.after !== null);
    return before;
  }
  const show = (path: string, part: string): string =>
    sh(`cd ${copyOf(path, part)}; stat -c %a .; getfattr -d -e hex -m posix_acl .`);
  return { compare, show, mounted, sh, copyOf };
}

describe.runIf(canMakeBricks)('the ACLs of a copy', () => {
  test.each<[string, Copies, string?]>([
    ['the original has none', { first: [mark], own: inherited }],
    [
      'the original has its own, and another mode',
      { first: [...chosen, 'chmod 2770', mark], own: inherited },
    ],
    ['no copy has the mark', { own: inherited }],
    ['the copy itself has got the mark', { own: [...inherited, mark] }],
    ['another wrong copy has got the mark', { second: [...inherited, mark], own: inherited }],
    ['a user has changed the mode since', { first: ['chmod 700'], own: [...inherited, 'chmod 700', mark] }],
    [
      'a user has set one of them since',
      { first: [setAcl(colleague)], own: [...inherited, setAcl(colleague)] },
    ],
    ['the default ACL of the parent has changed since', { second: [mark], own: inherited }, colleague],
    [
      'a default ACL without names has replaced them',
      { first: [setAcl(colleague)], own: [setAcl('u::7,g::5,o::0', 'default')] },
      'u::7,g::5,o::0',
    ],
  ])('are restored if %s', async (_, copies, passedOn) => {
    const { compare, show } = makeVolume({ d: copies }, passedOn);
    const [original, wrong] = [show('d', 'first'), show('d', 'own')];
    expect(await compare(false)).toMatchObject({ count: 1, examples: ['d'] });
    expect(show('d', 'own')).toBe(wrong);
    expect(await compare(true)).toMatchObject({ count: 0 });
    expect([show('d', 'first'), show('d', 'own')]).toEqual([original, original]);
  });

  test.each<[string, Copies]>([
    ['the original has the same', { first: [...inherited, mark], own: inherited }],
    ['a change has not reached the first subvolume', { own: [...inherited, pendingMark] }],
    ['another subvolume knows of such a change', { second: [...inherited, pendingMark], own: inherited }],
    ['the first subvolume has the inherited ones', { first: inherited, own: [...chosen, mark] }],
    ['only the default ACL is that of the parent', { own: [...inherited, setAcl(colleague), mark] }],
    ['the first subvolume lacks the directory', { first: ['rmdir'], own: inherited }],
    ['the first subvolume has a link', { first: ['rmdir', 'ln -s .'], own: inherited }],
  ])('stay if %s', async (_, copies) => {
    const { compare, show } = makeVolume({ d: copies });
    const before = show('d', 'own');
    expect([(await compare(false)).count, (await compare(true)).count]).toEqual([0, 0]);
    expect(show('d', 'own')).toBe(before);
  });

  test('are counted once over many turns', async () => {
    const paths = ['a', 'a/b', 'a/b/c', 'a/d', 'e'];
    const { compare } = makeVolume(Object.fromEntries(paths.map((path) => [path, { own: inherited }])));
    expect(await compare(false, 0)).toEqual({ after: null, count: 5, examples: ['a', 'a/b', 'a/b/c'] });
  });

  test('need no mount if there are none', async () => {
    const { compare, mounted } = makeVolume({ d: {} });
    expect([(await compare(false)).count, mounted.size]).toEqual([0, 0]);
  });

  test('do not count as right after the end of a mount', async () => {
    const { compare, sh } = makeVolume({ d: { own: inherited } });
    sh('rm -r ../first');
    await expect(compare(false)).rejects.toThrow('first');
  });
});
