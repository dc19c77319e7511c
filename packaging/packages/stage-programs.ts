// Creates the content of the packages mortar-agent, mortar-coordinator and mortar-cli: the bundled programs, their start scripts and units,
// and the documentation.
import { chmod, cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { programNames } from '../bundle.ts';
import { buildFiles, programFor } from './build-files.ts';

/** The units, and the names under which debhelper installs them. */
const units = {
  'mortar-agent.path': 'mortar-agent.path',
  'mortar-agent.service': 'mortar-agent.service',
  'mortar-privileged.service': 'mortar-agent.mortar-privileged.service',
  'mortar-retired.service': 'mortar-agent.mortar-retired.service',
  'mortar-s3.service': 'mortar-agent.mortar-s3.service',
  'mortar-coordinator.service': 'mortar-coordinator.service',
  'mortar-etcd.path': 'mortar-coordinator.mortar-etcd.path',
  'mortar-etcd.service': 'mortar-coordinator.mortar-etcd.service',
  'mortar-nats.path': 'mortar-coordinator.mortar-nats.path',
  'mortar-nats.service': 'mortar-coordinator.mortar-nats.service',
};

/** Settings for the units of other packages. */
const forOthers = ['glusterd.service.d', '50-mortar-agent.preset', '50-mortar-coordinator.preset'];

/** The user commands and their programs. */
const commands = { 'bin/mortar': 'mortar', 'sbin/mortar-agent': 'agent' };

/** Manual pages that are not generated from a program. */
const pages = ['mortar-agent.8', 'mortar-agent.toml.5', 'mortar-coordinator.8', 'mortar-coordinator.toml.5'];

/** Creates the files of the three packages in `tree`, next to its debian/. */
export async function stagePrograms(tree: string, suffix: string): Promise<void> {
  await buildFiles(programNames, tree, suffix);
  for (const name of programNames) {
    const path = join(tree, `${name}.mjs`);
    // Node is called by its path, so a first line with another interpreter would be misleading.
    await writeFile(path, (await readFile(path, 'utf8')).replace(/^#!.*\n/, ''));
    await chmod(path, 0o644);
  }
  for (const [unit, name] of Object.entries(units)) {
    await cp(join(import.meta.dirname, '../systemd', unit), join(tree, 'debian', name));
  }
  for (const name of forOthers) {
    await cp(join(import.meta.dirname, '../systemd', name), join(tree, name), { recursive: true });
  }
  await cp(join(import.meta.dirname, '../../agent/s3'), tree, { recursive: true });
  for (const [path, program] of Object.entries(commands)) {
    await mkdir(join(tree, path, '..'), { recursive: true });
    const text = `#!/bin/sh\nexec /usr/lib/mortar/bin/node /usr/lib/mortar/${program}.mjs "$@"\n`;
    await writeFile(join(tree, path), text, { mode: 0o755 });
  }
  for (const page of pages) await cp(join(import.meta.dirname, '../documentation', page), join(tree, page));
  await cp(join(import.meta.dirname, '../documentation/guide'), join(tree, 'guide'), { recursive: true });
  await cp(join(import.meta.dirname, '../prometheus'), join(tree, 'prometheus'), { recursive: true });
  for (const shell of ['bash', 'zsh', 'fish']) {
    const parts: string[] = [];
    await programFor((part) => parts.push(part)).parseAsync(['completion', shell], { from: 'user' });
    await writeFile(join(tree, `mortar.${shell}`), parts.join(''));
  }
}
