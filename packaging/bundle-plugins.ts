// Plugins for esbuild that save memory in the agent, and let the `mortar` command start faster. Shell completion starts it at each press of Tab.
import { join, relative } from 'node:path';
import type { Plugin } from 'esbuild';

const root = join(import.meta.dirname, '..');

/**
 * Loads each of Node's modules when one of its exports is used. An import would read all exports, and many of them load further modules.
 * esbuild copies own properties but keeps the prototype, so the proxy is the prototype. Exports can only be read by name, not listed or set.
 */
const lazyBuiltins: Plugin = {
  name: 'lazy-builtins',
  setup({ onResolve, onLoad }) {
    const namespace = 'builtin';
    onResolve({ filter: /^node:/ }, ({ kind, path }) =>
      kind === 'import-statement' ? { path, namespace } : undefined,
    );
    onLoad({ filter: /^node:process$/, namespace }, () => ({ contents: 'export default process;' }));
    onLoad({ filter: /.*/, namespace }, ({ path }) => ({
      contents: `module.exports = Object.create(new Proxy({}, { get: (_, name) => process.getBuiltinModule('${path}')[name] }));`,
    }));
  },
};

/**
 * esbuild writes one file for each combination of parts that share code, and each start would load about twenty of them. If every part
 * imports all the code of the start, that code is in one file.
 */
const oneSharedChunk: Plugin = {
  name: 'one-shared-chunk',
  setup({ onResolve, onLoad }) {
    const namespace = 'part';
    onResolve({ filter: /^\..*\.ts$/ }, ({ kind, path, resolveDir }) =>
      kind === 'dynamic-import' ? { path: relative(root, join(resolveDir, path)), namespace } : undefined,
    );
    onLoad({ filter: /.*/, namespace }, ({ path }) => ({
      contents: `import './coordinator/cli/run-command-line.ts'; export * from './${path}';`,
      resolveDir: root,
    }));
  },
};

export const commandPlugins: Plugin[] = [lazyBuiltins, oneSharedChunk];
export const residentPlugins: Plugin[] = [lazyBuiltins];
