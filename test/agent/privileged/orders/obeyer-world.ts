// An obeyer with its files in a directory of its own, and a Gluster stand-in to which an order can add a brick.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createGlusterCli } from '../../../../agent/privileged/gluster/gluster-cli.ts';
import { openEpochStore } from '../../../../agent/privileged/host/epoch-store.ts';
import { openJournal } from '../../../../agent/privileged/orders/journal.ts';
import { createObeyer, type Obeyer } from '../../../../agent/privileged/orders/obey-order.ts';
import type { VerbEdges } from '../../../../agent/privileged/orders/table.ts';
import { createTickets, type Tickets } from '../../../../agent/privileged/orders/tickets.ts';
import { createMountTable } from '../../../../shared/lib/mount-table.ts';
import type { Order } from '../../../../shared/model/plan/order.ts';
import { generateSigningKeys, signAsCoordinator } from '../../../../shared/protocol/signing.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { runTaskWithoutHolds } from '../../../support/agent/run-task.ts';
import { type LogRecord, recordLog } from '../../../support/runtime/log-recorder.ts';
import { noDisks } from '../disks/no-disks.ts';
import {
  createGlusterStandIn,
  type GlusterStandIn,
  glusterFixture,
  withBricks,
} from '../gluster-stand-in.ts';
import { noAcls } from '../work/acls/no-acls.ts';
import { noCrashes } from '../work/crash/no-crashes.ts';
import { noMoves } from '../work/moves/no-moves.ts';
import { noScrubs } from '../work/scrub/no-scrubs.ts';
import { noWaste } from '../work/waste/no-waste.ts';
import { addBrickStep, lastingTicket, makeOrder, self } from './make-order.ts';

const keys = generateSigningKeys();
const info = glusterFixture('volume-info-after-busy.xml');
const bricks = ['fx1:/b/c/dist'];
const step = addBrickStep(
  { name: 'dist', id: '428170b9-ae3c-412e-93d4-375eb2e34b6b', brickCountBefore: 2 },
  bricks,
);
/** Adds a brick. */
export const order = makeOrder({ step, epoch: 5 });

/** `order` with other `fields`, signed by the coordinator that the obeyer knows. */
export const sign = (fields: Partial<Order> = {}): ReturnType<typeof signAsCoordinator> =>
  signAsCoordinator({ ...order, ...fields }, keys);

export interface Opened {
  readonly obeyer: Obeyer;
  readonly tickets: Tickets;
  readonly records: readonly LogRecord[];
  close(): Promise<void>;
}

export interface ObeyerWorld {
  readonly directory: string;
  readonly gluster: GlusterStandIn;
  /** Starts the obeyer over what is in the directory. */
  open(now?: () => number, elapsed?: () => number, step?: Partial<VerbEdges>): Promise<Opened>;
  remove(): Promise<void>;
}

export async function createObeyerWorld(): Promise<ObeyerWorld> {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-obey-'));
  const gluster = createGlusterStandIn({
    info,
    answer: glusterFixture('add-brick.xml'),
    after: withBricks(info, bricks),
  });
  await writeFile(join(directory, 'key'), keys.publicPem);
  return {
    directory,
    gluster,
    async open(now = () => Date.now(), elapsed = systemClock.elapsed, edges = {}) {
      const clock = { ...systemClock, now, elapsed };
      const tickets = createTickets(clock, systemFilesystem.randomName);
      const journal = await openJournal(systemFilesystem, directory);
      const { log, records } = recordLog();
      const obeyer = createObeyer({
        server: self,
        readPublicKey: async () => keys.publicPem,
        epochs: await openEpochStore(systemFilesystem, directory),
        journal,
        tickets: {
          ...tickets,
          isYoung: (text) => (text === lastingTicket ? now() <= order.deadline : tickets.isYoung(text)),
        },
        clock,
        log,
        step: {
          gluster: createGlusterCli({
            filesystem: systemFilesystem,
            runCommand,
            command: gluster.command,
            workDirectory: directory,
            storeDirectory: directory,
          }),
          readMounts: async () => createMountTable('1 0 8:1 / / rw - ext4 /dev/sda1 rw'),
          runCommand: (command) => runCommand({ ...command, file: 'true' }),
          filesystem: systemFilesystem,
          storeDirectory: directory,
          disks: noDisks,
          runTask: runTaskWithoutHolds,
          stateDirectory: '/nonexistent',
          moves: noMoves,
          scrubs: noScrubs,
          waste: noWaste,
          acls: noAcls,
          ...noCrashes,
          runDirectory: '/nonexistent',
          procDirectory: '/nonexistent',
          slots: () => [],
          clock: systemClock,
          ...edges,
        },
      });
      return { obeyer, tickets, records, close: () => journal.close() };
    },
    async remove() {
      gluster.remove();
      await rm(directory, { recursive: true });
    },
  };
}
