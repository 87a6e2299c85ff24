/**
 * Report pages for histories that failed in tests. `expectLinearizable` writes the data of a page to the same
 * folder as `expectHolds` (`vitest-hand-over.ts`), and the reporter makes the pages. Without a reporter
 * nothing is written.
 */
import { randomUUID } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Operation } from '../../properties/history/history.ts';
import type { CheckResult } from '../../properties/history/linearizability/check.ts';
import type { AnyModel } from '../../properties/history/linearizability/model.ts';
import type { HistoryPage } from '../../reports/page/history/history-page.ts';
import { commandOfTest } from '../../reports/words/commands.ts';
import { counted, exact } from '../../reports/words/figures.ts';
import { writeWhole } from '../engine/input/whole-file.ts';
import type { HandedHistory } from '../engine/page/history-pages.ts';
import { headingOf, historyViolation } from '../engine/page/history-violation.ts';
import { buildIdentity } from '../engine/project/build-identity.ts';
import { currentTest } from './current-test.ts';
import { handOverFolder } from './vitest-hand-over.ts';

const histories = 'histories';

export interface FailedHistory {
  readonly model: AnyModel;
  readonly operations: readonly Operation[];
  /** The operations that the model knows. */
  readonly checked: readonly Operation[];
  readonly result: CheckResult;
  readonly message: string;
}

/** Errors while writing are only reported: they must not hide the result of the test. */
export function handOverHistory(failed: FailedHistory): void {
  const folder = handOverFolder();
  const current = currentTest();
  if (folder === null || current === null) return;
  const { test, fullName } = current;
  try {
    const page = { ...pageOf(failed), name: test.name, command: commandOfTest(test) };
    const handed: HandedHistory = { file: test.file, name: fullName, page };
    writeWhole(join(folder, histories), `${randomUUID()}.json`, JSON.stringify(handed));
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    process.stderr.write(`stormglass: the page of a history was not made: ${JSON.stringify(reason)}\n`);
  }
}

/** Returns all histories, by file and test; only one for a test that failed several times. */
export function handedHistories(folder: string): readonly HandedHistory[] {
  const path = join(folder, histories);
  if (!existsSync(path)) return [];
  const found = new Map<string, HandedHistory>();
  for (const name of readdirSync(path)) {
    if (!name.endsWith('.json')) continue;
    const one = JSON.parse(readFileSync(join(path, name), 'utf8')) as HandedHistory;
    found.set(JSON.stringify([one.file, one.name]), one);
  }
  return [...found].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one);
}

function pageOf({
  model,
  operations,
  checked,
  result,
  message,
}: FailedHistory): Omit<HistoryPage, 'name' | 'command'> {
  const ended = (outcome: string): string => exact(checked.filter((o) => o.outcome === outcome).length);
  const processes = new Set(checked.map((o) => o.process)).size;
  const counts = `${ended('ok')} ok, ${ended('fail')} failed, ${ended('info')} with an unknown outcome, by ${counted(processes, 'process', 'processes')}`;
  const page = {
    model: model.name,
    build: buildIdentity(),
    facts: [
      ['operations', counts],
      ['cost', counted(result.states, 'state')],
    ] as const,
  };
  if (result.verdict !== 'violation') {
    const [sentence = '', ...rest] = message.split('\n');
    const state = result.verdict === 'ok' && result.isUntested === true ? 'untested' : 'undecided';
    return { ...page, state, sentence, message: rest.join(' ').trim(), violation: null };
  }
  const violation = historyViolation(model, operations, result);
  return { ...page, state: 'not-linearizable', ...headingOf(result), violation };
}
