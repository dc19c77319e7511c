#!/usr/bin/env node
// The `mortar` command, a client of the coordinator's HTTP API. `restore`, `what-if`, `doctor` and `support-bundle` work without a coordinator.
import { runCommandLine } from './run-command-line.ts';
import { ownTerminal } from './terminal.ts';

// The reader of a pipe may exit early (`mortar bricks | head`), which is not an error.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
  process.exit(0);
});

await runCommandLine(process.argv.slice(2), ownTerminal());
