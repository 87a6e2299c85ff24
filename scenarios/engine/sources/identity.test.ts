import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Finding } from '../../../properties/finding.ts';
import { lostEntry } from '../../../reports/result/campaign.test-support.ts';
import { identityOf, idOf } from './identity.ts';
import { SourceFiles } from './source-files.ts';

const folder = mkdtempSync(join(tmpdir(), 'stormglass-identity-'));
afterAll(() => rmSync(folder, { recursive: true }));

function identityIn(source: string, finding: Partial<Finding>) {
  writeFileSync(join(folder, 'shop.js'), source);
  const run = { scenario: 'shop', seed: 1, servers: 1, file: null, repro: null, inForce: [], lastEvents: [] };
  const [sources, found] = [new SourceFiles([folder]), { ...lostEntry, ...finding }];
  return identityOf({ ...run, finding: { ...found, id: idOf('shop', found, sources) } }, sources);
}
const race = (read: number, write: number) => ({
  property: 'atomic-calls',
  subject: `shop.js:${read} shop.js:${write}`,
  place: `shop.js:${write}`,
});
const crash = (line: number) => ({ details: [`at pay (${folder}/shop.js:${line})`] });

test('a finding keeps its fingerprints when lines move, are indented, or get CRLF', () => {
  const moved = '// new\r\n  read( );\r\n\r\n  write();';
  expect(identityIn(moved, race(2, 4)).fingerprints).toEqual(
    identityIn('read();\nwrite();', race(1, 2)).fingerprints,
  );
  expect(identityIn(moved, crash(4)).fingerprints).toEqual(identityIn('write();', crash(1)).fingerprints);
});

test('two lines with the same text are two findings', () => {
  const [first, second] = [1, 2].map((line) => identityIn('write();\nwrite();', crash(line)));
  expect(first!.matches.filter((one) => second!.fingerprints.includes(one))).toEqual([]);
});

test('the same line in a new route above it does not take its fingerprints', () => {
  const route = (path: string) => `app.get('${path}', () => {\n  write();\n});\n`;
  const { fingerprints } = identityIn(route('/a'), crash(2));
  const both = route('/b') + route('/a');
  expect(identityIn(both, crash(5)).fingerprints).toEqual(fingerprints);
  expect(identityIn(both, crash(2)).matches.filter((one) => fingerprints.includes(one))).toEqual([]);
});

test('a lost update is the race at its line, but not a lost update of other data there', () => {
  const lost = (data: string) =>
    identityIn('read();\nwrite();', { property: 'lost-updates', place: 'shop.js:2', data, topic: data });
  const isSame = (other: { fingerprints: readonly string[] }) =>
    lost('stock').matches.some((one) => other.fingerprints.includes(one));
  expect([isSame(identityIn('read();\nwrite();', race(1, 2))), isSame(lost('cart'))]).toEqual([true, false]);
});
