// Three servers with a volume of two subvolumes. The privileged process of the first server can be killed at any of its actions, with or
// without a power failure of the machine.
import type { DeclaredDisk } from '../../../agent/privileged/disks/disk-edges.ts';
import type { Answers } from '../../../agent/privileged/orders/socket/answer-request.ts';
import { present } from '../../../shared/lib/assert.ts';
import type { AbsolutePath, ServerName, VolumeId, VolumeName } from '../../../shared/model/names.ts';
import type { AgentConfig } from '../../../shared/protocol/agent-config.ts';
import { generateSigningKeys } from '../../../shared/protocol/signing.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { noWalk } from '../../support/agent/agent-config.ts';
import { createSimulatedPool, type SimulatedPool } from '../gluster/pool.ts';
import { createHistory } from '../history.ts';
import { runPrivileged } from '../privileged-program.ts';
import { createProcess, type SimulatedProcess } from '../process.ts';
import { createRandom } from '../random.ts';
import { createScheduler, settle } from '../scheduler.ts';
import { type CrashPoint, createDeedGate } from './deed-gate.ts';

const GiB = 1024 ** 3;
/** A task moves about one file per second, so it runs longer than a server is offline. */
const [fileCount, fileBytes] = [80, 64 * 1024 ** 2];
export const self = 'one' as ServerName;
export const names: readonly ServerName[] = [self, 'two' as ServerName, 'three' as ServerName];
/** A server outside of the pool. */
export const stranger = 'four' as ServerName;
export const signingKeys = generateSigningKeys();
export const stateDirectory = '/var/lib/mortar/privileged';
export const blankDisk: DeclaredDisk = {
  mountPoint: '/bricks/b5' as AbsolutePath,
  device: '/dev/vdf' as AbsolutePath,
  hasPartition: false,
  sizeBytes: null,
  serial: null,
};
const publicKeyPath = '/etc/mortar/coordinator.pub';

/**
 * What is lost with the process: nothing, or after a power failure the unsynced file names, the unsynced file contents, or some of both.
 */
export type Loss = 'nothing' | 'names' | 'texts' | 'some';

export const losses: readonly Loss[] = ['nothing', 'names', 'texts', 'some'];

/** The random number after a power failure, which determines how many names and how much of the contents are lost. */
const chanceOf = { names: 0.999_999, texts: 0, some: 0.5 } as const;

export interface Run {
  readonly process: SimulatedProcess;
  readonly deeds: readonly string[];
  /** The request handlers of the process, once it has started. */
  readonly answers: Promise<Answers>;
}

export interface CrashWorld {
  readonly pool: SimulatedPool;
  now(): number;
  /** Runs `gluster WORDS` on the first server until it is accepted; throws the last error otherwise. */
  gluster(words: string): Promise<void>;
  /** Commands that Gluster accepted, even if their caller was killed. */
  readonly accepted: readonly string[];
  pass(ms: number): Promise<void>;
  /** Returns the result of `work`; null if the process of `run` was killed first. */
  resultOf<T>(run: Run, work: Promise<T>): Promise<T | null>;
  /** Starts the privileged process; it is killed at `point` and loses `loss`. */
  start(point?: CrashPoint | null, loss?: Loss): Run;
  kill(run: Run, loss: Loss): void;
  /** Simulates the recovery after a kill: the machine is on again, and the restart delay has passed. */
  recover(): Promise<void>;
}

