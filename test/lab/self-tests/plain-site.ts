// The site for tests of histories that do not depend on the layout.
import type { Site } from '../machinery/histories/site.ts';
import { defaultLayout } from '../machinery/layout.ts';

export const plainSite: Site = { distribution: 'bookworm', layout: defaultLayout, servers: 3 };
