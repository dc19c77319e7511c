// Keeps the result of each test file as soon as it has ended.
import type { Reporter, TestModule } from 'vitest/node';
import { listTests } from '../runner/list-tests.ts';
import { takeFingerprints } from './fingerprints.ts';
import { keepResult, readResults } from './last-results.ts';

/** `isFull` tells whether the run has all cases of `npm run test:all`. */
export function createResultsReporter(root: string, isFull: boolean): Reporter {
  const files = new Map(listTests(root).map((file) => [file.path, file]));
  const fingerprints = takeFingerprints(root);
  const earlier = readResults(root);
  const unfinished = new Set<string>();

  const keep = ({ relativeModuleId: path }: TestModule, hasPassed: boolean): void => {
    const file = files.get(path);
    if (file === undefined) return;
    const fullyPassedOn = isFull ? fingerprints.ofAllCode(file) : earlier.get(path)?.fullyPassedOn;
    const passed = { passedOn: fingerprints.ofCovered(file), ...(fullyPassedOn && { fullyPassedOn }) };
    keepResult(root, path, { at: new Date().toISOString(), ...(hasPassed ? passed : { passedOn: null }) });
  };

  return {
    onTestModuleQueued(module) {
      unfinished.add(module.moduleId);
    },
    onTestModuleEnd(module) {
      unfinished.delete(module.moduleId);
      // Skipped tests prove nothing, whether a filter or the machine is the cause.
      if (!module.ok() || [...module.children.allTests('skipped')].length === 0) keep(module, module.ok());
    },
    onTestRunEnd(modules, errors, reason) {
      const stray = modules.filter(({ moduleId }) =>
        errors.some((error) => error.VITEST_TEST_PATH === moduleId),
      );
      // Their worker has died.
      const dead = reason === 'interrupted' ? [] : modules.filter(({ moduleId }) => unfinished.has(moduleId));
      for (const module of [...stray, ...dead]) keep(module, false);
    },
  };
}
