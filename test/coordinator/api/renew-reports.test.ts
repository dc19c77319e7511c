// The reports of quiet agents can be a minute old, so a route that asks gates or lists connected clients wakes them first.
import { expect, onTestFinished, test, vi } from 'vitest';
import { buildApi } from '../../../coordinator/api/build-api.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { cluster } from '../../support/plans/decided-growth.ts';
import { serveState } from './served-state.ts';

test('approvals and changes of the declaration, disks and shares renew the reports', async () => {
  const { apiOptions } = await serveState(buildState(cluster(50)));
  const renewReports = vi.fn(async () => {});
  const api = buildApi({
    ...apiOptions,
    coordination: { ...apiOptions.coordination, renewReports, renewClients: renewReports },
  });
  onTestFinished(() => api.close());
  for (const [method, url] of [
    ['POST', '/v1/plans/grow-vol1/approve'],
    ['PUT', '/v1/cluster/declared'],
    ['POST', '/v1/cluster/declared/preview'],
    ['POST', '/v1/cluster/file'],
    ['POST', '/v1/disks'],
    ['POST', '/v1/disks/preview'],
    ['POST', '/v1/shares'],
    ['POST', '/v1/share-preview'],
    ['PATCH', '/v1/shares/photos'],
    ['DELETE', '/v1/shares/photos'],
  ] as const) {
    renewReports.mockClear();
    // An invalid declaration is refused while it is read.
    const cluster = { servers: [{ name: 'gluster1', address: '10.0.0.1' }] };
    await api.inject({ method, url, payload: url.includes('/declared') ? { cluster } : {} });
    expect(renewReports, `${method} ${url}`).toHaveBeenCalledOnce();
  }
});

test.each([
  [{ goal: 'change-access', allow: ['10.0.0.7'] }, 1],
  [{ goal: 'change-options', options: { 'auth.allow': '10.0.0.7' } }, 1],
  [{ goal: 'grow' }, 0],
])('the preview of %j asks for the connected clients %i times', async (payload, times) => {
  const { apiOptions } = await serveState(buildState(cluster(50)));
  const renewClients = vi.fn(async () => {});
  const api = buildApi({ ...apiOptions, coordination: { ...apiOptions.coordination, renewClients } });
  onTestFinished(() => api.close());
  const { statusCode } = await api.inject({ method: 'POST', url: '/v1/volumes/vol1/plans', payload });
  expect([statusCode, renewClients.mock.calls.length]).toEqual([200, times]);
});
