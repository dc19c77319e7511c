// At rest, the database of each coordinator of a group contains exactly what the log says.
import type { LawMaker } from './law.ts';

export const keepsDatabasesEqual: LawMaker = () => ({
  number: 'equal',
  name: 'all coordinators have the same database',
  judgeEnd: ({ differences }) => differences[0] ?? null,
});
