// A coordinator that cannot start is reported at once, with its own words.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createCoordinatorProcess } from './coordinator-process.ts';

test('start fails with the last output of a coordinator that has ended', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-ending-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const coordinator = createCoordinatorProcess({
    program: ['sh', '-c', 'echo port 7480 is in use >&2; exit 1', 'sh'],
    directory,
    nats: { host: '127.0.0.1', port: 4222, url: 'nats://127.0.0.1:4222' },
    httpPort: 7480,
  });
  await expect(coordinator.start()).rejects.toThrow('the coordinator has ended: port 7480 is in use');
});
