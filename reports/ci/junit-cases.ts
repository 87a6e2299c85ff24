/**
 * Cases of a JUnit report, whatever they tell of: what each came to, and how that is written so that every
 * reader takes it.
 */
import { cut } from '../words/visible-text.ts';
import { withoutMiddle } from './bounded-violation.ts';
import { element } from './xml.ts';

/** Characters of a message, and of what stands below it: readers keep all of a file in memory. */
export const maxMessage = 1_000;
const maxBody = 20_000;

export type Outcome =
  | { readonly as: 'passed'; readonly note: string }
  | {
      readonly as: 'failure' | 'error';
      readonly type: string;
      readonly message: string;
      readonly body: string;
    }
  | { readonly as: 'skipped'; readonly why: string };

export interface Case {
  readonly name: string;
  readonly outcome: Outcome;
}

export function countsOf(cases: readonly Case[]): {
  readonly tests: number;
  readonly failures: number;
  readonly errors: number;
  readonly skipped: number;
} {
  const count = (as: Outcome['as']): number => cases.filter(({ outcome }) => outcome.as === as).length;
  return {
    tests: cases.length,
    failures: count('failure'),
    errors: count('error'),
    skipped: count('skipped'),
  };
}

/** A time, as Jenkins' schema takes it: digits, a point, digits. */
export function seconds(ms: number): string {
  return (ms / 1000).toFixed(3);
}

/** The reason is in the text, because the older of Jenkins' schemas allows no attribute on `skipped`. */
export function testCase(suiteName: string, { name, outcome }: Case): string {
  const inside = (): string[] => {
    switch (outcome.as) {
      case 'passed':
        return outcome.note === '' ? [] : [element('system-out', {}, outcome.note)];
      case 'skipped':
        return [element('skipped', {}, outcome.why)];
      case 'failure':
      case 'error':
        return [
          element(
            outcome.as,
            { type: cut(outcome.type, maxMessage), message: cut(outcome.message, maxMessage) },
            cut(outcome.body, maxBody),
          ),
        ];
    }
  };
  return element('testcase', { name: cut(name, maxMessage), classname: suiteName }, inside());
}

/** The text below a message. */
export const lines = (all: readonly string[]): string =>
  `\n${withoutMiddle(
    all.map((line) => cut(line, maxMessage)),
    maxBody - 1,
  ).join('\n')}\n`;

/** The whole file. @param cases of all suites */
export function junitFile(cases: readonly Case[], wallMs: number, suites: readonly string[]): string {
  const { skipped: _, ...totals } = countsOf(cases);
  const root = element('testsuites', { name: 'stormglass', ...totals, time: seconds(wallMs) }, suites);
  return `<?xml version="1.0" encoding="UTF-8"?>\n${root}\n`;
}
