// `mortar-agent doctor`: checks everything that joining and reporting need, and prints the fixes. It changes nothing and works without a
// running agent.
import { parseArgs, styleText } from 'node:util';
import {
  badConfiguration,
  type Condition,
  conditionColours,
  examine,
  exitCodeOf,
  renderExamined,
} from '../../shared/lib/diagnosis.ts';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { hostFromUrl } from '../../shared/lib/ip-address.ts';
import { agentConfigPath } from '../../shared/protocol/agent-config.ts';
import { defaultJoinPort, parseJoinToken } from '../../shared/protocol/joining.ts';
import { tryOrNull } from '../../shared/runtime/failures.ts';
import { readToken } from '../../shared/runtime/input/read-token.ts';
import { readAgentConfig } from '../../shared/runtime/read-agent-config.ts';
import type { KnownEndpoint } from './call-coordinator.ts';
import { checks } from './checks.ts';
import { lookAround } from './look-around.ts';

const usage = 'usage: mortar-agent doctor [TOKEN | - | --coordinator HOST[:PORT]] [--config FILE] [--json]';

/** Runs the command with `args` and prints the results to `terminal`. Returns the exit code: 0 OK, 1 error, 2 attention required. */
export async function runDoctor(args: string[], terminal: Terminal = process): Promise<number> {
  try {
    const { endpoint, config, isJson } = await readArguments(args);
    const examined = await readAgentConfig(config)
      .then(async (read) => examine(await lookAround(read, endpoint), checks))
      .catch((error) => badConfiguration(error, 'mortar-agent.toml'));
    terminal.stdout.write(
      isJson ? `${JSON.stringify({ checks: examined }, null, 2)}\n` : renderExamined(examined, paint),
    );
    return exitCodeOf(examined);
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    terminal.stderr.write(`mortar-agent: ${describeError(error)}\n`);
    return 1;
  }
}

interface Terminal {
  stdout: { write(text: string): unknown };
  stderr: { write(text: string): unknown };
}

async function readArguments(
  args: string[],
): Promise<{ endpoint: KnownEndpoint | null; config: string; isJson: boolean }> {
  const options = {
    config: { type: 'string', default: agentConfigPath },
    coordinator: { type: 'string' },
    json: { type: 'boolean', default: false },
  } as const;
  const parsed = tryOrNull(() => parseArgs({ args, allowPositionals: true, options }));
  if (parsed === null || parsed.positionals.length > 1) throw new MortarError('bad-input', usage);
  const { config, coordinator, json } = parsed.values;
  const [token] = parsed.positionals;
  const endpoint = token === undefined ? placeOf(coordinator) : parseJoinToken(await readToken(token))?.door;
  if (endpoint === undefined)
    throw new MortarError('bad-input', `invalid or incomplete join token: paste the whole line; ${usage}`);
  return { endpoint, config, isJson: json };
}

function placeOf(coordinator: string | undefined): KnownEndpoint | null {
  if (coordinator === undefined) return null;
  const url = URL.parse(`tcp://${coordinator}`);
  if (!url?.hostname)
    throw new MortarError(
      'bad-input',
      `invalid --coordinator "${coordinator}": expected a name or an address; ${usage}`,
    );
  return { host: hostFromUrl(url.hostname), port: Number(url.port || defaultJoinPort) };
}

/** Colours are used only on terminals. */
function paint(word: string, condition: Condition): string {
  return styleText(conditionColours[condition], word, { stream: process.stdout });
}
