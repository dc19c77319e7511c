// The exports of a gateway: written, kept while the services restart, refused with the command that helps, and finished after a kill at any
// point.
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { NfsContent } from '../../../../../shared/model/configuration/nfs-content.ts';
import type { VolumeName } from '../../../../../shared/model/names.ts';
import { killAt } from '../../kill-at.ts';
import { createGateway, exportOf, floating, type Gateway, keep, ownPath } from './gateway-stand-in.ts';

const photos = exportOf('photos');
const mail = exportOf('mail');
const both: NfsContent = { exports: [mail, photos], floating };
const one: NfsContent = { exports: [photos], floating: null };

let gateway: Gateway;
beforeEach(() => {
  gateway = createGateway();
});
afterEach(() => gateway.remove());

test('exports are added, changed and removed beside those of others', async () => {
  const part = gateway.create();
  expect(await keep(part, both)).toEqual({ kind: 'as-wanted', facts: { missing: [] } });
  expect(gateway.exported()).toEqual(['/mortar/films/mail', '/mortar/films/photos', ownPath]);
  expect(gateway.keepalived()).toContain('10.0.5.100/24 dev eth0');
  expect(gateway.commands.join('\n')).not.toMatch(/restart nfs-ganesha/);
  await keep(part, { exports: [exportOf('photos', { allow: ['10.0.6.7'] })], floating: null });
  expect(gateway.exported()).toEqual(['/mortar/films/photos', ownPath]);
  expect(gateway.textOf(photos.id)).toContain('Clients = 10.0.6.7;');
  expect([gateway.keepalived(), gateway.read('/etc/keepalived/keepalived.conf')]).toEqual([null, null]);
  await keep(part, undefined);
  expect(gateway.exported()).toEqual([ownPath]);
  expect(gateway.read('/etc/ganesha/ganesha.conf')).toMatch(/^EXPORT/);
  expect(gateway.read('/etc/ganesha/mortar.conf')).toBeNull();
});

test('the version of NFS-Ganesha is reported', async () => {
  await gateway.filesystem.mkdir('/usr/lib/ganesha', { mode: 0o755 });
  for (const name of ['libganesha_nfsd.so', 'libganesha_nfsd.so.6.5'])
    await (await gateway.filesystem.open(`/usr/lib/ganesha/${name}`, 'wx')).close();
  expect(await keep(gateway.create(), one)).toEqual({
    kind: 'as-wanted',
    facts: { missing: [], version: '6.5' },
  });
});

test('a service without other exports is restarted once, to read its parameters', async () => {
  await gateway.remove();
  gateway = createGateway('# nothing\n');
  const part = gateway.create();
  await keep(part, one);
  await keep(part, both);
  expect(gateway.commands.filter((words) => words === 'systemctl restart nfs-ganesha.service')).toHaveLength(
    1,
  );
});

test('on a server that is no gateway, no program is started, and files are looked for once', async () => {
  let reads = 0;
  const filesystem = {
    ...gateway.filesystem,
    open: (...words: Parameters<typeof gateway.filesystem.open>) => {
      reads += 1;
      return gateway.filesystem.open(...words);
    },
  };
  const part = gateway.create({ ...gateway, filesystem });
  await keep(part, undefined);
  const before = reads;
  for (let turn = 0; turn < 5; turn += 1) expect((await keep(part, undefined)).kind).toBe('as-wanted');
  expect([reads - before, gateway.commands]).toEqual([0, []]);
});

test('a share that was created again on another volume is exported from there', async () => {
  const part = gateway.create();
  await keep(part, one);
  await keep(part, { ...one, exports: [exportOf('photos', { volume: 'music' as VolumeName })] });
  expect(gateway.textOf(photos.id)).toContain('Volume = "music"');
});

