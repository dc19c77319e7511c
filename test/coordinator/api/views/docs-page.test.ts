// The page of the API has what the document has, and nothing that a browser would run.
import { expect, test } from 'vitest';
import type { OpenApi } from '../../../../coordinator/api/document.ts';
import { buildState } from '../../../support/clusters/cluster-builder.ts';
import { serveState } from '../served-state.ts';

test('each operation has a place of its own, with whom it is for and how it is asked', async () => {
  const { api } = await serveState(buildState({ servers: {}, volumes: {} }));
  const { paths }: OpenApi = (await api.inject('/openapi.json')).json();
  const { headers, body: page } = await api.inject('/docs');
  expect(headers['content-type']).toBe('text/html; charset=utf-8');
  expect(page).not.toMatch(/<script|<style| style=| on\w+=/);
  for (const operation of Object.values(paths).flatMap((methods) => Object.values(methods))) {
    const [, section = ''] = page.split(`<section id="${operation.operationId}"`);
    const [own = ''] = section.split('</section>');
    expect(own, operation.operationId).toContain('curl ');
    const [role = 'No token is required'] = operation.security[0]?.token ?? [];
    expect(own, operation.operationId).toContain(role);
  }
});
