// The checks of the connection between this server and its coordinator, PURE.
import { ailing, type Diagnosis, fine } from '../../shared/lib/diagnosis.ts';
import { formatDuration } from '../../shared/lib/duration.ts';
import { hostInUrl } from '../../shared/lib/ip-address.ts';
import { hourMs } from '../../shared/lib/time.ts';
import { findingCatalogue } from '../../shared/model/findings/finding.ts';
import type { ProbeResult } from '../../shared/model/mesh/view.ts';
import { runs } from '../../shared/runtime/unit-state.ts';
import type { Facts } from './look-around.ts';

/** Gluster orders changes by timestamps. Two changes of one file from different servers within a second are unlikely. */
const wrongClockMs = 1_000;
/** The credential is renewed at half of its lifetime, with a retry every ten minutes. */
const lateRenewalMs = 2 * hourMs;
/** Reports are sent every 30 s. */
const lateReportMs = 90_000;

const joinRemedy = 'On the coordinator host: mortar join-token create; it prints the command to run here.';

const reasons: Readonly<Record<Exclude<ProbeResult, 'open'>, [sentence: string, remedy: string]>> = {
  refused: ['connection refused', 'On the coordinator host: systemctl status mortar-coordinator'],
  timeout: ['no response', 'Allow this port in the firewalls of both hosts and between them.'],
  'no-route': ['no route to the host', 'Check ip route, and the firewall of this host: nft list ruleset'],
  'no-name': ['this host cannot resolve the name', 'Add its address to /etc/hosts or to DNS.'],
  failed: ['the connection failed', 'Check ip route, and the log of the coordinator.'],
};

function unreached(place: string, result: Exclude<ProbeResult, 'open'>): Diagnosis {
  const [sentence, remedy] = reasons[result];
  return ailing('wrong', `${place}: ${sentence}`, remedy);
}

export function checkCoordinator({ joinPort }: Facts): Diagnosis | null {
  if (joinPort === null) return null;
  const place = `${hostInUrl(joinPort.host)}:${joinPort.port}`;
  if (joinPort.result !== 'open') return unreached(place, joinPort.result);
  if (joinPort.problem !== null) {
    return ailing('wrong', joinPort.problem, `If the coordinator is a new one, join again. ${joinRemedy}`);
  }
  return fine(
    joinPort.clockAheadMs === null ? `${place} is open` : `${place} responds with the expected certificate`,
  );
}

export function checkClock({ joinPort }: Facts): Diagnosis | null {
  const aheadMs = joinPort?.clockAheadMs ?? null;
  if (aheadMs === null) return null;
  if (Math.abs(aheadMs) < wrongClockMs) return fine('the same as on the coordinator');
  const off = formatDuration(Math.abs(aheadMs));
  return ailing(
    'warning',
    `${off} ${aheadMs > 0 ? 'ahead of' : 'behind'} the coordinator`,
    findingCatalogue['clock-differs'].remedy,
  );
}

/** Checks the identity of this server: its name, the key that verifies orders, and the credential. */
export function checkMembership({ identity: sight, hasOrderKey, config, now, joinPort }: Facts): Diagnosis {
  if ('problem' in sight)
    return ailing('unknown', sight.problem, 'Run this as root. If root cannot read it, join again.');
  const identity = sight.value;
  if (identity === null) {
    // The coordinator's certificate is only known with a token. With a token, the command checks whether joining would work.
    return (joinPort?.clockAheadMs ?? null) === null
      ? ailing('warning', 'this server has not joined a cluster yet', joinRemedy)
      : fine('this server can join with this token: mortar-agent join TOKEN');
  }
  if (identity.server !== config.name) {
    const sentence = `the identity in ${config.stateDirectory} belongs to ${identity.server}, but this server is ${config.name}`;
    return ailing('wrong', sentence, `A copied or renamed server must join again. ${joinRemedy}`);
  }
  if (!hasOrderKey) {
    const sentence = `${config.coordinatorPublicKey}, the key that verifies orders, is missing or unreadable`;
    return ailing('wrong', sentence, `Join again to create it. ${joinRemedy}`);
  }
  const { renewedAt, renewAt } = identity;
  const endsAt = renewedAt + 2 * (renewAt - renewedAt);
  const left = `its credential expires in ${formatDuration(endsAt - now)}`;
  if (now >= endsAt || now - renewAt > lateRenewalMs) {
    const state = now >= endsAt ? `its credential expired ${formatDuration(now - endsAt)} ago` : left;
    const sentence = `${identity.server}; ${state} and is not renewed`;
    return ailing('warning', sentence, 'For the reason: journalctl -u mortar-agent; or join again.');
  }
  return fine(`${identity.server}; ${left} and is renewed before that`);
}

/** Checks the connection to the coordinator over the bus, and that it has recent reports. A stopped agent sends no reports. */
export function checkBus({ bus, units }: Facts): Diagnosis | null {
  if (bus === null) return null;
  const { place, result, refusal, answer } = bus;
  if (result !== 'open') return unreached(place, result);
  if (refusal !== null) {
    const sentence = `${place} refuses this server: ${refusal}`;
    return ailing('wrong', sentence, `A retired or copied server must join again. ${joinRemedy}`);
  }
  if (answer === null) {
    const remedy = 'On the coordinator host: systemctl status mortar-coordinator';
    return ailing('wrong', `connected to ${place}, but the coordinator does not respond`, remedy);
  }
  const { reportAgeMs } = answer;
  if (!runs(units['mortar-agent'])) return fine(`${place}: the coordinator responds`);
  if (reportAgeMs !== null && reportAgeMs <= lateReportMs)
    return fine(`${place}: last report received ${formatDuration(reportAgeMs)} ago`);
  const sentence =
    reportAgeMs === null
      ? 'the coordinator has received no report from this server'
      : `the last report from this server was ${formatDuration(reportAgeMs)} ago`;
  return ailing('wrong', sentence, 'For details: journalctl -u mortar-agent');
}
