/**
 * Writes the test that a page offers to copy into a project, checks its types, and runs it with Vitest. Needs
 * `npm run build`.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { waitMs } from '../../../dev/build/time-limits.ts';
import { layOut } from '../../cli/tests/own-scenarios.test-support.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import { installPackage, root } from '../../cli/tests/installed-package.test-support.ts';
import { vitestText } from './vitest-text.ts';
import { typeProblems } from '../../../dev/documents/type-check.test-support.ts';

let folder = '';

/** Names that would end a string or an import without escaping. */
const hostileName = 'it\'s "odd" \\ `${1}` \u2028\n*/ </script>';
const refs: { readonly [file: string]: ScenarioRef } = {
  'package.test.ts': { from: 'catalogue', name: 'steady-state', file: '', exportName: 'default' },
  'own.test.ts': { from: 'file', name: 'own/violates', file: 'own/violates.mjs', exportName: 'default' },
  'odd.test.ts': { from: 'file', name: hostileName, file: "own/it's odd.mjs", exportName: 'a "b" \' c' },
};

beforeAll(() => {
  folder = layOut();
  installPackage(folder, 'vitest');
  const holds = readFileSync(join(folder, 'own/holds.mjs'), 'utf8');
  // `scenario()` refuses such a name, but a plain object can have it.
  const odd = `${holds.replace('export default', 'const plain =')}
const odd = { ...plain, name: ${JSON.stringify(hostileName)} };
export { odd as "a \\"b\\" ' c" };
`;
  writeFileSync(join(folder, "own/it's odd.mjs"), odd);
  const before = process.cwd();
  // The text has paths relative to the folder of the command.
  process.chdir(folder);
  try {
    for (const [name, ref] of Object.entries(refs)) {
      const file = ref.from === 'file' ? join(process.cwd(), ref.file) : ref.file;
      writeFileSync(name, vitestText({ ...ref, file }, 1, true));
    }
  } finally {
    process.chdir(before);
  }
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('the text of a Vitest test', () => {
  test('runs unchanged: it passes if the scenario holds, and otherwise reports the violation and its seed', () => {
    const report = join(folder, 'report.json');
    const words = [
      'run',
      '--root',
      folder,
      `--testTimeout=${waitMs}`,
      // The files share one worker, which loads the package once.
      ...['--no-isolate', '--maxWorkers=1'],
      '--reporter=json',
      `--outputFile=${report}`,
    ];
    const ran = spawnSync(process.execPath, [join(root, 'node_modules/vitest/vitest.mjs'), ...words], {
      cwd: folder,
      encoding: 'utf8',
    });
    const { testResults } = JSON.parse(readFileSync(report, 'utf8')) as {
      testResults: {
        name: string;
        assertionResults: { status: string; title: string; failureMessages: string[] }[];
      }[];
    };
    const reported = new Map(
      testResults.map(({ name, assertionResults: [only] }) => [
        relative(folder, name).replace(/.*\//, ''),
        only,
      ]),
    );
    expect(reported.get('package.test.ts')).toMatchObject({
      status: 'passed',
      title: 'steady-state passes with seed 1',
    });
    expect(reported.get('odd.test.ts')).toMatchObject({
      status: 'passed',
      title: `${hostileName} passes with seed 1`,
    });
    const violating = reported.get('own.test.ts');
    expect(violating?.status).toBe('failed');
    expect(violating?.failureMessages.join()).toContain('Property failed after 1 seed: seen in own/violates');
    expect(ran.status).toBe(1);
  });

  test('type-checks under strict flags', () => {
    expect(typeProblems([join(folder, 'package.test.ts')])).toEqual([]);
  });

  test('has a comment if its seed no longer draws the plan of the run', () => {
    expect(vitestText(refs['package.test.ts']!, 3, false)).toContain(
      '// The run was replayed from a repro whose plan this seed no longer generates.\n',
    );
  });
});
