// The versions that GlusterFS prints, and what follows from them.

import { expect, test } from 'vitest';
import { isAtLeast11, losesDataInRebalance } from '../../../../shared/model/report/gluster-version.ts';

test.each([
  ['3.12.15', false, false],
  ['10.3', false, false],
  ['11.0', true, true],
  ['11.0rc1', true, true],
  ['11.1', true, false],
  ['11.10', true, false],
  ['12dev', true, false],
  ['', false, false],
])('"%s" is at least 11: %s; loses data: %s', (version, isNew, losesData) => {
  expect([isAtLeast11(version), losesDataInRebalance(version)]).toEqual([isNew, losesData]);
});
