/**
 * A Vitest reporter. It writes the reports of `stormglass run --reporter …` for the `expectHolds` calls of a
 * test run, and pages for histories that failed `expectLinearizable`.
 *
 * ```ts
 * export default defineConfig({ test: { reporters: ['default', 'stormglass/vitest-reporter'] } });
 * ```
 *
 * Vitest is not imported: https://vitest.dev/api/advanced/reporters lists the methods that it calls.
 *
 * @module stormglass/vitest-reporter
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { counted, exact } from '../../reports/words/figures.ts';
import type { CampaignTally } from '../../reports/result/tally.ts';
import { shownPath } from '../engine/input/shown-path.ts';
import { Outlet, sayProblem, standardOut } from '../engine/output/outlet.ts';
import { report, type Reporter } from '../engine/output/reporters.ts';
import { InputError } from '../engine/input/input-error.ts';
import { writeHistoryPages, type HandedHistory } from '../engine/page/history-pages.ts';
import { masked } from '../engine/secrets/mask.ts';
import { campaignOfTests, pagesOfTests, type FailedTest } from './vitest-campaign.ts';
import { handOverVariable, type HandOver } from './vitest-hand-over.ts';
import { readHandOvers } from './vitest-handed-over.ts';
import { handedHistories } from './vitest-histories.ts';
import { replayedPages } from './vitest-replayed.ts';
import { checkWritable, writeWhole } from '../engine/input/whole-file.ts';
import { markFinished, markUnfinished } from '../engine/output/unfinished.ts';
import { loadReports } from '../layer.ts';
import '../layers.ts';

/** Most failures printed in full; the others are only counted. */
const failuresMax = 20;
/** Exit code if all tests passed but a report could not be written. */
const notWritten = 2;

/** Options: the second part of `['stormglass/vitest-reporter', { … }]`. */
export interface VitestReporterOptions {
  /** Folder for the files, relative to the root of Vitest's configuration; default `stormglass-out`. */
  readonly out?: string;
  /**
   * Formats to write besides `result.json`; default `junit`, `markdown`, `html`, and in GitHub Actions
   * `github`.
   */
  readonly write?: readonly ('junit' | 'markdown' | 'html' | 'github')[];
  /**
   * Show on pages what happens without each fault: some hundred extra runs for each of the first three
   * failing tests; default true.
   */
  readonly whatIf?: boolean;
  /** Print failures; default: only if no other reporter does. */
  readonly failures?: boolean;
}

/** The part of Vitest's API that is used. */
export interface VitestAtWork {
  readonly config: { readonly root: string };
  readonly reporters?: readonly unknown[];
}

/** The part of a test file's result that is used. */
export interface VitestModule {
  readonly moduleId: string;
  readonly children: { allTests(state: 'failed'): Iterable<{ readonly name: string }> };
  state(): string;
}

/** Vitest creates the reporter from the default export. */
export default class StormglassReporter {
  readonly #options: VitestReporterOptions;
  #vitest: VitestAtWork | null = null;
  #folder = '';
  #began = 0;

  constructor(options: VitestReporterOptions = {}) {
    this.#options = options;
  }

