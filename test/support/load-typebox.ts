// For `node --import`: lets unit tests and the programs that they start load typebox from a bundle, as the packaged programs do. Its 700
// modules would take half of the time of each start.
import { registerHooks } from 'node:module';

const directory = process.env.MORTAR_TYPEBOX;

registerHooks({
  resolve: (specifier, context, next) =>
    next(/^typebox(\/|$)/.test(specifier) ? `${directory}/${specifier}.mjs` : specifier, context),
});
