// Upgrades a pool from the packages of the previous release, the coordinator first, while a volume is written to and expanded.
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { PlanView } from '../../../coordinator/api/views/plan-view.ts';
import { writeAptIndex } from '../../../packaging/packages/apt-index.ts';
import { buildPrograms, buildRuntime } from '../../../packaging/packages/build-packages.ts';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { expectVerified } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { createLab, type Lab } from '../machinery/lab.ts';
import { installByHand } from '../machinery/operator/install-by-hand.ts';
import { waitFor } from '../machinery/wait.ts';
import { planLimitMs } from '../mortar.ts';

/** The commit of Mortar 0.3.0. */
const previousRelease = 'f56c6e59';
const root = join(import.meta.dirname, '../../..');
const mebibyte = 1024 ** 2;
const slots = ['/bricks/b1', '/bricks/b2'];
const writer = '/usr/lib/mortar/bin/node /usr/local/lib/writer.ts';
const run = promisify(execFile);

/** Builds its packages with its own code, in `tree`. */
async function buildPreviousRelease(tree: string, dist: string): Promise<void> {
  mkdirSync(tree);
  await run('sh', ['-c', `git archive ${previousRelease} | tar -x -C "$0"`, tree], { cwd: root });
  for (const name of ['node_modules', '.cache']) symlinkSync(join(root, name), join(tree, name));
  const script = `const { buildPrograms, buildRuntime } = await import('./packaging/packages/build-packages.ts');
    await buildPrograms(process.argv[1], { compression: 'none' });
    await buildRuntime(process.argv[1], { compression: 'none' });`;
  await run(process.execPath, ['--input-type=module', '--eval', script, dist], { cwd: tree });
}

