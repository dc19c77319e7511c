// A NATS that is another program’s, with the lines of `mortar nats-config` in its configuration: it lets in members alone, and puts out
// who is retired.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createBusAuthority, createBusKeys, tlsLine } from '../../../coordinator/link/bus-authority.ts';
import { ownCertificate } from '../../../coordinator/trust/certificate.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Bus } from '../../../shared/runtime/bus.ts';
import type { BusAccess } from '../../../shared/runtime/bus-access.ts';
import { connectNatsBus } from '../../../shared/runtime/nats-bus.ts';
import { createNkey } from '../../../shared/runtime/nkey.ts';
import { makeMembership } from '../../support/bus/make-membership.ts';
import { type NatsServerProcess, natsServerProcess } from '../../support/bus/nats-server-process.ts';
import { openAuthority } from '../../support/bus/open-authority.ts';
import { whenConnected } from '../../support/bus/when-connected.ts';
import { type LogRecord, recordLog } from '../../support/runtime/log-recorder.ts';

const authority = createBusAuthority(createBusKeys());
let directory: string;
let nats: NatsServerProcess;
let access: BusAccess;
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-foreign-nats-'));
  const { membership } = makeMembership({
    authority: { ...openAuthority, serverLines: authority.serverLines },
  });
  const printed = await membership.natsConfig();
  const certificate = await ownCertificate(join(directory, 'tls'), []);
  const path = join(directory, 'nats-server.conf');
  const text = printed.replace('/var/lib/nats/mortar', join(directory, 'jwts'));
  await writeFile(path, `server_name: theirs\n${text}${tlsLine(certificate)}\n`);
  nats = await natsServerProcess(['--config', path]);
  await nats.start();
  access = { servers: [`tls://127.0.0.1:${nats.port}`], certificate: certificate.certificatePem };
});
afterAll(async () => {
  await nats?.kill();
  await rm(directory, { recursive: true });
});

async function dial(user?: BusAccess['user']): Promise<{ bus: Bus; records: LogRecord[] }> {
  const { log, records } = recordLog();
  const own = user === undefined ? access : { ...access, user };
  return { bus: await connectNatsBus({ access: own, name: 'test', log }), records };
}

test('a member gets in, a stranger does not, and who is retired is put out', async () => {
  const server = 'g1' as ServerName;
  const { seed, publicKey } = createNkey('User');
  const jwt = await authority.admit(server, publicKey, Date.now() + 600_000);
  const member = await dial({ seed, jwt });
  const stranger = await dial();
  try {
    await whenConnected(member.bus);
    await expect.poll(() => JSON.stringify(stranger.records)).toMatch(/authoriz|authentic|write after end/i);
    expect(stranger.bus.isConnected()).toBe(false);
    await authority.revoke(access, [{ publicKey, server, joinedAt: 0, retiredAt: Date.now() }]);
    await whenConnected(member.bus, false);
  } finally {
    await member.bus.close();
    await stranger.bus.close();
  }
});
