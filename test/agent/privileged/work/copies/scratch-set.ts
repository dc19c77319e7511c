// Runs the repairs on real directories, which stand for bricks and for mounts. The labs of lab/remedies have real ones.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { vi } from 'vitest';
import { describeEntries } from '../../../../../agent/privileged/brick/describe-entries.ts';
import type { VolumeInfo } from '../../../../../agent/privileged/gluster/parse-volume-info.ts';
import { runStep, type StepResult } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import type { Work } from '../../../../../agent/privileged/work/copies/executor/work.ts';
import { type RepairEdges, runRepair } from '../../../../../agent/privileged/work/copies/run-repair.ts';
import { present } from '../../../../../shared/lib/assert.ts';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import type { Step } from '../../../../../shared/model/plan/step.ts';
import { type Clock, systemClock } from '../../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { type RunCommand, runCommand } from '../../../../../shared/runtime/run-command.ts';
import { gfidOf } from '../../../../support/reports/inspected-state.ts';
import { type ScratchBrick, scratchBrick } from '../../brick/entries/scratch-brick.ts';
import { clientVolfile } from '../../gluster/client-volfile.ts';

/** The task of the reader runs in this process, with these edges. `gluster` accepts each request. */
export function withRepairs(edges: RepairEdges): VerbEdges {
  const stdout = '<cliOutput><opRet>0</opRet><opErrno>0</opErrno><opErrstr/></cliOutput>';
  const accepted = { code: 0, signal: null, stdout, stderr: '', isTimedOut: false, durationMs: 0 };
  const runCommand: RunCommand = async (command) =>
    command.file === 'gluster' ? accepted : edges.runCommand(command);
  const runTask = (task: 'repair' | 'describe', input: never) =>
    task === 'describe'
      ? describeEntries(input)
      : runRepair(JSON.parse(JSON.stringify(input)), { ...edges, runCommand });
  return { ...edges, runTask } as unknown as VerbEdges;
}

/** For a part of a step on the first brick of a pair of the volume films. The directories `own`, `other` and `mount` beside it are its mounts. */
export function workOn({ brick, edges }: ScratchBrick, more: Partial<Work> = {}): Work {
  const brickNamed = (client: string) => ({ client, subvolume: 'set', spec: client, isArbiter: false });
  const own = brickNamed('own');
  const work: Work = {
    ...edges,
    ...{ volume: 'films', isDispersed: false, needed: 1, hasTimes: true, reserve: undefined },
    ...{ server: 'gluster1', brick, own, clock: systemClock },
    graph: { path: '', top: 'mount', distribute: 'mount', bricks: [own, brickNamed('other')] },
    rootOf: async (part) => `${brick}/../${part}`,
    withNewMounts: (use) => use(work),
    requestHeal: async () => null,
    ...more,
  };
  return work;
}

/** Calls `event` before the sync with `number`, counted from 1. Each saving and each deletion ends with one. */
export function beforeSync(number: number, event: () => unknown): Disposable {
  const { open } = systemFilesystem;
  let count = 0;
  return vi.spyOn(systemFilesystem, 'open').mockImplementation(async (...args) => {
    if (++count === number) await event();
    return open(...args);
  });
}

const shapes = {
  distributed: { replicaCount: 1, disperseCount: 0, redundancyCount: 0 },
  pair: { replicaCount: 2, disperseCount: 0, redundancyCount: 0 },
  dispersed: { replicaCount: 1, disperseCount: 3, redundancyCount: 1 },
};

/** `named PATH NUMBER [PARENT]` adopts an entry, and adds the place in which a mount finds its gfid. */
const prelude = `mkdir .gfid; ln -s ../../.. .glusterfs/00/00/$(gfid 1)
for name in gfid glusterfs.volume-id; do setfattr -n trusted.$name -v $(printf 0x%032d 1) .; done
named() { adopt "$@"; if [ -d $1 ]; then mkdir .gfid/$(gfid $2); else ln $1 .gfid/$(gfid $2); fi; }`;

/** Each setup is the script of one brick. */
export function scratchSet(shape: keyof typeof shapes, ...setups: string[]) {
  const bricks = setups.map((setup) => scratchBrick(`${prelude}\n${setup}`));
  const brickAt = (position: number) => present(bricks[position], 'a brick');
  const volume = {
    name: 'vol1',
    id: gfidOf(1),
    ...shapes[shape],
    bricks: bricks.map(({ brick }, at) => ({ host: `gluster${at + 1}`, path: brick, isArbiter: false })),
    options: {},
  } as VolumeInfo;
  const storeDirectory = join(brickAt(0).brick, '..');
  mkdirSync(join(storeDirectory, 'vols/vol1'), { recursive: true });
  writeFileSync(join(storeDirectory, 'vols/vol1/trusted-vol1.tcp-fuse.vol'), clientVolfile(volume));
  /** The arguments of each unit that was started. Its script runs here. */
  const units: (readonly string[])[] = [];
  const down = new Set<string>();
  /** A test can replace these. */
  const events = { afterArchive(): void {}, onPause(): void {} };
  let nowMs = 0;
  const clock: Clock = {
    now: () => nowMs,
    elapsed: () => nowMs,
    after(delayMs, callback) {
      nowMs += delayMs;
      events.onPause();
      callback();
      return { cancel() {} };
    },
  };
  const runHere: RunCommand = async (command) => {
    const args = command.args.slice(command.args.indexOf('/bin/sh') + 1);
    const isUnit = command.file.endsWith('/systemd-run');
    if (isUnit) units.push(args);
    const result = await runCommand(isUnit ? { ...command, file: '/bin/sh', args } : command);
    if (command.args.includes('tar')) events.afterArchive();
    return result;
  };

  /** Runs a step on the brick at `position`. */
  function run(position: number, step: object): Promise<StepResult> {
    const { brick, edges: own } = brickAt(position);
    const edges = {
      ...own,
      runCommand: runHere,
      clock,
      filesystem: systemFilesystem,
      storeDirectory,
      gluster: { readVolume: async () => volume },
      async rootOf(part: string) {
        if (down.has(part)) throw new MortarError('command-failed', `${part} cannot be mounted`);
        const position = /-client-(\d+)$/.exec(part)?.[1];
        return position === undefined ? `${brick}/../mount` : brickAt(Number(position)).brick;
      },
    };
    const place = {
      server: `gluster${position + 1}`,
      volume: 'vol1',
      volumeId: volume.id,
      path: brick,
      position,
    };
    return runStep({ ...place, ...step } as Step, withRepairs(edges));
  }

  return { run, down, events, units, brickAt, onAll: (script: string) => bricks.map(({ sh }) => sh(script)) };
}
