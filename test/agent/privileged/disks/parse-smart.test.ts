// The verdict for each kind of disk and exit status of smartctl.
import { expect, test } from 'vitest';
import { parseSmart } from '../../../../agent/privileged/disks/parse-smart.ts';

const passed = { smart_status: { passed: true } };
const ata = (name: string, raw: string, when = ''): object => ({
  ...passed,
  ata_smart_attributes: { table: [{ name, when_failed: when, raw: { string: raw } }] },
});
const nvme = (log: object): object => ({ ...passed, nvme_smart_health_information_log: log });

test.each<[string, status: number, output: object, health: string, detail: string | null]>([
  ['a healthy ATA disk', 0, ata('Reallocated_Sector_Ct', '0 (2000 0)'), 'passed', null],
  [
    'a failed optional command and old errors',
    4 | 32 | 64,
    ata('Temperature_Celsius', '31', 'past'),
    'passed',
    null,
  ],
  ['bad sectors', 0, ata('Current_Pending_Sector', '8'), 'warning', '8 pending sectors'],
  [
    'a pre-failure attribute',
    16,
    ata('Spin_Retry_Count', '9', 'now'),
    'failing',
    'Spin_Retry_Count at its threshold',
  ],
  ['a healthy NVMe disk', 0, nvme({ critical_warning: 0, percentage_used: 99 }), 'passed', null],
  [
    'a worn NVMe disk',
    0,
    nvme({ media_errors: 1, percentage_used: 104 }),
    'warning',
    '1 media error, 104% of its endurance used',
  ],
  [
    'critical NVMe warnings',
    8,
    { ...nvme({ critical_warning: 9 }), smart_status: { passed: false } },
    'failing',
    'few spare blocks, read-only media',
  ],
  ['SCSI defects', 0, { ...passed, scsi_grown_defect_list: 56 }, 'warning', '56 grown defects'],
  [
    'a SCSI exception',
    8,
    { smart_status: { passed: false, scsi: { ie_string: 'IMPENDING FAILURE' } } },
    'failing',
    'IMPENDING FAILURE',
  ],
  ['standby', 3, {}, 'asleep', null],
  ['an unknown power mode', 5, {}, 'unknown', 'a check could wake the disk'],
  ['a disk without SMART', 4, {}, 'unknown', 'SMART is unavailable or disabled'],
])('%s', (_, status, output, health, detail) => {
  expect(parseSmart(JSON.stringify({ smartctl: { exit_status: status }, ...output }))).toEqual({
    health,
    detail,
  });
});

const failed = (more: object = {}): object => ({ smart_status: { passed: false, ...more } });

test.each<[string, status: number, output: object, health: string, detail: string]>([
  ['NVMe', 8, { ...nvme({ critical_warning: 2 }), ...failed() }, 'warning', ''],
  ['SCSI', 8, failed({ scsi: { ie_string: 'WARNING - SPECIFIED TEMPERATURE EXCEEDED' } }), 'warning', ''],
  ['ATA', 32, ata('Airflow_Temperature_Cel', '61', 'now'), 'warning', ''],
  ['worn NVMe', 8, { ...nvme({ critical_warning: 3 }), ...failed() }, 'failing', 'few spare blocks, '],
  ['failing ATA', 8, { ...ata('Airflow_Temperature_Cel', '61', 'now'), ...failed() }, 'failing', ''],
])('a hot %s disk needs cooling', (_, status, output, health, defects) => {
  expect(parseSmart(JSON.stringify({ smartctl: { exit_status: status }, ...output }))).toEqual({
    health,
    detail: `${defects}temperature out of range`,
    isHot: true,
  });
});

test.each([
  ['STANDBY', 'asleep', null],
  ['STANDBY BY TIMER', 'asleep', null],
  ['SLEEP', 'unknown', 'no response to the check of its power mode'],
])('a disk in %s mode is %s', (mode, health, detail) => {
  const messages = [{ string: `Device is in ${mode} mode, exit(3)`, severity: 'information' }];
  expect(parseSmart(JSON.stringify({ smartctl: { messages, exit_status: 3 } }))).toEqual({ health, detail });
});

test('an error of smartctl is the reason', () => {
  const detail = '/dev/vda: Unable to detect device type';
  const smartctl = { messages: [{ string: detail, severity: 'error' }], exit_status: 1 };
  expect(parseSmart(JSON.stringify({ smartctl }))).toEqual({ health: 'unknown', detail });
});

test.each(['', 'null', '{"smart_status":', '{"ata_smart_attributes":{"table":7}}'])(
  '%j is unknown',
  (text) => {
    expect(parseSmart(text).health).toBe('unknown');
  },
);
