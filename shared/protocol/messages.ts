// Messages on the bus. Each is JSON in an envelope with the protocol version, and compressed if it is long. Messages with an invalid schema
// or size return an error value instead of throwing.

import { type Static, type TSchema, Type } from 'typebox';
import { describeError } from '../lib/errors.ts';
import { isRecord } from '../lib/merge-patch.ts';
import { Compile } from '../model/compile.ts';
import { Hail, Hailed } from '../model/hail.ts';
import { keepFitting } from '../model/keep-fitting.ts';
import { PortInquiry } from '../model/mesh/port-check.ts';
import { ProbeAnswer, ProbeAsk, Rumour } from '../model/mesh/probe.ts';
import { Roster } from '../model/mesh/roster.ts';
import { View } from '../model/mesh/view.ts';
import { Epoch, Outcome } from '../model/plan/order.ts';
import { HealInquiry } from '../model/report/heal-entries.ts';
import { keepFittingReport } from '../model/report/keep-report.ts';
import { Beat, Report } from '../model/report/report.ts';
import { CoordinatorAddress, CoordinatorAddresses } from './joining.ts';
import { pack, unpack } from './packing.ts';

/**
 * The protocol version of this side, and the oldest one that it supports. Each message contains both, and two sides are compatible if their
 * ranges overlap. Unknown fields are ignored.
 */
export const protocolVersion = 1;
const oldestProtocol = 1;

/** 1 MiB, the default of nats-server for max_payload. */
export const maxMessageBytes = 1024 * 1024;

/**
 * The maximum size after decompression. Only messages that grow with the pool may exceed the limit of the bus; four times as much is
 * sufficient for 30,000 bricks. A few kB can decompress to data that takes seconds and more memory than an agent has.
 */
export function mostUnpackedBytes(kind: MessageKind): number {
  return kind === 'report' || kind === 'roster' ? 4 * maxMessageBytes : maxMessageBytes;
}

/** The limit for one line on the socket of the privileged process, which escapes the text again. */
export const maxSignedChars = 262_144;

/** The number of key replacements that an offline server can miss. After more, it has to join again. */
export const mostSuccessions = 16;

/** A new key, signed by the previous one in the same way as an order. */
const Succession = Type.Object({
  payload: Type.String({ maxLength: 1024 }),
  signature: Type.String({ maxLength: 128 }),
});
export type Succession = Static<typeof Succession>;

/** An order on the bus: the exact signed text, and the coordinator's Ed25519 signature of it. */
export const SignedOrder = Type.Object({
  payload: Type.String({ maxLength: maxSignedChars }),
  signature: Type.String({ maxLength: 128 }),
  /** The chain of earlier keys up to the key of the signature, oldest first. Missing if the key was never replaced. */
  successions: Type.Optional(Type.Array(Succession, { maxItems: mostSuccessions })),
});
export type SignedOrder = Static<typeof SignedOrder>;

/** Bundles use the same format. */
export const SignedBundle = SignedOrder;
export type SignedBundle = SignedOrder;

export const Ask = Type.Object({
  epoch: Epoch,
  /** The current or imminent address of the coordinator. Missing if it has never moved. */
  place: Type.Optional(CoordinatorAddress),
});

export const messageSchemas = {
  beat: Beat,
  report: Report,
  outcome: Outcome,
  order: SignedOrder,
  bundle: SignedBundle,
  ask: Ask,
  pace: Type.Object({ mayBeQuiet: Type.Boolean(), needsClients: Type.Optional(Type.Boolean()) }),
  pulse: Type.Object({ coordinators: CoordinatorAddresses }),
  roster: Roster,
  view: View,
  probe: ProbeAsk,
  probed: ProbeAnswer,
  rumour: Rumour,
  hail: Hail,
  hailed: Hailed,
  inquiry: HealInquiry,
  portInquiry: PortInquiry,
} as const;
export type MessageKind = keyof typeof messageSchemas;
export type Message<K extends MessageKind> = Static<(typeof messageSchemas)[K]>;

const utf8 = new TextDecoder('utf-8', { fatal: true });

export function encodeMessage<K extends MessageKind>(kind: K, body: Message<K>): Uint8Array {
  const envelope = { protocol: protocolVersion, oldest: oldestProtocol, kind, body };
  return pack(new TextEncoder().encode(JSON.stringify(envelope)), mostUnpackedBytes(kind));
}

export type Decoded<K extends MessageKind> =
  | {
      ok: true;
      body: Message<K>;
      /** Unknown parts that were left out, each with its place. Missing if there are none. */
      lost?: readonly string[];
    }
  | { ok: false; problem: string };

/**
 * Decodes the message in `data`, or returns the problem in one sentence. From a message of a newer version, only the unknown parts are left
 * out.
 */
export function decodeMessage<K extends MessageKind>(kind: K, data: Uint8Array): Decoded<K> {
  if (data.byteLength > maxMessageBytes) {
    return {
      ok: false,
      problem: `${data.byteLength} bytes, more than the ${maxMessageBytes} that a message may have`,
    };
  }
  let envelope: unknown;
  try {
    envelope = JSON.parse(utf8.decode(unpack(data, mostUnpackedBytes(kind))));
  } catch (error) {
    return { ok: false, problem: `not JSON: ${describeError(error)}` };
  }
  if (!isRecord(envelope) || !('protocol' in envelope) || !('body' in envelope))
    return { ok: false, problem: 'not an envelope with protocol, kind and body' };
  const { protocol: newest, oldest = newest } = envelope;
  const areNumbers = typeof newest === 'number' && typeof oldest === 'number';
  if (!areNumbers || oldest > protocolVersion || newest < oldestProtocol) {
    const theirs = newest === oldest ? String(newest) : `${String(oldest)} to ${String(newest)}`;
    return { ok: false, problem: `protocol ${theirs}, but this side speaks ${protocolVersion}` };
  }
  if (Compile(messageSchemas[kind] as TSchema).Check(envelope.body))
    return { ok: true, body: envelope.body as Message<K> };
  try {
    const { value, lost } =
      kind === 'report' ? keepFittingReport(envelope.body) : keepFitting(messageSchemas[kind], envelope.body);
    return { ok: true, body: value as Message<K>, lost };
  } catch (error) {
    return { ok: false, problem: `${kind}${(error as Error).message}` };
  }
}
