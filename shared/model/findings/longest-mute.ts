// The maximum duration of a mute. It is in a file without schemas, so the command can load it quickly.
import { dayMs } from '../../lib/time.ts';

/** About a quarter of a year. A problem that still exists then should be reviewed. */
export const longestMuteMs = 90 * dayMs;
