/** A known finding of the market covers only itself, even if its code is that of a package. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findingsOf, fingerprintsOf, newFindingsOf } from '../../../reports/result/findings.ts';
import { fromRunDocument } from '../../../reports/result/json.ts';
import type { RunDocument } from '../../../reports/result/result.ts';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import {
  installPackage,
  program,
  runNode,
} from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import { setKnownAside } from '../../../scenarios/engine/findings/apply-known.ts';

function marketIn(home: string): string {
  const folder = folderWith({});
  installPackage(folder, 'express', 'ioredis', 'pg', '@electric-sql');
  cpSync(import.meta.dirname, folder, { recursive: true });
  mkdirSync(join(folder, home), { recursive: true });
  for (const name of ['server.mjs', 'routes.mjs']) cpSync(join(folder, name), join(folder, home, name));
  writeFileSync(join(folder, 'server.mjs'), `import './${home}/server.mjs';`);
  return folder;
}

function run(folder: string): string {
  const words = 'run market --scenario scenarios.mjs --until-covered --workers 1 --json'.split(' ');
  return runNode(folder, [program, ...words]).out;
}

const campaignOf = (text: string) => fromRunDocument(JSON.parse(text) as RunDocument);
const subjectsOf = (text: string, status: string) =>
  findingsOf(campaignOf(text)).flatMap((one) => (one.status === status ? [one.finding.subject] : []));

test('with its code in a package, exactly the other findings fail', async () => {
  const folder = marketIn('node_modules/market');
  const first = run(folder);
  const all = newFindingsOf(campaignOf(first));
  const lines = readFileSync(join(folder, 'routes.mjs'), 'utf8').split('\n');
  expect(all.length).toBeGreaterThanOrEqual(12);
  for (const { finding } of all) {
    expect(finding.place).toMatch(/routes\.mjs:\d+$/);
    expect(lines[Number(finding.place!.split(':')[1]) - 1]).toMatch(/INSERT|UPDATE|DELETE|cache\./);
  }

  await fc.assert(
    fc.property(fc.subarray([...all]), (accepted) => {
      const campaign = campaignOf(first);
      // It removes the repros of known findings.
      for (const tally of campaign.scenarios) tally.violations = [];
      const known = accepted.map((one) => {
        const fingerprints = fingerprintsOf(one) as [string];
        return {
          entry: { check: '', place: '', message: '', scenario: '', fingerprints },
          covers: fingerprints,
        };
      });
      setKnownAside(campaign, known);
      const others = all.filter((one) => !accepted.includes(one));
      expect(newFindingsOf(campaign).map(({ finding }) => finding)).toEqual(
        others.map(({ finding }) => finding),
      );
    }),
    { seed: 1, numRuns: 300 },
  );

  const odd = all.filter(({ number }) => number % 2 === 1);
  runNode(folder, [program, 'accept', ...odd.map(({ number }) => String(number))]);
  expect(subjectsOf(run(folder), 'new')).toEqual(
    all.filter((one) => !odd.includes(one)).map(({ finding }) => finding.subject),
  );
});