test('an export that the service does not remove is told, and removed later', async () => {
  const part = gateway.create();
  await keep(part, both);
  gateway.isStubborn = true;
  expect(await keep(part, one)).toMatchObject({
    kind: 'refused',
    sentence: 'NFS-Ganesha still exports /mortar/films/mail: another export admin operation is in progress',
  });
  expect(await part.write({ content: undefined, generation: 2 })).toMatch(/^NFS-Ganesha still exports /);
  gateway.isStubborn = false;
  expect((await keep(part, undefined)).kind).toBe('as-wanted');
  expect(gateway.exported()).toEqual([ownPath]);
});

test('a service that does not respond is not restarted, because others may use it', async () => {
  const part = gateway.create();
  gateway.isSilent = true;
  expect(await part.write({ content: one, generation: 1 })).toMatch(/^nfs-ganesha.service does not respond/);
  expect(gateway.commands.join('\n')).not.toMatch(/restart/);
});

test('exports of a volume that does not respond do not hold up the rest of the configuration', async () => {
  const exports = Array.from({ length: 50 }, (_, at) => exportOf(`share-${at}`, { id: 30_000 + at }));
  const runCommand: typeof gateway.runCommand = async (command) => {
    if (command.args.includes('AddExport')) await gateway.clock.advance(3_000);
    return gateway.runCommand(command);
  };
  for (const { id } of exports) gateway.refused.add(id);
  const before = gateway.clock.elapsed();
  await gateway
    .create({ ...gateway, runCommand })
    .write({ content: { exports, floating: null }, generation: 1 });
  expect(gateway.clock.elapsed() - before).toBeLessThan(15_000);
});

describe('the running service', () => {
  test('gets back what it lost, and is started if it has stopped', async () => {
    const part = gateway.create();
    await keep(part, both);
    gateway.refused.add(photos.id);
    gateway.startGanesha();
    await part.check();
    expect(gateway.exported()).toEqual(['/mortar/films/mail', ownPath]);
    gateway.refused.clear();
    await gateway.clock.advance(5_000);
    await part.check();
    expect(gateway.exported()).toEqual(['/mortar/films/mail', '/mortar/films/photos', ownPath]);
    gateway.stopGanesha();
    await part.check();
    expect(gateway.exported()).toEqual(['/mortar/films/mail', '/mortar/films/photos', ownPath]);
  });

  test('is asked ever less often for an export that fails, and the reason is told after half a minute', async () => {
    gateway.refused.add(photos.id);
    const part = gateway.create();
    expect((await keep(part, one)).kind).toBe('as-wanted');
    for (let passed = 0; passed < 3_600; passed += 5) {
      await gateway.clock.advance(5_000);
      await part.check();
    }
    const attempts = gateway.commands.filter((words) => / AddExport /.test(words));
    expect(attempts.length).toBeGreaterThan(10);
    expect(attempts.length).toBeLessThan(25);
    expect(await part.look({ content: one, generation: 1 })).toMatchObject({
      kind: 'refused',
      sentence: expect.stringMatching(
        /^NFS-Ganesha cannot export photos \(block validation\): check that films /,
      ),
      facts: { missing: [{ share: 'photos', isWaiting: false }] },
    });
  });

  test('keeps an export whose volume is stopped, and gets no new one of such a volume', async () => {
    const part = gateway.create();
    await keep(part, one);
    const waits = 'the volume films is not started';
    const content = { exports: [exportOf('mail', { waits }), exportOf('photos', { waits })], floating: null };
    expect(await keep(part, content)).toMatchObject({
      kind: 'as-wanted',
      facts: { missing: [{ share: 'mail', isWaiting: true, reason: waits }, { share: 'photos' }] },
    });
    expect(gateway.exported()).toEqual(['/mortar/films/photos', ownPath]);
  });
});

