// Direct writes to a brick must be found and named. Normal operation must not cause findings: files that clients create, rename and delete,
// heals, and files and DHT links of a rebalance.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

const mount = '/mnt/films';

/**
 * Several times per second: creates, renames (which leaves DHT link files on other subvolumes), appends to and links a file, and deletes
 * some.
 */
const client = `n=0; while [ ! -e /tmp/stop ]; do n=$((n+1)); d=${mount}/live/d$((n%5)); mkdir -p $d
  echo $n >$d/new; mv $d/new $d/f$n; echo more >>$d/f$n; ln -s f$n $d/l$n; ln $d/f$n $d/h$n
  [ $((n%3)) -ne 0 ] || rm -f $d/f$((n-5)); sleep 0.3; done`;

describeLab('direct writes to bricks', () => {
  let mortar: MortarLab;
  let one: Server;
  let two: Server;

  const findings = async (): Promise<{ subject: string; sentence: string }[]> =>
    (await mortar.get('/v1/findings?code=brick-tampered')).items;
  /** The privileged process reads the bricks every 30 s, and after each change of glusterd's store. */
  const haveALook = () =>
    Promise.all([one, two].map((server) => server.sh('touch /var/lib/glusterd/vols/films')));

  /** Waits until every brick was walked completely from now on. There must be no finding during that time. */
  async function walkAll(bricks: number): Promise<void> {
    const from = Date.now();
    const alarms: unknown[] = [];
    await mortar.until('every brick to be walked', async () => {
      await haveALook();
      alarms.push(...(await findings()));
      const { items } = await mortar.get('/v1/bricks');
      return (
        items.length === bricks &&
        items.every(
          ({ walk }: { walk: { passedFrom: number | null } | null }) => (walk?.passedFrom ?? 0) >= from,
        )
      );
    });
    expect(alarms).toEqual([]);
  }

  beforeAll(async () => {
    mortar = await startMortarLab({
      name: 'tampering',
      servers: 2,
      slots: ['/bricks/b1', '/bricks/b2'],
      agentLines: [
        '[brick_walk]',
        ...[
          'entries_per_second = 100000',
          'busy_percent = 100',
          'rest_seconds = 1',
          'look_again_seconds = 2',
        ],
      ],
    });
    [one, two] = mortar.lab.servers as [Server, Server];
    await one.sh(`gluster --mode=script volume create films replica 2 ${one.name}:/bricks/b1/films ${two.name}:/bricks/b1/films
      gluster --mode=script volume set films cluster.heal-timeout 5
      gluster --mode=script volume start films
      mkdir -p ${mount}; mount -t glusterfs ${one.name}:/films ${mount}
      mkdir ${mount}/kept; for n in $(seq 60); do echo $n >${mount}/kept/f$n; done
      touch -d '5 days ago' ${mount}/kept/*
      touch -d '50 years' ${mount}/future; echo written >>${mount}/future`);
    await one.sh(`systemd-run --quiet --unit=client bash -c '${client}'`);
  });
  afterAll(() => mortar?.stop());

  test('a client, a heal, a growth and a rebalance raise no alarm', async () => {
    // A brick that is killed while it creates a file can leave it without an identity, which is a correct finding.
    await one.sh('systemctl kill --signal=STOP client; sleep 1');
    await two.sh(`kill -9 $(cat /run/gluster/vols/films/${two.name}-bricks-b1-films.pid)`);
    await one.sh('systemctl kill --signal=CONT client');
    await one.sh(`for n in $(seq 60 80); do echo $n >${mount}/kept/f$n; done; rm ${mount}/kept/f[12]; touch -d '4 days ago' ${mount}/kept/f[345]
      gluster --mode=script volume start films force
      gluster --mode=script volume add-brick films ${one.name}:/bricks/b2/films ${two.name}:/bricks/b2/films
      gluster --mode=script volume rebalance films start force`);
    await walkAll(4);
    const pointers = await one.sh(
      'find /bricks/*/films -type f -perm 1000 -size 0 -not -path "*/.glusterfs/*" | wc -l',
    );
    expect(Number(pointers)).toBeGreaterThan(0);
    // Files that are still being moved would disappear during the following writes.
    await mortar.until('the rebalance to end', async () => {
      const status = await one.sh('gluster volume rebalance films status');
      return !status.includes('in progress') && status.includes('completed');
    });
  });

  test('what was written, replaced, changed and removed on a brick is named', async () => {
    const brick = '/bricks/b1/films';
    const data = await two.sh(
      `cd ${brick}/kept; find . -type f -size +0 -not -perm 1000 -printf '%f\\n' | sort | head -3`,
    );
    const [replaced, changed, removed] = data.trim().split('\n');
    await two.sh(`cd ${brick}/kept
      echo mine >direct.txt
      sed -i 's/.*/edited/' ${replaced}
      echo more >>${changed}
      rm ${removed}`);
    const [finding, ...others] = await mortar.until('the direct writes to be found', async () => {
      await haveALook();
      const items = await findings();
      return (
        /2 files not created.*changed outside.*2 files removed outside/.test(items[0]?.sentence ?? '') &&
        items
      );
    });
    expect(others).toEqual([]);
    expect(finding?.subject).toBe(`${two.name}:${brick}`);
    const files = (names: (string | undefined)[]) => names.map((name) => `kept/${name}`).join(', ');
    expect(finding?.sentence).toContain(
      `2 files not created by GlusterFS (${files(['direct.txt', replaced].sort())})`,
    );
    expect(finding?.sentence).toContain(`1 file changed outside GlusterFS (${files([changed])})`);
    await one.sh('touch /tmp/stop');
  });
});
