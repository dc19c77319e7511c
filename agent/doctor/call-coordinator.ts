// Tests both ways to the coordinator: its join port, with certificate and clock, and the bus. A ping over the bus tests the path in both
// directions, and whether the coordinator has reports from this server.
import { randomUUID } from 'node:crypto';
import { describeError } from '../../shared/lib/errors.ts';
import { hostFromUrl } from '../../shared/lib/ip-address.ts';
import type { ProbeResult } from '../../shared/model/mesh/view.ts';
import type { AgentConfig } from '../../shared/protocol/agent-config.ts';
import type { JoinEndpoint } from '../../shared/protocol/joining.ts';
import { decodeMessage, encodeMessage } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import { greetCoordinator } from '../../shared/runtime/ask-coordinator.ts';
import type { Bus } from '../../shared/runtime/bus.ts';
import { withoutCredentials } from '../../shared/runtime/bus-access.ts';
import { systemClock } from '../../shared/runtime/clock.ts';
import { settlesWithin } from '../../shared/runtime/delay.ts';
import { connectNatsBus } from '../../shared/runtime/nats-bus.ts';
import { accessOf, type Identity } from '../link/identity.ts';
import { connectByTcp, createTcpProbe, type ProbeOutcome } from '../mesh/tcp-probe.ts';
import { systemResolver } from '../observe/names.ts';

export interface BusCall {
  /** The address that was tried or that responded. */
  readonly place: string;
  /** Result of the connection to its port. */
  readonly result: ProbeResult;
  /** Why the bus rejected the login; null if it did not. */
  readonly refusal: string | null;
  /**
   * The coordinator's response: the age of this server's last report in ms, or null without a report. Null as a whole if there was no
   * response.
   */
  readonly answer: { readonly reportAgeMs: number | null } | null;
}

const connectLimitMs = 5_000;
const answerLimitMs = 5_000;

function probePort(host: string, port: number): Promise<ProbeOutcome> {
  return createTcpProbe(systemResolver, connectByTcp, systemClock)(host, port, connectLimitMs);
}

export async function callOverBus(identity: Identity, config: AgentConfig): Promise<BusCall> {
  const access = accessOf(identity, config);
  const tried = await Promise.all(access.servers.map(tryPort));
  const { place, result } = tried.find((each) => each.result === 'open') ?? tried[0]!;
  const call = { place, result, refusal: null, answer: null };
  if (result !== 'open') return call;

  let reason = 'it is not a NATS server';
  const hear = (fields: object) => {
    if ('reason' in fields) reason = String(fields.reason);
  };
  const log = { debug: hear, info() {}, warn: hear, error: hear };
  const bus = await connectNatsBus({ access, name: `mortar-agent doctor ${identity.server}`, log });
  try {
    const isIn = await settlesWithin(whenIn(bus), connectLimitMs);
    if (isIn === undefined) return { ...call, refusal: reason };
    return { ...call, answer: (await settlesWithin(ping(bus, identity), answerLimitMs)) ?? null };
  } finally {
    await bus.close();
  }
}

async function tryPort(server: string): Promise<{ place: string; result: ProbeResult }> {
  const { hostname, port } = new URL(server.includes('://') ? server : `nats://${server}`);
  const { result } = await probePort(hostFromUrl(hostname), Number(port || 4222));
  return { place: withoutCredentials(server), result };
}

function whenIn(bus: Bus): Promise<true> {
  return new Promise((resolve) => {
    bus.onStatus((isConnected) => isConnected && resolve(true));
    if (bus.isConnected()) resolve(true);
  });
}

function ping(bus: Bus, { server }: Identity): Promise<NonNullable<BusCall['answer']>> {
  const nonce = randomUUID();
  return new Promise((resolve) => {
    bus.subscribe(subjects.hailed(server), ({ data }) => {
      const decoded = decodeMessage('hailed', data);
      if (decoded.ok && decoded.body.nonce === nonce) resolve({ reportAgeMs: decoded.body.reportAgeMs });
    });
    bus.publish(subjects.hail(server), encodeMessage('hail', { server, nonce }));
  });
}

/** The coordinator's join port. Its fingerprint is unknown without a token. */
export type KnownEndpoint = Omit<JoinEndpoint, 'fingerprint'> | JoinEndpoint;

export interface JoinPortCall {
  readonly host: string;
  readonly port: number;
  readonly result: ProbeResult;
  /** Why the connection failed or the server is not the coordinator. Null on success, or if the certificate is unknown. */
  readonly problem: string | null;
  /** Minimum lead of this machine's clock over the coordinator's, in ms (negative if it is behind); null if unknown. */
  readonly clockAheadMs: number | null;
}

/** Connects to `endpoint`. If its certificate is unknown, only the port is tried and no data is sent. */
export async function callJoinPort(endpoint: KnownEndpoint): Promise<JoinPortCall> {
  const { host, port } = endpoint;
  const { result } = await probePort(host, port);
  const call = { host, port, result, problem: null, clockAheadMs: null };
  if (result !== 'open' || !('fingerprint' in endpoint)) return call;
  try {
    const askedAt = Date.now();
    const { at } = await greetCoordinator(endpoint);
    // The response was written between request and receipt, so a clock within that interval may be right.
    return { ...call, clockAheadMs: Math.max(0, askedAt - at) || Math.min(0, Date.now() - at) };
  } catch (error) {
    return { ...call, problem: describeError(error) };
  }
}
