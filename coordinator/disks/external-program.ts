// A disk provider that is a program of the operator: one call for each request, with JSON on standard input and output.
import { Type } from 'typebox';
import { decodeText } from '../../shared/lib/decode-text.ts';
import { formatDuration } from '../../shared/lib/duration.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { parseJson } from '../../shared/lib/parse-json.ts';
import { AbsolutePath } from '../../shared/model/names.ts';
import { Nullable } from '../../shared/model/schema.ts';
import type { RunCommand } from '../../shared/runtime/run-command.ts';
import type { Listing } from '../core/cluster/disks/disk-supply.ts';
import { proxyVariables } from '../outbound/choose-proxy.ts';
import { checkAnswer, type DiskProvider, type WantedDisk } from './provider.ts';

const Answer = Type.Object({
  disks: Type.Array(
    Type.Object({
      name: Type.String({ minLength: 1, maxLength: 256 }),
      server: Type.String({ maxLength: 253 }),
      sizeBytes: Type.Integer({ minimum: 0 }),
      ready: Type.Optional(Type.Boolean()),
      createdEmpty: Type.Optional(Type.Boolean()),
      serial: Type.Optional(Nullable(Type.String({ minLength: 1, maxLength: 256 }))),
      device: Type.Optional(Nullable(AbsolutePath)),
    }),
    { maxItems: 10_000 },
  ),
  price: Type.Optional(
    Type.Object({
      perGib: Type.Number({ minimum: 0 }),
      currency: Type.String({ minLength: 1, maxLength: 8 }),
    }),
  ),
});

/** EX_TEMPFAIL of sysexits.h. */
const tryLater = 75;
/** 10,000 disks with long names. */
const maxOutputBytes = 4 * 1024 ** 2;
const mostWords = 500;

/** The provider that the program at `command` implements. */
export function createExternalProvider({
  command,
  timeoutMs,
  runCommand,
}: {
  command: string;
  timeoutMs: number;
  runCommand: RunCommand;
}): DiskProvider {
  const stopping = new AbortController();
  const { signal } = stopping;

  async function call(request: { action: string } & Partial<WantedDisk>): Promise<string> {
    const input = `${JSON.stringify(request)}\n`;
    const what = `${command} (${request.action})`;
    const result = await runCommand({
      file: command,
      args: [],
      env: proxyVariables(process.env),
      timeoutMs,
      maxOutputBytes,
      input,
      signal,
      leavesChildren: true,
    });
    if (result.isTimedOut) {
      const limit = formatDuration(timeoutMs);
      throw new MortarError('command-timed-out', `${what} did not end within ${limit} and was stopped`);
    }
    if (result.code === 0) return result.stdout;
    // Programs quote the address of their proxy, with its password.
    const withoutLogins = result.stderr.replace(/:\/\/[^\s/]+@/g, '://');
    const words = withoutLogins.trim().slice(-mostWords).replace(/\s+/g, ' ');
    const end =
      result.code === null ? `was ended by ${result.signal}` : `ended with exit code ${result.code}`;
    const code = result.code === tryLater ? 'command-timed-out' : 'command-failed';
    throw new MortarError(code, `${what} ${end}${words === '' ? '' : `: ${words}`}`);
  }

  async function change(action: string, { name, server, sizeBytes }: WantedDisk): Promise<void> {
    await call({ action, name, server, sizeBytes });
  }

  return {
    list: async () => listingIn(await call({ action: 'list' }), `${command} (list)`),
    create: (disk) => change('create', disk),
    enlarge: (disk) => change('enlarge', disk),
    remove: (disk) => change('remove', disk),
    stop: () => stopping.abort(),
  };
}

function listingIn(output: string, source: string): Listing {
  const what = `the answer of ${source}`;
  // Names in another encoding would be guesses.
  if (output.includes('\ufffd')) throw new MortarError('bad-output', `${what} is not in UTF-8`);
  let answer: unknown;
  try {
    // Some languages begin their output with a byte-order mark.
    answer = parseJson(decodeText(Buffer.from(output)));
  } catch (cause) {
    throw new MortarError('bad-output', `${what} is not JSON`, { cause });
  }
  const { disks, price } = checkAnswer(Answer, answer, source);
  return {
    disks: disks.map(
      ({ name, server, sizeBytes, ready = true, serial = null, device = null, createdEmpty }) => ({
        ...{ name, server, sizeBytes },
        ...(createdEmpty && { isNew: true }),
        isReady: ready,
        serial,
        device,
      }),
    ),
    price: price ?? null,
  };
}
