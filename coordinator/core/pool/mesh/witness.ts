// A server with the result of its probe of another one.

import type { ServerName } from '../../../../shared/model/names.ts';
import type { SeenReading } from '../../cluster/seen-view.ts';

export interface Witness {
  readonly observer: ServerName;
  readonly reading: SeenReading;
}
