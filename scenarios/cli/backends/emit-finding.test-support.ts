import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import {
  programOfCheckout,
  root,
  runNode,
  withCache,
  type Ran,
} from '../tests/installed-package.test-support.ts';

const scenarios = join(root, 'dev/programs/parties/scenarios.mjs');

/** Finds the mistake of one of the small services. */
export function found(program: string) {
  const folder = withCache(folderWith({}));
  const node = (...words: string[]): Ran => runNode(folder, words, { ...process.env, PROGRAM: program });
  const stormglass = (...words: string[]): Ran => node(programOfCheckout, ...words);
  stormglass('run', 'mistaken', '--scenario', scenarios, '--seeds', '1', '--no-shrink', '--workers', '1');
  /** Runs an emitted test on each version of the service. @returns the first line of each failure */
  const resultsOf = (file: string): string[] => {
    const imports = `
      import { expectAtomic } from '${pathToFileURL(join(root, 'dist/scenarios/index.js'))}';
      import * as versions from '${pathToFileURL(scenarios)}';
      let scenario, run;
      const test = (_, given) => (run = given);`;
    const end = `
      for (scenario of [versions.mistaken, versions.mended, versions.broken()])
        console.log(await run().then(() => 'passed', ({ message }) => message.split('\\n')[0]));`;
    const text = readFileSync(join(folder, file), 'utf8').replace(/^import .*$/gm, '');
    writeFileSync(join(folder, 'test.mjs'), imports + text + end);
    const { out, err } = node('test.mjs');
    return (out + err).trim().split('\n');
  };
  return { folder, stormglass, resultsOf };
}
