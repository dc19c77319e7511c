// Findings about what the verification of a move has found.
import type { FindingKind } from './finding-kind.ts';

const ends = 'The finding ends a week after the plan.';
const ifPaused =
  'A removal is paused until you decide: mortar plan cancel PLAN keeps the bricks, and mortar plan resume PLAN removes them anyway.';
const listPaths = { on: 'SERVER', command: 'cat SOURCE' } as const;

export const aboutCensus = {
  'files-lost': {
    severity: 'critical',
    cause:
      'These names existed before a move and are gone. GlusterFS can lose files in a crash, and names of hard links in a removal.',
    remedy: `Restore the files from a backup, or link them again. A removal is not committed: end it with mortar plan cancel PLAN. ${ends} List all paths.`,
    ...listPaths,
    actions: ['cancel-plan'],
  },
  'files-doubled': {
    severity: 'warning',
    cause:
      'A crash has brought back the old copies of moved files, or hard links were separated. Clients can read and write different copies.',
    remedy: `Keep one copy of each: follow "Compare the copies" in /usr/share/doc/mortar-cli/guide/recovery.md on the coordinator host. ${ends} List all paths.`,
    ...listPaths,
  },
  'files-changed': {
    severity: 'warning',
    cause:
      'The owner, mode, ACLs, attributes or size differ after a move, and no client has changed them. Moved files inherit default ACLs.',
    remedy: `Correct them through a mount, and restore shortened files from a backup. ${ends} List all paths, with their former owners and modes.`,
    ...listPaths,
  },
  'move-unverified': {
    severity: 'warning',
    cause:
      'A brick could not be listed or read, or the changelog or the bricks were changed during the move.',
    remedy: `Compare VOLUME with a backup. ${ifPaused} ${ends}`,
    actions: ['cancel-plan', 'resume-plan'],
  },
} as const satisfies Record<string, FindingKind>;
