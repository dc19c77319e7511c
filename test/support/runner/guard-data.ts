// Vitest loads this before each lab file. After damaged data, the file fails, and its tests get no second attempt from `retry`.
import { afterAll, beforeEach } from 'vitest';
import { found } from './damaged-data.ts';

// Several files may share a process.
found.damage = null;

function failIfDamaged(): void {
  if (found.damage !== null) throw found.damage;
}

beforeEach(({ task }) => {
  if ((task.result?.retryCount ?? 0) > 0) failIfDamaged();
});
afterAll(failIfDamaged);
