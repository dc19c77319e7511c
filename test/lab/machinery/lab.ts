// A lab: real Debian servers on one machine, each with its own systemd, address, glusterd and disks. Several labs can run in parallel.
// `stop` removes everything, and so does the end of the process. After a SIGKILL, the next start does.
import { assert, present } from '../../../shared/lib/assert.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { installPrograms } from '../../support/programs/install-programs.ts';
import { formPool, startGluster } from './cluster/gluster-pool.ts';
import { hostAddress } from './host/addresses.ts';
import { clearAtExit, forgetAtExit } from './host/clear-at-exit.ts';
import { clearLab } from './host/clear-lab.ts';
import { withFileLock } from './host/file-lock.ts';
import {
  type Bind,
  type Distribution,
  type LabRecord,
  labDirectory,
  labsLock,
  listLabs,
  oneTo,
  readRecord,
  writeRecord,
} from './host/lab-record.ts';
import { clearLeftovers } from './host/leftovers.ts';
import { allocateSubnet, bridgedSubnets, createBridges, machineAddresses } from './host/network.ts';
import { identifyProcess } from './host/process-identity.ts';
import { missingForLab } from './host/requirements.ts';
import { defaultLayout, type Layout } from './layout.ts';
import { provideImage } from './servers/image.ts';
import { labVariable } from './servers/running-servers.ts';
import { openServer, type Server } from './servers/server.ts';
import { provideGuestImage } from './virtual-machines/guest-image.ts';

export type LabOptions = {
  /** Unique among the labs of the machine: a letter, then letters, digits or dashes, 32 characters at most. */
  name: string;
  distribution?: Distribution;
  /** The differences from `defaultLayout`. */
  layout?: Partial<Layout>;
  servers?: number;
  /** The first so many servers are virtual machines, which have udev, LVM and an NFS client, but are about 20 times slower. */
  virtualMachines?: number;
  /** Number of blank disks per server: /dev/vdb, /dev/vdc, … */
  disks?: number;
  /** The files are sparse, so only written data takes space. mkfs.xfs refuses less than 300 MB. */
  diskSizeBytes?: number;
  /** The size of the root disks that hold bricks. The system takes about 20 MB. */
  rootSizeBytes?: number;
  binds?: readonly Bind[];
  /** Receives a status line before a slow operation. */
  say?: (line: string) => void;
};

export type Lab = {
  readonly name: string;
  /** Unique among the running labs. */
  readonly subnet: number;
  /** This machine's address in the lab's network. */
  readonly hostAddress: string;
  /**
   * The environment for processes of this machine that belong to the lab, such as a coordinator. They and their children are killed with
   * the lab, or when its leftovers are cleared.
   */
  readonly environment: Record<string, string>;
  readonly servers: readonly Server[];
  /** Returns server `index`, from 1. */
  server(index: number): Server;
  start(): Promise<void>;
  stop(): Promise<void>;
  startGluster(): Promise<void>;
  formPool(): Promise<void>;
};

/** Creates a lab without I/O; `start` boots it. */
export function createLab(options: LabOptions): Lab {
  let record: LabRecord | null = null;
  let servers: readonly Server[] = [];

  const stop = async () => {
    if (record === null) return;
    clearLab(record.name);
    forgetAtExit(record.name);
    record = null;
  };
  const start = async () => {
    record = await claim(options);
    const started = record;
    servers = oneTo(started.servers).map((index) => openServer(started, index));
    try {
      createBridges(started);
      await allSettled(servers.map((server) => server.boot()));
    } catch (error) {
      await stop();
      throw error;
    }
  };
  const mustRecord = () => present(record, `the started lab ${options.name}`);

  return {
    name: options.name,
    get subnet() {
      return mustRecord().subnet;
    },
    get hostAddress() {
      return hostAddress(mustRecord());
    },
    environment: { [labVariable]: labDirectory(options.name) },
    get servers() {
      return servers;
    },
    server: (index) => present(servers[index - 1], `server ${index} of lab ${options.name}`),
    start,
    stop,
    startGluster: () => startGluster(servers),
    formPool: () => formPool(servers),
  };
}

/** Prepares the machine and writes the lab's record, which allows all of its parts to be found from here on. */
async function claim(options: LabOptions): Promise<LabRecord> {
  const { name, distribution = 'bookworm', say = () => undefined } = options;
  const { servers = 3, virtualMachines = 0, disks = 2 } = options;
  assert(/^[a-z][a-z0-9-]{0,31}$/.test(name), `${name} cannot be a lab's name`);
  // Addresses above 250 belong to this machine. Disks have a letter from b to z.
  assert(
    servers >= 1 && servers <= 250 && disks >= 0 && disks <= 25,
    'a lab has 1 to 250 servers of 0 to 25 disks',
  );
  const missing = missingForLab();
  if (missing !== null) throw new MortarError('unsupported', missing);
  await installPrograms(['lab'], say);
  const image = await provideImage(distribution, say);
  if (virtualMachines > 0) await provideGuestImage(distribution, say);
  return withFileLock(labsLock(), () => {
    clearLeftovers();
    const others = listLabs();
    if (others.includes(name)) throw new MortarError('conflict', `a lab called ${name} is running already`);
    const subnets = others.map((other) => readRecord(other)?.subnet ?? 0);
    const record: LabRecord = {
      ...{ name, distribution, image, servers, virtualMachines, disks },
      subnet: allocateSubnet([...subnets, ...bridgedSubnets()], machineAddresses()),
      diskSizeBytes: options.diskSizeBytes ?? 1024 ** 3,
      rootSizeBytes: options.rootSizeBytes ?? 1024 ** 3,
      layout: { ...defaultLayout, ...options.layout },
      binds: options.binds ?? [],
      owner: present(identifyProcess(process.pid), 'this process'),
    };
    writeRecord(record);
    clearAtExit(name);
    return record;
  });
}

/** Waits for all of them even if one fails, because a failed lab must not be cleared while a server is still booting. */
async function allSettled(works: readonly Promise<void>[]): Promise<void> {
  const failed = (await Promise.allSettled(works)).find((work) => work.status === 'rejected');
  if (failed !== undefined) throw failed.reason;
}
