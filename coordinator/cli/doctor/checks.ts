// The checks of `mortar doctor` for the coordinator, PURE. Each function turns the collected facts into one sentence and a command.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { ailing, type Diagnosis, fine } from '../../../shared/lib/diagnosis.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import { judgeUnit, runs } from '../../../shared/runtime/unit-state.ts';
import type { Facts } from './look-around.ts';

const gibibyte = 1024 ** 3;
/** Enough for the database and thirty backups of it. */
const fewBytes = 2 * gibibyte;
/** With less space, backups may fail, and then the database itself. */
const tooFewBytes = gibibyte / 4;
/** Backups are created daily. */
const lateBackupMs = 2 * dayMs;
/** Leaves time to renew the certificate. */
const endingMs = 21 * dayMs;

const asRoot = 'Run this as root, or as a member of the group mortar-coordinator.';
const moreInLog = 'For details: journalctl -u mortar-coordinator';

/** In the order of the output. */
export const checks: Readonly<Record<string, (facts: Facts) => Diagnosis | null>> = {
  'mortar-coordinator': ({ unit }) => judgeUnit(unit, 'mortar-coordinator', 'mortar-coordinator'),
  answer: checkAnswer,
  disk: checkDisk,
  backup: checkBackup,
  certificate: checkCertificate,
  time: checkTime,
};

/** Checks whether the coordinator has a bus and makes decisions. If it is stopped, the check of its unit already reports that. */
function checkAnswer({ unit, unreadiness }: Facts): Diagnosis | null {
  if (!runs(unit)) return null;
  if ('problem' in unreadiness) return ailing('unknown', unreadiness.problem, asRoot);
  if (unreadiness.value.length > 0) return ailing('wrong', unreadiness.value.join('; '), moreInLog);
  return fine('connected to the bus and working');
}

function checkDisk({ freeBytes, stateDirectory }: Facts): Diagnosis {
  if ('problem' in freeBytes) return ailing('unknown', freeBytes.problem, asRoot);
  const sentence = `${formatBytes(freeBytes.value)} free for ${stateDirectory}`;
  if (freeBytes.value >= fewBytes) return fine(sentence);
  const remedy = 'Free some space there. The coordinator stops when the disk is full.';
  return ailing(freeBytes.value < tooFewBytes ? 'wrong' : 'warning', sentence, remedy);
}

function checkBackup({ unreadiness, backupAt, now }: Facts): Diagnosis | null {
  if ('problem' in unreadiness) return null;
  if ('problem' in backupAt) return ailing('unknown', backupAt.problem, asRoot);
  if (backupAt.value === null) return ailing('warning', 'no backup yet', 'mortar coordinator backup');
  const sentence = `the newest is ${formatDuration(Math.max(0, now - backupAt.value))} old`;
  return now - backupAt.value > lateBackupMs
    ? ailing('warning', sentence, 'mortar coordinator backup; if it fails: journalctl -u mortar-coordinator')
    : fine(sentence);
}

function checkCertificate({ certificateEndsAt, now }: Facts): Diagnosis {
  if ('problem' in certificateEndsAt) return ailing('unknown', certificateEndsAt.problem, asRoot);
  const leftMs = certificateEndsAt.value - now;
  const remedy = 'Replace the files of [http.tls] with a newer certificate. It is used within a minute.';
  if (leftMs <= 0) return ailing('wrong', `expired ${formatDuration(-leftMs)} ago`, remedy);
  if (leftMs < endingMs) return ailing('warning', `expires in ${formatDuration(leftMs)}`, remedy);
  return fine(`expires in ${formatDuration(leftMs)}`);
}

function checkTime({ isClockKept }: Facts): Diagnosis {
  if ('problem' in isClockKept) return ailing('unknown', isClockKept.problem, null);
  if (isClockKept.value) return fine('the clock is synchronised');
  return ailing(
    'warning',
    'the clock is not synchronised',
    'apt install chrony; then check the clock: timedatectl',
  );
}
