// Formats a time as the digits of its UTC date and time. It does not use Date, because the core must have no access to the current time.
// The algorithm is the inverse of Howard Hinnant's "days from civil".

/** `20261121100000` for 2026-11-21 10:00:00 UTC. `time` is ms since 1970, not negative; fractions of a second are cut off. */
export function utcDigits(time: number): string {
  const seconds = Math.floor(time / 1000);
  const days = Math.floor(seconds / 86_400);
  const rest = seconds - days * 86_400;
  // Counted from 0000-03-01, which makes a leap day the last day of its year.
  const day = days + 719_468;
  const era = Math.floor(day / 146_097);
  const dayOfEra = day - era * 146_097;
  const yearOfEra = Math.floor(
    (dayOfEra -
      Math.floor(dayOfEra / 1460) +
      Math.floor(dayOfEra / 36_524) -
      Math.floor(dayOfEra / 146_096)) /
      365,
  );
  const dayOfYear = dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100));
  const shifted = Math.floor((5 * dayOfYear + 2) / 153);
  const dayOfMonth = dayOfYear - Math.floor((153 * shifted + 2) / 5) + 1;
  const month = shifted < 10 ? shifted + 3 : shifted - 9;
  const year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0);
  const clock = [Math.floor(rest / 3600), Math.floor((rest % 3600) / 60), rest % 60];
  const pairs = [month, dayOfMonth, ...clock].map((value) => String(value).padStart(2, '0'));
  return `${String(year).padStart(4, '0')}${pairs.join('')}`;
}
