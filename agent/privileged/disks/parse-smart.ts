// Reads the JSON of smartctl for ATA, NVMe and SCSI disks, PURE. Its exit status is a bit mask, and most bits come with a valid result.
import { counted } from '../../../shared/lib/counted.ts';
import type { Smart } from '../../../shared/model/report/smart.ts';
import { tryOrNull } from '../../../shared/runtime/failures.ts';

/** For `--nocheck`. Both include the bit for an invalid command line, which smartctl otherwise sets alone. */
export const powerStatuses = { asleep: 3, unknown: 5 } as const;

/** Bit 3 is "DISK FAILING", and bit 4 a pre-failure attribute at its threshold. The higher ones are about the past. */
const failingBits = 0b1_1000;

/** The bit of `critical_warning` for a temperature out of range. */
const nvmeHotBit = 0b10;

interface Output {
  readonly smartctl?: { exit_status?: number; messages?: { string: string }[] };
  readonly smart_status?: { passed?: boolean; scsi?: { ie_string?: string } };
  readonly ata_smart_attributes?: {
    table?: { name: string; when_failed: string; raw: { string: string } }[];
  };
  readonly nvme_smart_health_information_log?: {
    critical_warning?: number;
    media_errors?: number;
    percentage_used?: number;
  };
  readonly scsi_grown_defect_list?: number;
}

/** By name, because some vendors use the same IDs for other values. */
const ataCounters: Readonly<Record<string, string>> = {
  Reallocated_Sector_Ct: 'reallocated sector',
  Current_Pending_Sector: 'pending sector',
  Offline_Uncorrectable: 'uncorrectable sector',
};

/** By their bit in `critical_warning`. */
const nvmeWarnings: readonly (readonly [bit: number, defect: string])[] = [
  [0b1, 'few spare blocks'],
  [0b100, 'degraded reliability'],
  [0b1000, 'read-only media'],
  [0b1_0000, 'failed backup of its cache'],
];

/** In the name of an ATA attribute, or in a SCSI exception. */
const aboutHeat = /temperature/i;
const outOfRange = 'temperature out of range';

export function parseSmart(text: string): Smart {
  return tryOrNull(() => judge(JSON.parse(text))) ?? smartOf('unknown', ['smartctl printed no result']);
}

export function smartOf(health: Smart['health'], details: readonly string[] = []): Smart {
  return { health, detail: details.join(', ').slice(0, 512) || null };
}

/** Returns what still holds of an earlier result: defects stay, but a temperature does not. */
export function withoutHeat(smart: Smart): Smart {
  if (smart.isHot !== true) return smart;
  const defects = (smart.detail ?? '').split(', ').filter((each) => each !== outOfRange);
  return smartOf(smart.health === 'warning' && defects.length === 0 ? 'passed' : smart.health, defects);
}

function judge(output: Output): Smart {
  const { exit_status: status = 0, messages = [] } = output.smartctl ?? {};
  if (status === powerStatuses.asleep) {
    // smartctl takes any failure of the check for SLEEP, a mode that Linux only uses on request.
    const isSilent = messages.some(({ string }) => string.includes('in SLEEP mode'));
    return isSilent ? smartOf('unknown', ['no response to the check of its power mode']) : smartOf('asleep');
  }
  if (status === powerStatuses.unknown) return smartOf('unknown', ['a check could wake the disk']);
  const passed = output.smart_status?.passed;
  const defects = [...ataDefects(output), ...nvmeDefects(output), ...scsiDefects(output)];
  const isFailing = (passed === false || (status & failingBits) !== 0) && !failsOnlyByHeat(output);
  if (isHot(output))
    return {
      ...smartOf(isFailing ? 'failing' : 'warning', [...defects, outOfRange]),
      isHot: true,
    };
  if (isFailing) return smartOf('failing', defects);
  if (defects.length > 0) return smartOf('warning', defects);
  if (passed === true) return smartOf('passed');
  return smartOf('unknown', [messages[0]?.string ?? 'SMART is unavailable or disabled']);
}

/** NVMe and SCSI disks fail the check while they are hot, and pass it again afterwards. */
function failsOnlyByHeat({ nvme_smart_health_information_log: log, smart_status: status }: Output): boolean {
  return log?.critical_warning === nvmeHotBit || aboutHeat.test(status?.scsi?.ie_string ?? '');
}

function isHot(output: Output): boolean {
  const { nvme_smart_health_information_log: log, ata_smart_attributes: attributes } = output;
  return (
    failsOnlyByHeat(output) ||
    ((log?.critical_warning ?? 0) & nvmeHotBit) !== 0 ||
    (attributes?.table ?? []).some(({ name, when_failed: when }) => when === 'now' && aboutHeat.test(name))
  );
}

function ataDefects({ ata_smart_attributes: attributes }: Output): string[] {
  return (attributes?.table ?? []).flatMap(({ name, when_failed: whenFailed, raw }) => {
    if (aboutHeat.test(name)) return [];
    const noun = ataCounters[name];
    // The raw number can have further counters in its upper bytes.
    const count = noun === undefined ? [] : ifAny(Number.parseInt(raw.string, 10), noun);
    return count.length === 0 && whenFailed === 'now' ? `${name} at its threshold` : count;
  });
}

function nvmeDefects({ nvme_smart_health_information_log: log = {} }: Output): string[] {
  const { critical_warning: warnings = 0, media_errors: errors = 0, percentage_used: usedPercent = 0 } = log;
  return [
    ...nvmeWarnings.flatMap(([bit, defect]) => ((warnings & bit) === 0 ? [] : defect)),
    ...ifAny(errors, 'media error'),
    ...(usedPercent >= 100 ? [`${usedPercent}% of its endurance used`] : []),
  ];
}

function scsiDefects({ smart_status: status, scsi_grown_defect_list: defects = 0 }: Output): string[] {
  const exception = status?.scsi?.ie_string;
  const isDefect = exception !== undefined && !aboutHeat.test(exception);
  return [...(isDefect ? [exception] : []), ...ifAny(defects, 'grown defect')];
}

function ifAny(count: number, noun: string): string[] {
  return count > 0 ? [counted(count, noun)] : [];
}
