// Tests each finding on real servers: the problem is created, the first line of `mortar health` must name its cause, and the remedy must
// fix it exactly as printed. Cases share a pool and must leave it healthy; after a failure a new pool is booted. Cases for other findings
// go into remedies/.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { followRemedy, isCommand, readHealth } from '../machinery/operator/follow-remedy.ts';
import { wantsAllCases } from '../machinery/shortcuts.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { ofBricks } from './of-bricks.ts';
import { ofDisks } from './of-disks.ts';
import { ofNetwork } from './of-network.ts';
import { ofServers } from './of-servers.ts';
import { ofVolumes } from './of-volumes.ts';
import { hasNoRunningPlan, mebibyte, type Servers } from './trouble.ts';

/** The order matters: some cases leave a server outside of the pool or a brick in another place, and later cases rely on that. */
const troubles = [...ofBricks, ...ofVolumes, ...ofServers, ...ofDisks, ...ofNetwork];
const tried = troubles.filter(({ isLong = false }) => !isLong || wantsAllCases());

describeLab('what is wrong is named by its cause, and what is said to help does', () => {
  let mortar: MortarLab;
  let isLeftWell = true;
  const servers = () => mortar.lab.servers as unknown as Servers;
  const isWell = async () => (await readHealth(mortar)).firstLine.startsWith('OK ');

  async function failWithHealth(error: Error): Promise<never> {
    const { findings } = await readHealth(mortar);
    // Tells a false finding from a process that has really ended.
    const { stdout } = await mortar.lab
      .server(1)
      .run(['timeout', '10', 'gluster', 'volume', 'status', 'films'])
      .catch(() => ({ stdout: '' }));
    throw new Error(
      `${error.message}; the findings are ${JSON.stringify([...findings])}; Gluster shows: ${stdout.replaceAll(/\s+/g, ' ')}`,
      { cause: error },
    );
  }

  async function start(): Promise<void> {
    mortar = await startMortarLab({ name: 'remedies', servers: 4, diskSizeBytes: 400 * mebibyte });
    // The unit may only start six times per hour.
    await Promise.all(
      mortar.lab.servers.map((server) =>
        server.sh(`mkdir -p /etc/systemd/system/glusterd.service.d
          printf '[Unit]\\nStartLimitIntervalSec=0\\n' >/etc/systemd/system/glusterd.service.d/often.conf; systemctl daemon-reload
          printf '#!/bin/sh\\nexec /usr/lib/mortar/bin/node /usr/lib/mortar/agent.mjs "$@"\\n' >/usr/sbin/mortar-agent; chmod +x /usr/sbin/mortar-agent`),
      ),
    );
    await makeVolume(servers(), { name: 'films', shape: 'replica 3', slot: '/bricks/b1' });
    await makeVolume(servers().slice(2), { name: 'big', shape: 'distribute', slot: '/bricks/b2' });
    await mortar.until('all to be well', isWell);
  }

  beforeAll(start);
  afterAll(() => mortar?.stop());

  // Retried once, because other events on a busy machine may interfere.
  test.each(tried)(
    '$what',
    { retry: 1 },
    async ({ provoke, finding, says, consequences = [], byHand, afterwards, isMild, needsNewPool }) => {
      const isUsable = isLeftWell && needsNewPool !== true;
      isLeftWell = false;
      if (!isUsable) await mortar.stop().then(start);
      await provoke(servers(), mortar);
      const found = await mortar
        .until(
          finding,
          async () => {
            const { firstLine, findings } = await readHealth(mortar);
            const lines = findings.get(finding) ?? [];
            // Servers report one after the other, and the command may depend on the last report.
            const isWhole =
              consequences.every((one) => lines.some((line) => one.test(line))) &&
              (byHand !== undefined || lines.some(isCommand));
            return (
              lines.length > 0 &&
              isWhole &&
              says.test(isMild ? (lines[0] ?? '') : firstLine) && { firstLine, lines }
            );
          },
          60_000,
        )
        .catch(failWithHealth);
      if (isMild !== true) expect(found.firstLine).toMatch(/^(CRITICAL|WARNING) /);
      if (byHand === undefined) await followRemedy(mortar, finding.split(' ')[1] ?? '', found.lines);
      else await byHand(servers(), mortar);
      const isGone = async () => !(await readHealth(mortar)).findings.has(finding);
      await mortar
        .until('all to be well again', async () => (await isWell()) && (await isGone()), 120_000)
        .catch(failWithHealth);
      // A replacement restarts its new brick, and the next case must not interrupt that.
      await mortar.until('all plans to end', () => hasNoRunningPlan(mortar), 120_000);
      await afterwards?.(servers());
      isLeftWell = true;
    },
  );
});
