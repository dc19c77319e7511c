// Writes vitest's JSON report, and adds the errors of hooks inside `describe`. Otherwise a lab that cannot start fails without a reason.
import { readFile, writeFile } from 'node:fs/promises';
import { JsonReporter, type JsonTestResults, type Reporter } from 'vitest/node';

export function createJsonReporter(outputFile: string): Reporter {
  const json = new JsonReporter({ outputFile });
  return {
    // Without a logger, which would print the path of the report.
    onInit: (vitest) => json.onInit(Object.create(vitest, { logger: { value: { log() {} } } })),
    async onTestRunEnd(files) {
      await json.onTestRunEnd(files);
      const report: JsonTestResults = JSON.parse(await readFile(outputFile, 'utf8'));
      for (const result of report.testResults) {
        const suites = files.find(({ moduleId }) => moduleId === result.name)?.children.allSuites() ?? [];
        result.message ||= [...suites].flatMap((suite) => suite.errors())[0]?.message ?? '';
      }
      await writeFile(outputFile, JSON.stringify(report));
    },
  };
}
