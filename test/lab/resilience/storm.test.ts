// Simultaneous failures: ten agents are killed together, the bus is killed while they use it, and a coordinator loses its cache. All agents
// must come back online. None may send more than the few reports needed for a restart, and they must not report at the same moment.
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { present } from '../../../shared/lib/assert.ts';
import { type Report, sectionValues } from '../../../shared/model/report/report.ts';
import { encodeMessage } from '../../../shared/protocol/messages.ts';
import { subjects } from '../../../shared/protocol/subjects.ts';
import { type BusListener, listenToBus } from '../machinery/cluster/bus-listener.ts';
import { findNatsServerProcess } from '../machinery/cluster/find-nats-server.ts';
import { startMoreAgents } from '../machinery/cluster/more-agents.ts';
import { makeVolume } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

/** The first report, and on a busy machine one more per section, because the looks end one after the other. */
const mostReports = 1 + Object.keys(sectionValues).length;
/** An agent first looks at everything, for 3 s at most. The coordinator asks for a report if it only receives beats. */
const mostBeats = 10;

describeLab('ten agents', () => {
  let mortar: MortarLab;
  let listener: BusListener;
  let names: string[];

  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'storm', servers: 2 });
    listener = await listenToBus(mortar);
    const more = await startMoreAgents(mortar, { gluster1: 4, gluster2: 4 });
    names = [...mortar.lab.servers.map(({ name }) => name), ...more];
    await allFresh();
    // Reports sent while this listener was disconnected are requested again, because each client reconnects to the bus at its own time.
    const ask = () => listener.bus.publish(subjects.ask(), encodeMessage('ask', { epoch: 0 }));
    listener.bus.onStatus((isConnected) => isConnected && ask());
    ask();
  });
  afterAll(async () => {
    await listener?.close();
    await mortar?.stop();
  });

  /** Prints the duration of `wait` and returns its result. */
  const timed = async <T>(what: string, wait: () => Promise<T>): Promise<T> => {
    const from = performance.now();
    const answer = await wait();
    process.stderr.write(`${what}: ${((performance.now() - from) / 1000).toFixed(1)} s\n`);
    return answer;
  };
  /** Waits for new reports first, because the coordinator may show servers as online based on older ones. */
  const freshBy = async (isNew: (report: Report) => boolean): Promise<Report[]> => {
    const reports = await newest(isNew);
    await allFresh();
    return reports;
  };
  const allFresh = () =>
    mortar.until('all ten to be fresh', async () => {
      const { items } = await mortar.get('/v1/servers');
      return items.length === names.length && items.every((server: { isFresh: boolean }) => server.isFresh);
    });
  const newest = async (isNew: (report: Report) => boolean = () => true): Promise<Report[]> =>
    Promise.all(names.map((name) => listener.report(name, 'something new', isNew)));

  test('that are killed together come back with a few reports each', async () => {
    const before = new Set((await newest()).map(({ run }) => run));
    await Promise.all(
      mortar.lab.servers.map((server) =>
        server.sh("systemctl kill --signal=KILL mortar-agent 'mortar-more*'"),
      ),
    );
    const reports = await timed('ten agents that were killed are fresh again', () =>
      freshBy(({ run }) => !before.has(run)),
    );
    // If an agent had waited for its next periodic report, thirty beats would have arrived first.
    for (const { server, run } of reports) {
      const isLate = (listener.beatsBeforeReport.get(run) ?? 0) > mostBeats;
      expect({ server, isLate }).toEqual({ server, isLate: false });
    }
    expect(reports.map(({ run }) => run)).toHaveLength(new Set(reports.map(({ run }) => run)).size);
    for (const { server, sequence } of await newest()) {
      expect({ server, isStorm: sequence > mostReports }).toEqual({ server, isStorm: false });
    }
  });

  test('whose bus is killed report again, a few times each and not at one moment', async () => {
    const before = new Map((await newest()).map((report) => [report.server, report]));
    process.kill(findNatsServerProcess(mortar), 'SIGKILL');
    const known = (server: Report['server']) => present(before.get(server), `an earlier report of ${server}`);
    const reports = await timed('ten agents whose bus was killed are fresh again', () =>
      freshBy(({ server, sequence }) => sequence > known(server).sequence),
    );
    for (const { server, run, sequence } of await newest()) {
      expect(run).toBe(known(server).run);
      expect({ server, isStorm: sequence - known(server).sequence > mostReports }).toEqual({
        server,
        isStorm: false,
      });
    }
    // The coordinator asks all agents at once, and each responds at a random moment within half a second.
    const moments = reports.map(({ sentAt }) => sentAt);
    expect(Math.max(...moments) - Math.min(...moments)).toBeGreaterThan(100);
  });

  test('are known again, and the volume with them, when the coordinator has lost its cache', async () => {
    await makeVolume(mortar.lab.servers, { name: 'vol1', shape: 'replica 2', slot: '/bricks/b1' });
    // Only the volume is checked, not the owners of its bricks, because five agents here report as the same Gluster server.
    const known = async () => (await mortar.send('GET', '/v1/volumes/vol1')).status === 200;
    await mortar.until('the volume to be known', known);
    await mortar.stopCoordinator();
    const state = join(mortar.directory, 'state');
    const lost = (await readdir(state)).filter((name) => name.startsWith('cache.db'));
    expect(lost).not.toEqual([]);
    for (const name of lost) await rm(join(state, name));
    await mortar.startCoordinator();
    await timed('ten servers and a volume are known again without the cache', () =>
      Promise.all([allFresh(), mortar.until('the volume to be known again', known)]),
    );
  });
});
