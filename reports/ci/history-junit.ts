/**
 * Recorded histories as JUnit XML: a case a history. What is not linearizable fails; what has neither failed
 * nor passed is an error.
 */
import type { HistoryVerdict } from '../result/history-verdict.ts';
import { countsOf, junitFile, lines, seconds, testCase, type Case, type Outcome } from './junit-cases.ts';
import { element } from './xml.ts';

export interface ReportedHistory {
  /** The file that it was read from. */
  readonly name: string;
  readonly verdict: HistoryVerdict;
  /** The result in a sentence or two; '' if there is nothing to say. */
  readonly message: string;
  /** The text of the terminal. */
  readonly body: readonly string[];
}

const suiteName = 'linearizability';

/** The file `junit.xml`. @param wallMs what reading and checking all of them took */
export function formatHistoriesJunit(histories: readonly ReportedHistory[], wallMs: number): string {
  const cases = histories.map(({ name, ...rest }): Case => ({ name, outcome: outcomeOf(rest) }));
  const suite = element(
    'testsuite',
    { name: suiteName, ...countsOf(cases), time: seconds(wallMs) },
    cases.map((one) => testCase(suiteName, one)),
  );
  return junitFile(cases, wallMs, [suite]);
}

function outcomeOf({ verdict, message, body }: Omit<ReportedHistory, 'name'>): Outcome {
  if (verdict === 'linearizable' || verdict === 'valid') return { as: 'passed', note: message };
  const as = verdict === 'not-linearizable' || verdict === 'invalid' ? 'failure' : 'error';
  return { as, type: verdict, message, body: lines(body) };
}
