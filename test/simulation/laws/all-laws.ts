// All laws of the simulation, in the order in which a failure names them.
import { actsOnFreshNews } from './acts-on-fresh-news.ts';
import { bearsEverything } from './bears-everything.ts';
import { comesToRest } from './comes-to-rest.ts';
import { endsForGood } from './ends-for-good.ts';
import { forgetsWhatIsGone } from './forgets-what-is-gone.ts';
import { formatsOnlyBlank } from './formats-only-blank.ts';
import { holdsWhenTold } from './holds-when-told.ts';
import { keepsAcknowledgedIntents } from './keeps-acknowledged-intents.ts';
import { keepsDatabasesEqual } from './keeps-databases-equal.ts';
import { keepsLimits } from './keeps-limits.ts';
import { keepsRedundancy } from './keeps-redundancy.ts';
import { keepsRetiredOut } from './keeps-retired-out.ts';
import { keepsRoomUsable } from './keeps-room-usable.ts';
import { keepsThrottles } from './keeps-throttles.ts';
import { keepsWindows } from './keeps-windows.ts';
import type { LawMaker } from './law.ts';
import { leadsAlone } from './leads-alone.ts';
import { limitsChores } from './limits-chores.ts';
import { movesWithConsent } from './moves-with-consent.ts';
import { obeysNewestEpoch } from './obeys-newest-epoch.ts';
import { oneChangeAtATime } from './one-change-at-a-time.ts';
import { plansComeToAnEnd } from './plans-come-to-an-end.ts';
import { restsBetweenLooks } from './rests-between-looks.ts';
import { runsWhatWasPreviewed } from './runs-what-was-previewed.ts';
import { spreadsCopies } from './spreads-copies.ts';
import { staysOffRoot } from './stays-off-root.ts';
import { tellsWhatAMountShows } from './tells-what-a-mount-shows.ts';

export const allLaws: readonly LawMaker[] = [
  bearsEverything,
  leadsAlone,
  obeysNewestEpoch,
  oneChangeAtATime,
  endsForGood,
  spreadsCopies,
  formatsOnlyBlank,
  runsWhatWasPreviewed,
  actsOnFreshNews,
  staysOffRoot,
  keepsRedundancy,
  movesWithConsent,
  limitsChores,
  keepsLimits,
  keepsWindows,
  keepsThrottles,
  keepsAcknowledgedIntents,
  holdsWhenTold,
  keepsRetiredOut,
  restsBetweenLooks,
  plansComeToAnEnd,
  comesToRest,
  keepsDatabasesEqual,
  tellsWhatAMountShows,
  keepsRoomUsable,
  forgetsWhatIsGone,
];
