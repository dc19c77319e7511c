// Moves the coordinator to another machine with the commands of the guide: once while it runs, and once from a backup after its machine is
// lost. Prints the time from the first command until all servers are online.
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { realpath } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { bundlePrograms, programNames } from '../../../packaging/bundle.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { createLab, type Lab } from '../machinery/lab.ts';
import { layoutChoices } from '../machinery/layout.ts';
import type { Server } from '../machinery/servers/server.ts';
import { waitFor } from '../machinery/wait.ts';

const root = join(import.meta.dirname, '../../..');
const units = ['mortar-coordinator', 'mortar-privileged', 'mortar-agent'];
/** The time promised in the guide; a busy machine may take longer. */
const onlineLimitMs = 60_000;

for (const family of layoutChoices.family) {
  describeLab(`the coordinator on another machine, with ${family}`, () => {
    let programs: string;
    let lab: Lab;
    let members: Server[];
    beforeAll(async () => {
      programs = mkdtempSync(join(tmpdir(), 'mortar-machine-'));
      // The coordinator's user needs access too.
      chmodSync(programs, 0o755);
      for (const directory of ['bin', 'copied']) mkdirSync(join(programs, directory));
      await bundlePrograms(programNames, programs);
      cpSync(await realpath(join(root, 'node_modules/.bin/node')), join(programs, 'bin/node'));
      for (const part of ['package.json', 'lib', 'prebuilds'])
        cpSync(
          join(root, 'node_modules/better-sqlite3', part),
          join(programs, 'node_modules/better-sqlite3', part),
          {
            recursive: true,
          },
        );
      mkdirSync(join(programs, 'dashboard/dist'), { recursive: true });
      lab = createLab({
        ...{ name: `machine-${family}`, servers: 4, layout: { family } },
        binds: [
          { host: programs, server: '/usr/lib/mortar', readOnly: true },
          // Files that are copied between the machines.
          { host: join(programs, 'copied'), server: '/copied', readOnly: false },
        ],
      });
      await lab.start();
      members = [lab.server(1), lab.server(2)];
      await Promise.all(lab.servers.map(install));
    });
    afterAll(async () => {
      await lab?.stop();
      rmSync(programs, { recursive: true, force: true });
    });

    /** Installs the files as the packages do. */
    async function install(server: Server): Promise<void> {
      for (const unit of units)
        await server.writeFile(
          `/etc/systemd/system/${unit}.service`,
          readFileSync(join(root, `packaging/systemd/${unit}.service`)),
        );
      const directories = readFileSync(join(root, 'packaging/debian/mortar/mortar-agent.tmpfiles'));
      await server.writeFile('/usr/lib/tmpfiles.d/mortar-agent.conf', directories);
      for (const [command, program] of [
        ['mortar', 'mortar'],
        ['mortar-agent', 'agent'],
      ])
        await server.writeFile(
          `/usr/sbin/${command}`,
          `#!/bin/sh\nexec /usr/lib/mortar/bin/node /usr/lib/mortar/${program}.mjs "$@"\n`,
          0o755,
        );
      await server.writeFile('/etc/mortar/coordinator.toml', '');
      await server.writeFile('/etc/mortar/agent.toml', `name = "${server.name}"\n`);
      await server.sh(
        'useradd --system --user-group mortar-coordinator; systemd-tmpfiles --create mortar-agent.conf; systemctl daemon-reload',
      );
    }

    /** Resolves when both servers have reported to the coordinator on `server`. Returns the seconds since `beganAt`. */
    async function online(server: Server, beganAt: number): Promise<number> {
      await waitFor('both servers to be online', onlineLimitMs, async () => {
        const { code, stdout } = await server.run(['mortar', 'servers', '--json']);
        if (code !== 0) return false;
        const { items } = JSON.parse(stdout) as { items: { isFresh: boolean }[] };
        return items.length === members.length && items.every(({ isFresh }) => isFresh);
      });
      return Math.round((performance.now() - beganAt) / 100) / 10;
    }

    test('has its servers back within seconds, after a move and after a restore', async () => {
      const [first, second] = [lab.server(3), lab.server(4)];
      // Both machines have a coordinator with its own keys and certificate.
      for (const server of [first, second])
        await server.sh('systemctl enable --quiet --now mortar-coordinator');
      const line = await first.sh('mortar join-token create --uses 2');
      for (const member of members)
        await member.sh(`${line}systemctl enable --quiet --now mortar-privileged mortar-agent`);
      await online(first, 0);
      await first.sh('mortar token create grafana');

      let beganAt = performance.now();
      await first.sh(
        `mortar move ${second.address} >&2 && tar -cC /var/lib mortar-coordinator >/copied/state.tar`,
      );
      await second.sh('cd /var/tmp && tar -xf /copied/state.tar && mortar restore mortar-coordinator');
      const moved = await online(second, beganAt);
      expect(await second.sh('mortar token list')).toContain('grafana');
      expect(await second.sh('mortar findings')).not.toContain('changes-frozen');

      const { file } = JSON.parse(await second.sh('mortar backup --json'));
      await second.sh(`cp ${file} /copied/backup.db`);
      await second.powerCut();
      // The restore starts only after the servers have noticed the loss.
      const connections = (member: Server) => member.sh('ss -Htn state established dport = :7482');
      await waitFor('the loss to be noticed', onlineLimitMs, async () =>
        (await Promise.all(members.map(connections))).every((listed) => listed === ''),
      );
      beganAt = performance.now();
      const said = await first.sh('mortar restore /copied/backup.db');
      const [, command = ''] = /\n {2}(ip address add .*)\n/.exec(said) ?? [];
      expect(command).toContain(second.address);
      await first.sh(command);
      await first.sh('mortar server confirm --all');
      const restored = await online(first, beganAt);
      const files = 'intents.db cache.db tls/key.pem';
      expect(await first.sh(`cd /var/lib/mortar-coordinator && stat --format %a ${files}`)).toBe(
        '600\n600\n600\n',
      );
      writeFileSync(process.stdout.fd, `all servers online after: move ${moved} s, restore ${restored} s\n`);
    });
  });
}
