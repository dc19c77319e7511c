// Reports of agents that check the ports of future bricks.
import type { PortCheck } from '../../../shared/model/mesh/port-check.ts';
import type { ProbeResult } from '../../../shared/model/mesh/view.ts';
import type { HostName } from '../../../shared/model/names.ts';
import type { RangeBlock } from '../../../shared/model/report/firewall.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { seenValue } from '../clusters/cluster-builder.ts';
import { seenAt } from './seen-at.ts';

const brickRange = { first: 49_152, last: 60_999 };
const hosts = ['gluster1', 'gluster2', 'gluster3', 'gluster4'] as HostName[];

export const closedRange: RangeBlock = {
  ...{ table: 'inet own', chain: 'in', rule: 'tcp dport 50000-60999 drop', isCertain: true },
  ...{ way: 'in', ports: { first: 50_000, last: 60_999 }, peers: ['10.0.0.1'] },
};

export interface Checked {
  /** Left out before the first answer. */
  readonly askedAt?: number;
  readonly rules?: Readonly<Record<string, RangeBlock>>;
  /** The only port that is held; by default one outside of `closedRange`. */
  readonly held?: number;
  /** The probes of gluster1 to gluster2 that fail. */
  readonly failed?: readonly [port: number, result: ProbeResult];
}

/** The address of gluster1 is 10.0.0.1, and so on. */
export const checking =
  ({ askedAt, rules = {}, held = 49_153, failed }: Checked = {}) =>
  (report: Report): Report => {
    const { server, sections, sentAt } = report;
    const seen = seenAt(sentAt);
    const targets = hosts.map((host) => ({
      host,
      failed:
        failed && `${server} ${host}` === 'gluster1 gluster2' ? [{ port: failed[0], result: failed[1] }] : [],
    }));
    const portChecks: PortCheck[] =
      askedAt === undefined ? [] : [{ askedAt, isRoutine: false, held: [held], targets }];
    const glusterd = {
      protocol: 'tcp',
      address: '0.0.0.0',
      port: 24_007,
      pid: 1,
      process: 'glusterd',
    } as const;
    const rule = rules[server];
    return {
      ...report,
      portChecks,
      sections: {
        ...sections,
        addresses: seen([`10.0.0.${server.at(-1)}`]),
        ports: seen([...seenValue(sections.ports), { ...glusterd, brickRange }]),
        firewall: seen({ blocks: [], problem: null, ...(rule && { rangeBlocks: [rule] }) }),
      },
    };
  };
