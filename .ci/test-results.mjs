/**
 * A reporter for Vitest that writes what summary.mjs needs. Vitest's own JSON lacks diffs and unhandled
 * errors.
 */
import { writeFileSync } from 'node:fs';

const textOf = (error) => [error.stack ?? error.message, error.diff ?? ''].join('\n');
const failure = (name, errors) => ({ name, message: errors.map(textOf).join('\n') });

/** Errors of imports and hooks belong to the file or to a suite, and not to a test. */
function failuresOf(file) {
  const path = file.relativeModuleId;
  const ofTests = [...file.children.allTests('failed')].map((test) =>
    failure(`${path} > ${test.fullName}`, test.result().errors),
  );
  const others = [file, ...file.children.allSuites()].flatMap((suite) => suite.errors());
  return others.length === 0 ? ofTests : [...ofTests, failure(path, others)];
}

function secondsOf(file) {
  const { collectDuration, duration } = file.diagnostic();
  return (collectDuration + duration) / 1000;
}

export default class TestResults {
  onTestRunEnd(files, unhandledErrors) {
    const results = {
      files: files.map((file) => ({ path: file.relativeModuleId, seconds: secondsOf(file) })),
      passed: files.flatMap((file) => [...file.children.allTests('passed')]).length,
      failures: [
        ...files.flatMap(failuresOf),
        ...unhandledErrors.map((error) => failure('an error outside the tests', [error])),
      ],
    };
    writeFileSync(process.env.TEST_RESULTS, JSON.stringify(results));
  }
}