describeLab('a pool with the packages of the previous release', () => {
  let packages: string;
  let lab: Lab;
  beforeAll(async () => {
    packages = mkdtempSync(join(tmpdir(), 'mortar-upgrade-'));
    const dist = join(packages, 'dist');
    await Promise.all([
      buildPreviousRelease(join(packages, 'previous'), dist),
      buildPrograms(join(packages, 'new'), { compression: 'none' }),
    ]);
    await buildRuntime(join(packages, 'new'), { compression: 'none' });
    for (const each of [dist, join(packages, 'new')]) await writeAptIndex(each);
    const program = join(import.meta.dirname, '../machinery/clients/writer.ts');
    lab = createLab({
      ...{ name: 'release-upgrade', servers: 3, disks: slots.length, diskSizeBytes: 400 * mebibyte },
      layout: { hosts: 'addresses' },
      binds: [
        { host: dist, server: '/opt/dist', readOnly: true },
        { host: join(packages, 'new'), server: '/packages', readOnly: true },
        { host: program, server: '/usr/local/lib/writer.ts', readOnly: true },
      ],
    });
    await lab.start();
    for (const server of lab.servers) {
      for (const [index, mountPoint] of slots.entries()) await server.formatDisk(index + 1, mountPoint);
      await server.sh('rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*');
    }
    await installByHand(lab.servers);
    for (const server of lab.servers)
      await server.sh(
        `printf '[[slots]]\\npath = "${slots[1]}"\\n' >>/etc/mortar/agent.toml; systemctl restart mortar-privileged mortar-agent`,
      );
  });
  afterAll(async () => {
    await lab?.stop();
    rmSync(packages, { recursive: true, force: true });
  });

  const sh = (script: string) => lab.server(1).sh(script);
  /** `mortar health` ends with 2 while there is a warning. */
  const ask = async (command: string) => JSON.parse(await sh(`mortar ${command} --json || [ $? = 2 ]`));

  async function expansion(): Promise<PlanView> {
    // Each call starts Node.
    await sleep(1_000);
    const { id } = (await ask('plans')).items.find(({ goal }: PlanView) => goal === 'grow');
    const plan: PlanView = await ask(`plan show ${id}`);
    expect(plan.status, JSON.stringify(plan.steps)).toMatch(/^(running|done)$/);
    return plan;
  }

  async function untilHeldFor(hosts: string): Promise<void> {
    const why = `on hold: mortar-agent on ${hosts} must first have the release of the coordinator`;
    const { steps } = await waitFor(`the plan to wait for ${hosts}`, planLimitMs, async () => {
      const plan = await expansion();
      expect(plan.status).toBe('running');
      return plan.steps.at(-1)?.progress.message === why && plan;
    });
    // The layout is fixed, and the proof was never ordered.
    expect(steps.map(({ progress }) => progress).filter(({ status }) => status !== 'done')).toMatchObject([
      { status: 'waiting', attempts: 0 },
    ]);
    const findings: Finding[] = (await ask('health')).findings;
    expect(findings.filter(({ code }) => code === 'versions-differ')).toMatchObject([
      {
        severity: 'warning',
        sentence: expect.stringContaining(`Mortar 0.3.0 runs on ${hosts},`),
        command: { text: 'mortar server install' },
      },
    ]);
  }

  test('holds its expansion until the last agent is upgraded, and loses no file', async () => {
    const policy = {
      ...{ mode: 'auto', 'level.freePercent': 50, 'target.freePercent': 60, forecast: 'none' },
      ...{ holdSeconds: 0, cooldownSeconds: 0, 'limits.maxBricks': 6, 'limits.maxGrowthsPerDay': 10 },
    };
    const settings = Object.entries(policy).map(([key, value]) => `--set ${key}=${value}`);
    await sh(`mortar policy films ${settings.join(' ')}`);
    for (const server of lab.servers)
      await server.sh("echo 'deb [trusted=yes] file:/packages ./' >/etc/apt/sources.list; apt-get update");
    await sh(
      `systemd-run --quiet --unit=clients sh -c '${writer} write /mnt/films /var/tmp/films.jsonl ${100 * mebibyte} ${mebibyte / 5} >/var/tmp/written'`,
    );
    // The upgrade stops the coordinator as soon as the bricks are added.
    await sh(
      `systemd-run --quiet --unit=upgrade sh -c 'until ls /var/lib/glusterd/vols/films/bricks | grep -q b2; do sleep 0.1; done; systemctl stop mortar-coordinator'`,
    );
    await sh('head -c 190M /dev/zero >/mnt/films/ballast');
    await waitFor('the new bricks', planLimitMs, async () => {
      await sleep(500);
      return (await lab.server(1).run(['systemctl', 'is-active', 'upgrade'])).stdout.trim() === 'inactive';
    });
    // The agent on that host shares the runtime.
    await sh(
      'apt-get install --yes --no-remove mortar-coordinator mortar-cli; systemctl start mortar-coordinator',
    );
    await untilHeldFor('gluster2 and gluster3');
    // Each turn of a maintenance takes minutes, so only the first is awaited.
    await sh("systemd-run --quiet --unit=turns mortar server maintenance --all --run 'touch /var/tmp/turn'");
    await waitFor('the first turn of the maintenance', planLimitMs, async () => {
      await sleep(1_000);
      return (await lab.server(1).run(['test', '-e', '/var/tmp/turn'])).code === 0;
    });
    await sh('systemctl stop turns; mortar server maintenance --end');

    const upgradeAgent = (number: number) =>
      lab.server(number).sh('apt-get install --yes --no-remove mortar-agent');
    await upgradeAgent(2);
    await untilHeldFor('gluster3');
    await upgradeAgent(3);
    await waitFor('the end of the plan', planLimitMs, async () => (await expansion()).status === 'done');
    expect(JSON.stringify(await ask('health'))).not.toContain('versions-differ');

    await sh('systemctl is-active clients && touch /var/tmp/films.jsonl.stop');
    const written = await waitFor('the writer to end', planLimitMs, async () => {
      await sleep(1_000);
      return sh('cat /var/tmp/written').then((answer) => answer !== '' && JSON.parse(answer));
    });
    expect(written.error).toBeNull();
    await expectVerified(sh(`${writer} verify /mnt/films /var/tmp/films.jsonl`));
  });
});
