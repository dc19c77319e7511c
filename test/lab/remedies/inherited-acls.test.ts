// An add-brick by hand opens private directories to another user. Mortar finds them, and its repair closes them again.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { setAcl } from '../machinery/clients/set-acl.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { quickScan } from './quick-scan.ts';
import { runRepair } from './run-repair.ts';

const [guest, colleague] = [1003, 1004];
const aclFor = (user: number): string => `u::7,u:${user}:5,g::5,m::5,o::0`;
const files = 16;
/** `own` has an ACL from the start. `granted` gets one after the expansion, and `heir` inherits it at its creation. */
const directories = ['private', 'private/deep', 'private/late', 'own', 'granted', 'heir'];
const volumes = [
  { name: 'copies', type: 'replica 3', servers: '1 2 3' },
  { name: 'coded', type: 'disperse 3 redundancy 1', servers: '1 2 3' },
  { name: 'plain', type: '', servers: '2' },
];

for (const distribution of triedDistributions()) {
  describeLab(`inherited ACLs on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (script: string) => mortar.lab.server(1).sh(script);
    const onNewMount = (name: string, script: string) =>
      sh(`m=$(mktemp -d -p /mnt); mount -t glusterfs -o acl gluster1:/${name} $m; cd $m
        ${script}
        cd /; umount -l $m`);

    /** How many files of each directory `user` can read. */
    async function readable(name: string, user: number): Promise<Record<string, number>> {
      const counts = await onNewMount(
        name,
        `for d in ${directories.join(' ')}; do
          setpriv --reuid ${user} --regid ${user} --clear-groups cat $(seq -f "proj/$d/%g" ${files}) 2>/dev/null | wc -l
        done`,
      );
      return Object.fromEntries(directories.map((path, at) => [path, Number(counts.split('\n')[at])]));
    }

    beforeAll(async () => {
      mortar = await startMortarLab({ name: `acls-${distribution}`, distribution, agentLines: quickScan });
    });
    afterAll(() => mortar?.stop());

    test.concurrent.each(volumes)('are found and removed on $name', async ({ name, type, servers }) => {
      const bricksOn = (disk: string) => `$(printf 'gluster%s:/bricks/${disk}/${name} ' ${servers})`;
      await sh(`gluster volume create ${name} ${type} ${bricksOn('b1')}; gluster volume start ${name}`);
      await onNewMount(
        name,
        `mkdir proj; cd proj; mkdir -m 750 private private/deep own granted; chown -R 1001:1001 *; ln -s /etc private/link
        ${setAcl(aclFor(colleague))} own; ${setAcl(aclFor(guest), 'default')} .; mkdir heir`,
      );
      await sh(`gluster volume add-brick ${name} ${bricksOn('b2')}; gluster volume rebalance ${name} fix-layout start
        while gluster volume rebalance ${name} status | grep -q 'in progress'; do sleep 0.5; done`);
      await onNewMount(
        name,
        `chmod 755 .; cd proj; mkdir -m 750 private/late; ${setAcl(aclFor(guest))} granted
        for d in ${directories.join(' ')}; do for n in $(seq ${files}); do echo $n >$d/$n; chmod 644 $d/$n; done; done`,
      );
      // If both copies have an ACL, as those of `own` do, a client uses that of the last reply.
      expect((await readable(name, guest)).private).toBeGreaterThan(0);

      const preview = await runRepair(mortar, ['acls-differ', name]);
      expect(preview).toContain('proj/own');
      const { items } = await mortar.get('/v1/findings');
      expect(items).not.toContainEqual(expect.objectContaining({ code: 'acls-differ', subject: name }));
      const closed = Object.fromEntries(directories.map((path) => [path, 0]));
      await expectIntact(async () => {
        expect(await readable(name, guest)).toEqual({ ...closed, granted: files, heir: files });
        expect(await readable(name, colleague)).toEqual({ ...closed, own: files });
      });
      const permissionsOn = (disk: string) =>
        mortar.lab.server(2).sh(`cd /bricks/${disk}/${name}/proj; for d in . ${directories.join(' ')}; do
          stat -c '%n %a %u:%g' $d; getfattr -d -e hex -m posix_acl $d; done`);
      await expectIntact(async () => expect(await permissionsOn('b2')).toBe(await permissionsOn('b1')));
    });
  });
}
