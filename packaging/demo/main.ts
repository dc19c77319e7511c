// npm run demo [-- --simulated] [--once]: shows a cluster whose volume fills up and is expanded. Uses real servers if this machine can boot
// some, otherwise simulated ones. The coordinator keeps running until Ctrl-C, which removes everything.
import { parseArgs } from 'node:util';
import { describeError } from '../../shared/lib/errors.ts';
import { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import { missingForLab } from '../../test/lab/machinery/host/requirements.ts';
import { bundleDashboard } from '../bundle-dashboard.ts';
import { showRealServers } from './real-servers.ts';
import { showSimulatedServers } from './simulated-servers.ts';

const usage = `npm run demo [-- --simulated] [--once]
  --simulated  uses simulated servers, even if real ones can be booted
  --once       exits at the end of the demo instead of at Ctrl-C
`;

const beganAt = performance.now();
const say = (line: string): void => {
  process.stdout.write(`${((performance.now() - beganAt) / 1000).toFixed(1).padStart(6)} s  ${line}\n`);
};
const stack = new ReleaseStack();
let isEnding = false;

async function end(exitCode: number): Promise<void> {
  if (isEnding) return;
  isEnding = true;
  say('Removing everything.');
  const errors = await stack.release();
  for (const error of errors) process.stderr.write(`${describeError(error)}\n`);
  process.exit(errors.length > 0 ? 1 : exitCode);
}

function optionsOf(args: readonly string[]) {
  const options = {
    simulated: { type: 'boolean', default: false },
    once: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  } as const;
  try {
    return parseArgs({ args: [...args], options }).values;
  } catch (error) {
    process.stderr.write(`${describeError(error)}\n${usage}`);
    process.exit(1);
  }
}

const { simulated, once, help } = optionsOf(process.argv.slice(2));
if (help) {
  process.stdout.write(usage);
  process.exit();
}
const whySimulated = simulated ? '--simulated' : missingForLab();
// `on`, not `once`: a lab leaves the exit to the program as long as a handler exists.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => void end(0));
try {
  if (whySimulated !== null)
    say(`The servers, their disks and Gluster are simulated here (${whySimulated}); Mortar itself is real.`);
  await bundleDashboard();
  await (whySimulated === null ? showRealServers : showSimulatedServers)({ say, stack });
  if (once) await end(0);
  else say('Running until Ctrl-C.');
} catch (error) {
  // Errors during the shutdown are expected.
  if (!isEnding) process.stderr.write(`The demo failed: ${describeError(error)}\n`);
  await end(1);
}
