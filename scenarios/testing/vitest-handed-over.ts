/** Reads the results of `expectHolds` for the reporter (written by vitest-hand-over.ts). */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fromRunDocument } from '../../reports/result/json.ts';
import { readResult } from '../../reports/result/result.ts';
import type { HandOver } from './vitest-hand-over.ts';

/**
 * Returns all results, by file and then in the order of the calls. If a test was retried, only the last
 * attempt counts.
 * @throws Error for files that `HandingOver` did not write
 */
export function readHandOvers(folder: string): readonly HandOver[] {
  const found = readdirSync(folder)
    .filter((name) => name.endsWith('.json'))
    .map((name) => readOne(folder, name))
    .sort((a, b) => compare(a.test.file, b.test.file) || a.order - b.order);
  const byTest = Map.groupBy(found, ({ attempt }) => attempt?.testId);
  return found.filter(
    ({ attempt }) =>
      attempt === undefined ||
      !byTest.get(attempt.testId)?.some((other) => (other.attempt?.retry ?? 0) > attempt.retry),
  );
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

function readOne(folder: string, name: string): HandOver {
  const { document, paged, ...kept } = JSON.parse(readFileSync(join(folder, name), 'utf8')) as Omit<
    HandOver,
    'campaign' | 'page'
  > & { readonly document: unknown; readonly paged: boolean };
  const reading = readResult(Buffer.from(JSON.stringify(document)));
  if (!('document' in reading)) throw new Error(`${name} ${reading.problem}`);
  const page = paged ? readFileSync(join(folder, name.replace(/json$/, 'html')), 'utf8') : null;
  return { ...kept, page, campaign: fromRunDocument(reading.document) };
}
