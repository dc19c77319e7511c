// Tests the oracle with handmade views: it must report each kind of difference, and nothing else.
import { expect, test } from 'vitest';
import type { ListedFinding } from '../../../shared/model/findings/finding.ts';
import { createRandom } from '../../simulation/random.ts';
import { foundCluster, type Volume, type Wound } from '../machinery/histories/cluster-model.ts';
import { compareViews, type Views } from '../machinery/histories/compare-views.ts';
import { plainSite } from './plain-site.ts';

const mebibyte = 1024 ** 2;
const cluster = { ...foundCluster(plainSite, 1, createRandom(1)), spelling: 'upper' as const };
const space = { sizeBytes: 400 * mebibyte, freeBytes: 300 * mebibyte };
const known = {
  name: 'films',
  bricks: ['gluster1:/bricks/b1/Films', 'gluster2:/bricks/b1/Films'],
  space,
  bricksFreeBytes: space.freeBytes,
};
const calm: Views = {
  cluster,
  gluster: [{ name: 'films', bricks: ['GLUSTER1:/bricks/b1/Films', 'GLUSTER2:/bricks/b1/Films'] }],
  clients: [{ volume: 'films', ...space, errors: [] }],
  mortar: [known],
  findings: [],
};

function finding(
  code: ListedFinding['code'],
  severity: ListedFinding['severity'],
  subject: string,
  sentence: string,
) {
  return { code, severity, subject, sentence, cause: '', remedy: '', since: 0, mutedUntil: null };
}
function wounded(wound: Wound): Views['cluster'] {
  return { ...cluster, wound };
}
const limited: Volume = {
  name: 'films',
  shape: 'replica 2',
  stem: '',
  sets: [],
  options: {},
  leaving: null,
  quotaDirectory: '/',
};
const withQuota = (freeMebibytes: number): Views => ({
  ...calm,
  cluster: { ...cluster, volumes: [limited] },
  clients: [{ volume: 'films', ...space, freeBytes: freeMebibytes * mebibyte, errors: [] }],
});
const broken = {
  ...calm,
  clients: [{ volume: 'films', sizeBytes: 0, freeBytes: 0, errors: ['Input/output error'] }],
};
const down = finding('brick-down', 'critical', 'gluster2:/bricks/b1/Films', 'the brick is down');

test.each<{ what: string; views: Views; differences: (string | RegExp)[] }>([
  { what: 'nothing differs', views: calm, differences: [] },
  {
    what: 'Mortar has no such volume',
    views: { ...calm, mortar: [] },
    differences: [/^Mortar does not have the volume films/],
  },
  {
    what: 'Mortar has the bricks in another order',
    views: {
      ...calm,
      mortar: [{ ...known, bricks: known.bricks.toReversed() }],
    },
    differences: [/^Mortar does not have the volume films/, /^Gluster does not have the volume films/],
  },
  {
    what: 'a path is written in capitals, which are not the same there',
    views: {
      ...calm,
      gluster: [{ name: 'films', bricks: ['gluster1:/bricks/b1/films', 'gluster2:/bricks/b1/Films'] }],
    },
    differences: [/^Mortar does not/, /^Gluster does not/],
  },
  {
    what: 'space differs by less than 1%',
    views: { ...calm, clients: [{ volume: 'films', ...space, freeBytes: 297 * mebibyte, errors: [] }] },
    differences: [],
  },
  {
    what: 'space differs by more',
    views: { ...calm, clients: [{ volume: 'films', ...space, freeBytes: 290 * mebibyte, errors: [] }] },
    differences: ['df of films says 290 MiB of 400 MiB free, and Mortar 300 MiB of 400 MiB'],
  },
  {
    what: 'df shows half of the space, and a finding says so',
    views: {
      ...calm,
      clients: [{ volume: 'films', sizeBytes: 200 * mebibyte, freeBytes: 150 * mebibyte, errors: [] }],
      findings: [finding('df-too-small', 'warning', 'gluster2:/a', 'df shows too little space for films: …')],
    },
    differences: [],
  },
  { what: 'df shows a quota that has more left than the disks', views: withQuota(400), differences: [] },
  {
    what: 'a quota has less left than Mortar says',
    views: withQuota(200),
    differences: [/^df of films says 200 MiB/],
  },
  {
    what: 'errors of a client have no finding',
    views: broken,
    differences: [/^a client of films gets errors/],
  },
  { what: 'errors of a client have a finding', views: { ...broken, findings: [down] }, differences: [] },
  {
    what: 'advice about the volume explains no error',
    views: {
      ...broken,
      findings: [finding('two-copies', 'warning', 'films', 'films has two copies of each file')],
    },
    differences: [/^a client of films gets errors/],
  },
  {
    what: 'an alarm without a cause',
    views: { ...calm, findings: [down] },
    differences: [/^all is well, and Mortar has/],
  },
  {
    what: 'an alarm about a wound',
    views: { ...calm, cluster: wounded({ server: 2, disk: 1 }), findings: [down] },
    differences: [],
  },
  {
    what: 'an alarm about a wound, by its IPv6 address',
    views: {
      ...calm,
      cluster: { ...wounded({ server: 2, disk: 1 }), layout: { ...cluster.layout, family: 'ipv6' } },
      findings: [{ ...down, subject: 'fd77:1::2:/bricks/b1/Films' }],
    },
    differences: [],
  },
  {
    what: 'an alarm about another server than the wounded one',
    views: { ...calm, cluster: wounded({ server: 3, disk: null }), findings: [down] },
    differences: [/^gluster3 was installed again, and Mortar has no finding/, /^all is well, and Mortar has/],
  },
])('$what', ({ views, differences }) => {
  expect(compareViews(views)).toEqual(
    differences.map((wanted) => (typeof wanted === 'string' ? wanted : expect.stringMatching(wanted))),
  );
});
