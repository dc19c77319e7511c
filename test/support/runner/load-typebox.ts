// For `node --import`: lets unit tests and the programs that they start load typebox from a bundle, as the packaged programs do. Its 700
// modules would take half of the time of each start. Programs outside of this source tree are not affected.
import { registerHooks } from 'node:module';

const root = new URL('../../..', import.meta.url).href;
const bundle = process.env.MORTAR_TYPEBOX;

registerHooks({
  resolve(specifier, context, next) {
    const isBundled = /^typebox(\/|$)/.test(specifier) && context.parentURL?.startsWith(root);
    return next(isBundled ? `${bundle}/${specifier}.mjs` : specifier, context);
  },
});
