// The mounts of a machine on a systemd that is stood in for, with a clock that is moved by hand.
import { mkdirSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import {
  createMountsPart,
  type MountsPart,
} from '../../../../../agent/privileged/configuration/mounts/mounts-part.ts';
import type { ProbeAnswer } from '../../../../../agent/privileged/configuration/mounts/probe-mount.ts';
import { createMountWatch } from '../../../../../agent/privileged/configuration/mounts/watch-mounts.ts';
import { createSystemctl } from '../../../../../agent/privileged/host/systemctl.ts';
import type { BundleMount } from '../../../../../shared/model/configuration/bundle.ts';
import { type Filesystem, systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { createOneAtATime } from '../../../../../shared/runtime/one-at-a-time.ts';
import type { RunCommand } from '../../../../../shared/runtime/run-command.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';
import { createSystemd } from './systemd-stand-in.ts';

const log = { debug() {}, info() {}, warn() {}, error() {} };

/** A machine; `stop` it when the test is over. */
export function createMachine() {
  const systemd = createSystemd();
  const clock = createManualClock(1_000_000);
  const films = systemd.place('films');
  mkdirSync(systemd.place('proc'), { recursive: true });
  /** What a mount says, or after how many ms it answers; nothing said is an answer. */
  const answers = new Map<string, ProbeAnswer | 'silence' | number>();
  const parts = new Set<MountsPart>();
  let awaitedUntil = 0;

  /** A look that begins at the end of a turn needs more time if its probe is late. */
  async function finish(work: Promise<unknown>): Promise<void> {
    const ended = work.then(() => true);
    while (!(await Promise.race([ended, setImmediate(false)])))
      await clock.advance(Math.max(0, awaitedUntil - clock.elapsed()));
  }

  return {
    systemd,
    clock,
    films,
    answers,
    create(
      filesystem: Filesystem = systemFilesystem,
      runCommand = systemd.runCommand as RunCommand,
    ): MountsPart {
      const { readMounts, unitDirectory, fstabPath } = systemd;
      const part = createMountsPart({
        ...{ filesystem, runCommand, clock, log, readMounts, unitDirectory, fstabPath },
        stateDirectory: systemd.directory,
        procDirectory: systemd.place('proc'),
        oneAtATime: createOneAtATime(clock),
        systemctl: createSystemctl(runCommand),
        watch: createMountWatch({
          findConnections: async () => new Map(),
          ...{ clock, readMounts },
          probeMount(mountPoint, limitMs) {
            const answer = answers.get(mountPoint) ?? { kind: 'answers' };
            if (typeof answer !== 'object') awaitedUntil = clock.elapsed() + 5_000;
            if (typeof answer === 'number') {
              const end: ProbeAnswer =
                answer < limitMs ? { kind: 'answers' } : { kind: 'failed', message: 'killed' };
              return new Promise((resolve) => clock.after(Math.min(answer, limitMs), () => resolve(end)));
            }
            return answer === 'silence' ? new Promise(() => undefined) : Promise.resolve(answer);
          },
        }),
      });
      parts.add(part);
      return part;
    },
    /** `part` is dead and its calls are dropped. */
    forget: (part: MountsPart) => parts.delete(part),
    mount: (over: Partial<Record<keyof BundleMount, unknown>> = {}) => {
      const usual = { volume: 'films', at: films, servers: ['alpha', 'beta'], options: ['ro'], waits: null };
      return { ...usual, ...over } as BundleMount;
    },
    /** Time passes, in which the mounts are tended as they are by themselves. */
    async pass(part: MountsPart, ms: number): Promise<void> {
      for (let left = ms; left > 0; left -= 5_000) {
        const tended = part.tend();
        await clock.advance(Math.min(left, 5_000));
        await finish(tended);
      }
    },
    async stop(): Promise<void> {
      await finish(Promise.all([...parts].map((part) => part.stop())));
      systemd.remove();
    },
  };
}

let generations = 0;

/** A new bundle with these mounts. */
export function wanted(...content: BundleMount[]) {
  generations += 1;
  return { content, generation: generations };
}

/** What the reconciler does with a bundle that was just taken; answers with the last look. */
export async function keep(part: MountsPart, wish: ReturnType<typeof wanted>) {
  for (let turn = 0; turn < 3; turn += 1) {
    if ((await part.look(wish)).kind === 'differs') await part.write(wish);
  }
  return part.look(wish);
}