describe('is refused', () => {
  const refusal = async (content: NfsContent) => {
    const found = await keep(gateway.create(), content);
    return found.kind === 'refused' ? found.sentence : found.kind;
  };

  test('without the packages, with the command that installs them', async () => {
    await gateway.filesystem.rm('/usr/sbin/keepalived', { force: true });
    expect(await refusal(both)).toMatch(/apt install keepalived$/);
    expect(await refusal(one)).toBe('as-wanted');
    await gateway.filesystem.rm('/usr/bin/ganesha.nfsd', { force: true });
    expect(await refusal(one)).toBe(
      'NFS-Ganesha is not installed: apt install nfs-ganesha nfs-ganesha-gluster',
    );
  });

  test('where keepalived has a configuration of others', async () => {
    gateway.put('/etc/keepalived/keepalived.conf', 'vrrp_instance mine {}\n');
    expect(await refusal(both)).toMatch(/was not written by Mortar/);
    expect(gateway.read('/etc/keepalived/keepalived.conf')).toBe('vrrp_instance mine {}\n');
  });

  test('but shares are exported and clients shut out as before while only the address has a problem', async () => {
    const part = gateway.create();
    await keep(part, both);
    gateway.put('/etc/keepalived/keepalived.conf', 'vrrp_instance mine {}\n');
    gateway.commands.length = 0;
    const allow = ['10.0.6.7'];
    const found = await keep(part, { exports: [exportOf('photos', { allow })], floating });
    await part.check();
    expect(found.kind).toBe('refused');
    expect(gateway.exported()).toEqual(['/mortar/films/photos', ownPath]);
    expect(gateway.textOf(photos.id)).toContain('Clients = 10.0.6.7;');
    expect(gateway.commands.join('\n')).not.toMatch(/keepalived/);
  });

  test('where the service lists exports by another path', async () => {
    gateway.put('/etc/ganesha/ganesha.conf', 'NFS_CORE_PARAM {\n  mount_path_pseudo = true;\n}\n');
    expect(await refusal(one)).toMatch(/sets mount_path_pseudo/);
    gateway.put('/etc/ganesha/ganesha.conf', '# mount_path_pseudo = true;\n');
    expect(await refusal(one)).toBe('as-wanted');
  });

  test('where no interface is in the network of the address', async () => {
    const content = { ...both, floating: { ...floating, address: '10.9.0.1/24' } };
    expect(await refusal(content)).toBe('no network interface has an address in the network of 10.9.0.1/24');
  });
});

describe('killed around any of its deeds', () => {
  const changes: [string, NfsContent | undefined, NfsContent | undefined, string?][] = [
    ['a new gateway', undefined, both],
    ['a new gateway without other exports', undefined, both, '# nothing\n'],
    ['other exports', both, one],
    ['a removal', both, undefined],
  ];
  test.each(changes)('%s comes to the same end', async (_, before, after, ganeshaConf) => {
    const others = ganeshaConf === undefined ? [ownPath] : [];
    for (let deed = 0; ; deed += 1) {
      for (const side of ['before', 'after'] as const) {
        const cut = createGateway(ganeshaConf);
        await keep(cut.create(), before);
        const isKilled = await killAt(cut, { deed, side }, (mortal) => {
          const part = cut.create(mortal);
          cut.forget(part);
          return keep(part, after);
        });
        if (deed % 2 === 1) cut.reboot();
        const next = cut.create();
        await next.begin();
        expect((await keep(next, after)).kind, `cut ${side} deed ${deed}`).toBe('as-wanted');
        await next.check();
        const shares = (after?.exports ?? []).map(({ share }) => `/mortar/films/${share}`);
        expect(cut.exported(), `cut ${side} deed ${deed}`).toEqual([...shares, ...others]);
        if (others.length === 0) expect(cut.hasParameters(), `cut ${side} deed ${deed}`).toBe(true);
        expect(cut.keepalived() !== null).toBe(after?.floating !== undefined && after.floating !== null);
        await cut.remove();
        if (!isKilled) {
          expect(deed).toBeGreaterThan(5);
          return;
        }
      }
    }
  });
});
