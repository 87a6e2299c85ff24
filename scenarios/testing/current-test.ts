/**
 * Finds the calling test from the state of Vitest or Jest; null under another runner. They are not imported,
 * because the package must work without them.
 *
 * For concurrent tests (`test.concurrent`) the state names only the one that started last. Then the line of
 * the call and the names in the file decide.
 */
import { readFileSync } from 'node:fs';
import type { ScenarioTest } from '../../reports/words/commands.ts';
import { slashed } from '../../sim/platform/real-paths.ts';
import { shownPath } from '../engine/input/shown-path.ts';
import { testLine } from '../engine/project/definition-line.ts';

/** A test, and its full name including its suites. */
export interface CurrentTest {
  /** The test's own name; empty if it is not clear which of several tests it is. */
  readonly test: ScenarioTest;
  readonly fullName: string;
  /** Absent under Jest, and if it is not clear which of several tests it is. */
  readonly attempt?: Attempt;
}

/** One try of a test that Vitest may retry. */
export interface Attempt {
  /** The same for all tries of one test, and for no other test, whatever its name. */
  readonly testId: string;
  /** A later try has a greater number. */
  readonly retry: number;
}

interface Task {
  readonly id?: string;
  readonly type?: string;
  readonly name?: string;
  readonly suite?: Task;
  readonly file?: Task;
  readonly tasks?: readonly Task[];
  readonly timeout?: number;
  readonly result?: {
    readonly state?: string;
    readonly startTime?: number;
    readonly retryCount?: number;
    readonly repeatCount?: number;
  };
}

interface JestState {
  readonly testTimeout?: number;
  readonly currentlyRunningTest?: { readonly startedAt?: number | null; readonly timeout?: number } | null;
}

let unreported = 0;

/** `expect` of a runner, which knows the test. */
interface Expect {
  getState?(): { readonly testPath?: string; readonly currentTestName?: string };
}

/** Returns the calling test. Call it before the first `await`. */
export function currentTest(): CurrentTest | null {
  const global = globalThis as unknown as { readonly [key: symbol]: unknown };
  const vitest = global[Symbol.for('expect-global')] as Expect | undefined;
  const { testPath, currentTestName } = (vitest ?? globalOfJest().expect)?.getState?.() ?? {};
  if (testPath === undefined || currentTestName === undefined) return null;
  const file = shownPath(testPath);
  if (vitest === undefined) {
    return { test: { file, name: currentTestName, runner: 'jest' }, fullName: currentTestName };
  }
  const running = runningTests();
  if (running.length === 0) {
    const name = currentTestName.split(' > ').at(-1) ?? '';
    return { test: { file, name }, fullName: currentTestName };
  }
  const name = running.length === 1 ? running[0]?.name : nameAtCall(testPath, running);
  const [task, ...others] = running.filter((one) => one.name === name);
  const test = { file, name: name ?? '' };
  if (task !== undefined && others.length === 0)
    return { test, fullName: namesOf(task).join(' > '), attempt: attemptOf(task) };
  // Tests with the same name, or an unknown one, get a number, so that no result replaces another.
  unreported += 1;
  return { test, fullName: `${name ?? file} #${unreported}` };
}

function nameAtCall(testPath: string, running: readonly Task[]): string | null {
  const line = callingLine(slashed(testPath), slashed(new Error('where').stack ?? ''));
  const names = new Set(running.map(({ name = '' }) => name));
  return line === null ? null : testAt(testPath, line, [...names]);
}

function attemptOf({ id, result }: Task): Attempt {
  return { testId: `${id} ${result?.repeatCount ?? 0}`, retry: result?.retryCount ?? 0 };
}

/**
 * Each test file of Jest has a global object of its own. The CommonJS entries of this package tell which one
 * is in use (`build.mjs`).
 */
function globalOfJest(): { readonly expect?: Expect; readonly [key: symbol]: unknown } {
  const global = globalThis as unknown as { readonly [key: symbol]: object | undefined };
  return (global[Symbol.for('stormglass.global')] ?? global) as ReturnType<typeof globalOfJest>;
}

/**
 * When the first of the running tests exceeds its timeout, on the clock of `performance.now()`. Null if the
 * runner does not tell, or the tests have no timeout.
 */
export function testDeadline(): number | null {
  const ofVitest = runningTests().map(({ result, timeout }) => [result?.startTime, timeout]);
  const jest = globalOfJest();
  const key = Object.getOwnPropertySymbols(jest).find((one) => String(one) === 'Symbol(JEST_STATE_SYMBOL)');
  const { currentlyRunningTest: test, testTimeout } = (key === undefined ? {} : jest[key]) as JestState;
  const ends = [...ofVitest, [test?.startedAt, test?.timeout ?? testTimeout]].flatMap(([start, timeout]) =>
    start == null || timeout == null || timeout <= 0 ? [] : [start + timeout],
  );
  // Tests often replace `Date`.
  const end = Math.min(...ends) - performance.timeOrigin;
  return Number.isFinite(end) ? end : null;
}

function runningTests(): readonly Task[] {
  const { __vitest_worker__: worker } = globalThis as { __vitest_worker__?: { readonly current?: Task } };
  return runningIn(worker?.current?.file);
}

function runningIn(task: Task | undefined): readonly Task[] {
  if (task === undefined) return [];
  if (task.type === 'test') return task.result?.state === 'run' ? [task] : [];
  return (task.tasks ?? []).flatMap(runningIn);
}

/** Names from the outermost suite to the test itself. */
function namesOf({ name = '', suite }: Task): readonly string[] {
  return [...(suite === undefined ? [] : namesOf(suite)), name];
}

/**
 * The line of the test file from which the call came; the outermost one if there are helpers in the same
 * file.
 */
export function callingLine(file: string, stack: string): number | null {
  // Without its module runner, Vitest imports the file with a query.
  const place = new RegExp(`${RegExp.escape(file)}(?:\\?[^\\s:]*)?:(\\d+)`, 'g');
  const line = [...stack.matchAll(place)].at(-1)?.[1];
  return line === undefined ? null : Number(line);
}

/**
 * The last test that starts at or before a line; null if a test with a computed name, as with `test.each`,
 * starts between them.
 */
function testAt(file: string, line: number, names: readonly string[]): string | null {
  const before = names
    .map((name) => ({ name, at: testLine({ file, name }) ?? Infinity }))
    .filter(({ at }) => at <= line)
    .sort((a, b) => b.at - a.at);
  const [last] = before;
  if (last === undefined) return null;
  const between = readFileSync(file, 'utf8').split('\n').slice(last.at, line);
  return between.some((one) => /^\s*(?:test|it)\b/.test(one)) ? null : last.name;
}
