// The release 275f3ba4 limited only the size of a YAML declaration. What it accepted is still accepted, by the command and as a request.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readClusterToml } from '../../../../coordinator/cli/cluster-toml.ts';
import { parseJson } from '../../../../shared/lib/parse-json.ts';
import { releasedDeclarations } from './large-files.ts';

const directory = await mkdtemp(join(tmpdir(), 'mortar-released-yaml-'));
afterAll(() => rm(directory, { recursive: true }));

test.each(releasedDeclarations)('%s', { timeout: 300_000 }, async (_, make, key, expected) => {
  const path = join(directory, 'cluster.yaml');
  await writeFile(path, make());
  const { cluster } = await readClusterToml(path);
  expect(parseJson(JSON.stringify(cluster))).toHaveProperty(key, expected);
});