/** Creates a world that only contains the new volume `vol1`. */
export async function createCrashWorld(): Promise<CrashWorld> {
  const scheduler = createScheduler(1_700_000_000_000);
  const random = createRandom('crash points');
  let chance: number | null = null;
  const filesystems = ['b1', 'b2', 'b3', 'b4', 'b5'].map((name, index) => ({
    mountPoint: `/bricks/${name}`,
    sizeBytes: 100 * GiB,
    device: `/dev/vd${'bcdef'[index]}`,
    type: name === 'b5' ? null : name === 'b4' ? 'ext4' : 'xfs',
  }));
  const pool = createSimulatedPool({
    clock: {
      now: scheduler.now,
      elapsed: scheduler.now,
      after: (delayMs, callback) => ({ cancel: scheduler.after(delayMs, callback) }),
    },
    random: () => chance ?? random.next(),
    servers: [...names, stranger].map((name) => ({ name, filesystems })),
  });
  const server = pool.server(self);
  server.makeDirectory('/etc/systemd/system');
  server.putFile(publicKeyPath, signingKeys.publicPem);
  const accepted: string[] = [];
  const runCommand: RunCommand = async (command) => {
    const result = await server.runCommand(command);
    // Reads, commands that restart a heal or a brick, the quota of a root, and those of a geo-replication session may be repeated.
    const isHarmless =
      / (info|status|uuid)( |$)| (reset-brick|geo-replication|gsec_create|start \S+ force|limit-(usage|objects) \/)( |$)/.test(
        command.args.join(' '),
      );
    const isAccepted = result.stdout.includes('<opRet>0</opRet>') && !isHarmless;
    if (isAccepted) accepted.push(command.args.filter((word) => !word.startsWith('--')).join(' '));
    return result;
  };
  const history = createHistory({ startMs: 0, now: scheduler.now, onTell: () => {}, onLine: null });
  const log = { debug() {}, info() {}, warn() {}, error() {} };
  let runs = 0;

  async function pass(ms: number): Promise<void> {
    await settle();
    const until = scheduler.now() + ms;
    while (await scheduler.step(until));
  }

  async function resultOf<T>(run: Run, work: Promise<T>): Promise<T | null> {
    let isOver = false;
    const over = () => {
      isOver = true;
    };
    work.then(over, over);
    await settle();
    while (!isOver && run.process.isAlive()) {
      if (!(await scheduler.step(Number.MAX_SAFE_INTEGER))) throw new Error('it waits for what never comes');
    }
    return isOver && run.process.isAlive() ? work : null;
  }

  function kill(process: SimulatedProcess, loss: Loss): void {
    process.kill('as it was asked to');
    if (loss === 'nothing') return;
    chance = chanceOf[loss];
    pool.faults.powerOff(self);
    chance = null;
  }

  async function gluster(words: string): Promise<void> {
    let output = '';
    const args = ['--mode=script', '--xml', ...words.split(' ')];
    const limits = { timeoutMs: 300_000, maxOutputBytes: 1_000_000 };
    void server.runCommand({ file: 'gluster', args, ...limits }).then(({ stdout }) => {
      output = stdout;
    });
    await pass(20_000);
    if (!output.includes('<opRet>0</opRet>')) throw new Error(`gluster ${words}: ${output}`);
  }

  const world: CrashWorld = {
    pool,
    now: scheduler.now,
    gluster,
    accepted,
    pass,
    resultOf,
    start(point = null, loss = 'nothing') {
      runs += 1;
      const process = createProcess(`privileged#${runs}`, {
        time: scheduler,
        machine: { name: self, offsetMs: 0 },
        onKilled: () => {},
        onCrash(error) {
          throw error;
        },
      });
      const gate = createDeedGate(server.filesystem, runCommand, point, () => kill(process, loss));
      const answers = Promise.withResolvers<Answers>();
      void runPrivileged(process, {
        config,
        log,
        history,
        filesystem: gate.filesystem,
        runCommand: gate.runCommand,
        runTask: gate.gateTasks(server.runTask),
        lookAtPorts: server.lookAtPorts,
        whole: { declared: [blankDisk], devices: server.devices, newUuid: () => pool.world.newUuid() },
        socket: {
          serve: (_, given) => answers.resolve(given),
          connect: () => new Promise(() => undefined),
          cut: () => {},
        },
      });
      return { process, deeds: gate.deeds, answers: answers.promise };
    },
    kill: ({ process }, loss) => kill(process, loss),
    async recover() {
      await pass(200);
      if (server.daemon.machine.isOn) return;
      pool.faults.powerOn(self);
      await pass(10_000);
    },
  };
  await formVolume(world);
  return world;
}

async function formVolume({ pool, gluster }: CrashWorld): Promise<void> {
  for (const name of names.slice(1)) await gluster(`peer probe ${name}`);
  const bricks = ['b1', 'b2'].flatMap((disk) => names.map((name) => `${name}:/bricks/${disk}/vol1`));
  await gluster(`volume create vol1 replica 3 ${bricks.join(' ')}`);
  await gluster('volume start vol1');
  for (let count = 0; count < fileCount; count += 1) pool.clients.write('vol1', fileBytes);
}

const config: AgentConfig = {
  name: self,
  zone: null,
  tags: [],
  natsServers: [],
  slots: [],
  coordinatorPublicKey: publicKeyPath as AbsolutePath,
  stateDirectory: '/var/lib/mortar' as AbsolutePath,
  socket: '/run/mortar/privileged.sock' as AbsolutePath,
  brickWalk: noWalk,
  logLevel: 'info',
};

export function volumeIn(pool: SimulatedPool, name = 'vol1'): { volume: VolumeName; volumeId: VolumeId } {
  const { id } = present(pool.server(self).daemon.volumes.get(name), name);
  return { volume: name as VolumeName, volumeId: id as VolumeId };
}
