// Which user accounts an agent reports, and when it reads them.
import { expect, test } from 'vitest';
import { observeAccounts, parseAccounts } from '../../../agent/observe/accounts.ts';
import { sampleMount } from '../../support/reports/sample-mount.ts';
import { sampleSections } from '../../support/reports/sample-sections.ts';

const passwd = `root:x:0:0:root:/root:/bin/bash
www-data:x:33:33::/var/www:/usr/sbin/nologin
unmapped:x:65534:65534::/nonexistent:/usr/sbin/nologin
bob:x:1001:1001::/srv/bob:/bin/bash
alice:x:1000:1000:Alice,,,:/srv/alice:/bin/bash
alice:x:1007:1000::/srv/alice:/bin/bash
+@staff::::::
`;

test('only regular accounts are reported, each once', () => {
  expect(parseAccounts(passwd)).toEqual([
    { name: 'alice', uid: 1000 },
    { name: 'bob', uid: 1001 },
  ]);
});

test('they are read while a volume or an NFS directory is mounted, and again only after a change', async () => {
  let modifiedAt = 1;
  let reads = 0;
  let sections = sampleSections({ mounts: [], nfsMounts: [] });
  const files = {
    stat: async () => ({ isDirectory: false, device: 1, modifiedAt }),
    readText: async () => {
      reads += 1;
      return passwd;
    },
  };
  const observer = observeAccounts(files, () => sections);
  expect([await observer.look(), reads]).toEqual([[], 0]);
  sections = sampleSections({ mounts: [sampleMount()] });
  await observer.look();
  expect([(await observer.look()).length, reads]).toEqual([2, 1]);
  modifiedAt = 2;
  await observer.look();
  expect(reads).toBe(2);
  sections = sampleSections({ mounts: [], nfsMounts: [{ address: '10.0.5.100', path: '/photos' }] });
  expect(await observer.look()).toHaveLength(2);
});
