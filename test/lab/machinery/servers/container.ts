// A server under systemd-nspawn, which shares the kernel of this machine.
import { cutPower } from '../faults/power-cut.ts';
import { bootServer } from './boot-server.ts';
import { growDisk } from './disks.ts';
import type { Machine } from './machine.ts';
import { enterNamespaces } from './run-inside.ts';
import { findInit } from './running-servers.ts';

export function openContainer(directory: string): Machine {
  return {
    // Enough for the slowest gluster command, which has a limit of two minutes.
    commandTimeoutMs: 150_000,
    find: () => findInit(directory),
    boot: bootServer,
    enter: enterNamespaces,
    cutPower: (init) => cutPower(directory, init),
    growDisk: (n, sizeBytes) => growDisk(directory, n, sizeBytes),
  };
}
