// Encodes a report as a message. The bus rejects messages that are too large, so the largest sections are replaced with an error until the
// rest fits.
import type { Report, SectionName } from '../../shared/model/report/report.ts';
import { encodeMessage, maxMessageBytes } from '../../shared/protocol/messages.ts';

export function writeReport(report: Report, maxBytes = maxMessageBytes): Uint8Array {
  const encode = (whole: Report) => encodeMessage('report', whole);
  let bytes = encode(report);
  if (bytes.byteLength <= maxBytes) return bytes;
  let sections = report.sections;
  for (const name of namesBySize(report)) {
    const section = sections[name];
    const failed = {
      kind: 'failed' as const,
      failedAt: report.sentAt,
      code: 'too-large',
      message: `the report has ${bytes.byteLength} bytes, more than the limit of ${maxBytes} on the bus`,
      lastSeenAt: section?.kind === 'seen' ? section.seenAt : (section?.lastSeenAt ?? null),
    };
    sections = { ...sections, [name]: failed };
    bytes = encode({ ...report, sections });
    if (bytes.byteLength <= maxBytes) break;
  }
  return bytes;
}

/** The names of the sections, largest first. */
function namesBySize({ sections }: Report): SectionName[] {
  const sizes = Object.entries(sections).map(
    ([name, section]) => [name as SectionName, JSON.stringify(section).length] as const,
  );
  return sizes.sort((a, b) => b[1] - a[1]).map(([name]) => name);
}