  onInit(vitest: VitestAtWork): void {
    this.#vitest = vitest;
    // On a signal Vitest exits without calling its reporters. Only after Ctrl-C in a terminal does it report
    // an interrupted run.
    process.once('exit', () => this.#stopped());
  }

  /**
   * Called at the start of a run, also after a file changed in watch mode. No worker exists yet, so all
   * inherit the environment.
   */
  async onTestRunStart(): Promise<void> {
    this.#leave();
    this.#folder = mkdtempSync(join(tmpdir(), 'stormglass-tests-'));
    process.env[handOverVariable] = this.#folder;
    this.#began = performance.now();
    markUnfinished(this.#marked);
    // Now, because the report after a signal cannot wait for anything.
    await loadReports();
  }

  /** Called when all tests are done or stopped. */
  async onTestRunEnd(
    modules: readonly VitestModule[],
    _errors: readonly unknown[],
    reason: 'passed' | 'interrupted' | 'failed',
  ): Promise<void> {
    const { handOvers, histories } = this.#taken();
    this.#writeHistories(histories);
    if (handOvers.length === 0) return markFinished(this.#marked);
    const tally = this.#tallyOf(handOvers, reason === 'interrupted', modules.flatMap(failuresIn));
    const outlet = new Outlet(undefined, false);
    const alone = (this.#vitest?.reporters?.length ?? 0) <= 1;
    if (this.#options.failures ?? alone) outlet.say(formatFailures(handOvers));
    outlet.say(['', ` Stormglass  ${summaryOf(tally, handOvers)}`]);
    const asked = this.#options.write ?? defaults();
    // After an interruption nobody wants to wait for a hundred more runs.
    const waits = reason !== 'interrupted' && asked.includes('html');
    const failed = handOvers.filter(({ page }) => page !== null).length;
    if (waits && failed > 0)
      outlet.say([
        `             making ${counted(failed, 'page')} for failing seeds, the first ones with a what-if`,
      ]);
    const paged = waits ? await replayedPages(handOvers, this.#options.whatIf ?? true) : handOvers;
    await this.#write(tally, paged, asked);
  }

  /** Called when the process exits before the run ends: reports the results so far as interrupted. */
  #stopped(): void {
    const { handOvers, histories } = this.#taken();
    this.#writeHistories(histories);
    if (handOvers.length === 0) return;
    // All of it is synchronous, so it is done when the call returns.
    void this.#write(this.#tallyOf(handOvers, true), handOvers, this.#options.write ?? defaults());
  }

  #tallyOf(
    handOvers: readonly HandOver[],
    interrupted: boolean,
    failed: readonly FailedTest[] = [],
  ): CampaignTally {
    return campaignOfTests(handOvers, { interrupted, failed, wallMs: performance.now() - this.#began });
  }

  /** Reads the results of this run and removes the folder. */
  #taken(): { readonly handOvers: readonly HandOver[]; readonly histories: readonly HandedHistory[] } {
    const isNone = this.#folder === '';
    const handOvers = isNone ? [] : readHandOvers(this.#folder);
    const histories = isNone ? [] : handedHistories(this.#folder);
    this.#leave();
    return { handOvers, histories };
  }

  #writeHistories(histories: readonly HandedHistory[]): void {
    if (histories.length === 0 || !(this.#options.write ?? defaults()).includes('html')) return;
    try {
      const written = writeHistoryPages(this.#out(), histories);
      const failed = counted(histories.length, 'recorded history', 'recorded histories');
      new Outlet(undefined, false).say(['', ` Stormglass  ${failed} did not pass`, `Written: ${written}`]);
    } catch (error) {
      reportNotWritten(error);
    }
  }

  /** Until the tests have run, it is not known whether any of them will leave a report. */
  get #marked(): Parameters<typeof markUnfinished>[0] {
    return { out: this.#out(), files: false, resultName: 'result.json' };
  }

  /** The output folder, relative to the current folder if it is below it. */
  #out(): string {
    return shownPath(resolve(this.#vitest?.config.root ?? '.', this.#options.out ?? standardOut));
  }

  async #write(
    tally: CampaignTally,
    handOvers: readonly HandOver[],
    asked: readonly Reporter[],
  ): Promise<void> {
    const out = this.#out();
    const reporters = new Set<Reporter>(['terminal', ...asked]);
    const plan = {
      reporters,
      out,
      files: true,
      resultName: 'result.json',
      json: false,
      color: undefined,
    };
    try {
      checkWritable(out);
      const pages = (): ReturnType<typeof pagesOfTests> =>
        pagesOfTests(handOvers, (folder, name, text) => writeWhole(join(out, folder), name, text));
      const code = await report(tally, plan, pages);
      if (code === notWritten) failWith(notWritten);
    } catch (error) {
      reportNotWritten(error);
    }
  }

  #leave(): void {
    if (this.#folder !== '') rmSync(this.#folder, { recursive: true, force: true });
    this.#folder = '';
    delete process.env[handOverVariable];
  }
}

function failuresIn(module: VitestModule): readonly FailedTest[] {
  if (module.state() !== 'failed') return [];
  const file = shownPath(module.moduleId);
  const tests = [...module.children.allTests('failed')].map(
    ({ name }) => `The test "${masked(name)}" has failed.`,
  );
  return (tests.length > 0 ? tests : ['This file has failed outside of its tests.']).map((what) => ({
    file,
    what,
  }));
}

function defaults(): readonly Reporter[] {
  const always = ['junit', 'markdown', 'html'] as const;
  return process.env['GITHUB_ACTIONS'] === 'true' ? [...always, 'github'] : always;
}

/** Reports why files could not be written. @throws any other error */
function reportNotWritten(error: unknown): void {
  if (!(error instanceof InputError)) throw error;
  const { code, message } = error.problem;
  const next = ["try: reporters: [['stormglass/vitest-reporter', { out: 'a folder of your own' }]]"];
  // On standard error, because other reporters may use standard output.
  sayProblem({ code, message, next });
  failWith(notWritten);
}

/** Sets the exit code, unless Vitest already set one for failing tests. */
function failWith(code: number): void {
  process.exitCode ??= code;
}

function formatFailures(handOvers: readonly HandOver[]): string[] {
  const failures = handOvers.flatMap(({ test, failure }) => (failure === null ? [] : [{ test, failure }]));
  const shown = failures
    .slice(0, failuresMax)
    .flatMap(({ test, failure }) => [
      '',
      ` ✗ ${test.file} > ${test.name}`,
      ...failure.split('\n').map((line) => `   ${line}`),
    ]);
  const rest = failures.length - failuresMax;
  return rest > 0 ? [...shown, '', ` … and ${exact(rest)} more`] : shown;
}

/** `3 expectHolds tests: 1 violated, 2 held; 62 seeds` */
function summaryOf(tally: CampaignTally, handOvers: readonly HandOver[]): string {
  const scenarios = tally.scenarios.slice(0, handOvers.length);
  const others = tally.scenarios.length > scenarios.length ? '; no verdict, because tests have failed' : '';
  const violated = scenarios.filter(({ kinds }) => kinds.length > 0).length;
  const failed = handOvers.filter(({ failure }) => failure !== null).length - violated;
  const held = handOvers.filter(({ failure, campaign }) => failure === null && campaign.complete).length;
  const cut = scenarios.length - violated - failed - held;
  const parts = [
    [violated, 'violated'],
    [failed, 'undecided, or with coverage not met'],
    [cut, 'not done'],
    [held, 'passed'],
  ] as const;
  const lines = parts.filter(([count]) => count > 0).map(([count, word]) => `${exact(count)} ${word}`);
  const seeds = scenarios.reduce((sum, one) => sum + one.seeds, 0);
  return `${counted(scenarios.length, 'expectHolds call')}: ${lines.join(', ')}; ${counted(seeds, 'seed')}${others}`;
}
