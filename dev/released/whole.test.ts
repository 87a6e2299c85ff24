/** Each result and repro of each release opens, and its migration loses no value. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readRepro } from '../../reports/result/repro.ts';
import { readResult } from '../../reports/result/result.ts';

const stored = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.json'))
  .map((name) => ({ name, bytes: readFileSync(join(import.meta.dirname, name)) }))
  .map((file) => ({ ...file, data: JSON.parse(file.bytes.toString()) as Record<string, unknown> }));
const results = stored.filter(({ data }) => 'verdict' in data);
const repros = stored.filter(({ data }) => 'violation' in data);

/** How often each number, text or flag stands in a value. A migration may change the names of fields. */
function valuesIn(value: unknown, counts = new Map<unknown, number>()): Map<unknown, number> {
  if (typeof value !== 'object' || value === null) return counts.set(value, (counts.get(value) ?? 0) + 1);
  for (const part of Object.values(value)) valuesIn(part, counts);
  return counts;
}

function lostIn(opened: object, { schema: _, ...data }: Record<string, unknown>): unknown[] {
  const kept = valuesIn(opened);
  return [...valuesIn(data)].filter(([value, count]) => (kept.get(value) ?? 0) < count);
}

test('the files are found', () => {
  expect(results.length).toBeGreaterThan(10);
  expect(repros.length).toBeGreaterThan(50);
});

test.each(results)('the result $name', ({ bytes, data }) => {
  const reading = readResult(bytes);
  expect('document' in reading ? lostIn(reading.document, data) : reading).toEqual([]);
});

test.each(repros)('the repro $name', ({ bytes, data }) => {
  const reading = readRepro(bytes);
  expect('repro' in reading ? lostIn(reading.repro, data) : reading).toEqual([]);
});
