// A process that obeys one order, and kills itself at the named place on the way. Arguments: state directory, gluster
// command, public key file, place. The signed order comes on
// standard input; its outcome, if it gets so far, goes to standard output.

import { readFileSync, writeSync } from 'node:fs';
import { createGlusterCli } from '../../../../agent/privileged/gluster/gluster-cli.ts';
import { type EpochStore, openEpochStore } from '../../../../agent/privileged/host/epoch-store.ts';
import { type Journal, openJournal } from '../../../../agent/privileged/orders/journal.ts';
import { createObeyer } from '../../../../agent/privileged/orders/obey-order.ts';
import { createMountTable } from '../../../../shared/lib/mount-table.ts';
import type { SignedOrder } from '../../../../shared/protocol/messages.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { runTaskWithoutHolds } from '../../../support/agent/run-task.ts';
import { noDisks } from '../disks/no-disks.ts';
import { noAcls } from '../work/acls/no-acls.ts';
import { noCrashes } from '../work/crash/no-crashes.ts';
import { noMoves } from '../work/moves/no-moves.ts';
import { noScrubs } from '../work/scrub/no-scrubs.ts';
import { noWaste } from '../work/waste/no-waste.ts';
import { lastingTicket, self } from './make-order.ts';

const [directory = '', command = '', keyPath = '', place = ''] = process.argv.slice(2);
const epochs = await openEpochStore(systemFilesystem, directory);
const journal = await openJournal(systemFilesystem, directory);

const obeyer = createObeyer({
  server: self,
  readPublicKey: async () => readFileSync(keyPath, 'utf8'),
  epochs: killable('epoch', 'raise', epochs),
  journal: killable('end', 'end', killable('begin', 'begin', journal)),
  tickets: { current: () => lastingTicket, isYoung: (text) => text === lastingTicket },
  clock: systemClock,
  log: { debug() {}, info() {}, warn() {}, error() {} },
  step: {
    gluster: createGlusterCli({
      filesystem: systemFilesystem,
      runCommand,
      command,
      workDirectory: directory,
      storeDirectory: directory,
    }),
    readMounts: async () => createMountTable('1 0 8:1 / / rw - ext4 /dev/sda1 rw'),
    runCommand,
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
  },
});
const outcome = await obeyer.obey(JSON.parse(readFileSync(0, 'utf8')) as SignedOrder);
writeSync(1, JSON.stringify(outcome));

/** `edge` with a method that ends this process where `place` says: `before-NAME` or `after-NAME`. */
function killable<T extends Journal | EpochStore>(name: string, method: keyof T, edge: T): T {
  const original = edge[method] as (...args: unknown[]) => Promise<void>;
  return {
    ...edge,
    async [method](...args: unknown[]) {
      if (place === `before-${name}`) process.kill(process.pid, 'SIGKILL');
      await original(...args);
      if (place === `after-${name}`) process.kill(process.pid, 'SIGKILL');
    },
  };
}
