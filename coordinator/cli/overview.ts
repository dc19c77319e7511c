// `mortar --help`: the everyday commands, the nouns, and the names of all commands that neither leads to. It fits on 30 lines.
import type { Command } from 'commander';
import { commandNouns, spellings } from '../../shared/model/command-nouns.ts';
import { commandAt, nounOf } from './command-at.ts';
import { fold } from './fold.ts';

type Row = readonly [usage: string, summary: string];

const everyday: readonly Row[] = [
  ['status', 'Show a summary of the cluster'],
  ['health', 'Show problems and their remedies'],
  ['volume create NAME', 'Create and start a volume'],
  ['volume show VOLUME', 'Show space, bricks and how to mount it'],
  ['volume grow VOLUME', 'Plan the expansion of a volume'],
  ['policy [VOLUME]', 'Show or set thresholds and automatic expansion'],
  ['plan approve PLAN', 'Carry out a plan'],
  ['disk add SERVER:DEVICE', 'Format blank disks for bricks'],
  ['server maintenance SERVER', 'Take a server offline safely, as for a reboot'],
  ['repair', 'Replace a dead disk, or plan other repairs'],
  ['apply -f cluster.toml', 'Set up hosts, disks, volumes and mounts'],
  ['journal', 'Show what Mortar has done, and why'],
];

const columns = 80;

export function renderOverview(program: Command): string {
  const nouns = Object.entries(commandNouns).map(([noun, { summary }]): Row => [noun, summary]);
  return [
    'Usage: mortar [NOUN] VERB [options]\n',
    `\nEveryday commands:\n${renderRows(everyday)}`,
    `\nNouns, singular or plural ('mortar NOUN --help' lists the verbs):\n${renderRows(nouns)}`,
    fold(`More: ${otherCommands(program).join(', ')}\n`, columns),
    '\nVersion: -V, --version. Exit codes: 0 OK, 1 error, 2 attention required.\n',
  ].join('');
}

function renderRows(rows: readonly Row[]): string {
  const width = Math.max(...rows.map(([usage]) => usage.length));
  return rows.map(([usage, summary]) => `  ${usage.padEnd(width)}  ${summary}\n`).join('');
}

function otherCommands(program: Command): string[] {
  const shown = [...everyday.map(([usage]) => usage.split(' ')[0]), ...spellings.map(({ short }) => short)];
  const isShown = (name: string): boolean =>
    shown.includes(name) ||
    (nounOf(program, name)?.name() ?? '') in commandNouns ||
    commandAt(program, ['plan', name]) !== undefined;
  return program.commands.map((command) => command.name()).filter((name) => !isShown(name));
}
