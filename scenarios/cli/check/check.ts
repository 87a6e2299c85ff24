/**
 * `stormglass check`: checks whether recorded histories are linearizable, in the formats of
 * `properties/history/formats`.
 */
import { createReadStream, read, ReadStream } from 'node:fs';
import type { Readable } from 'node:stream';
import type { BankRules } from '../../../properties/history/bank.ts';
import { historyFormats, type HistoryFormat } from '../../../properties/history/formats/history-event.ts';
import { levelAdvice, levelNamed, type Level } from '../../../properties/history/isolation/levels.ts';
import { watchLargeStates } from '../../../properties/history/linearizability/search/progress.ts';
import { formatBadInput } from '../../../reports/terminal/bad-input.ts';
import { InputError, inputError } from '../../engine/input/input-error.ts';
import { wholeNumber } from '../../engine/input/whole-number.ts';
import type { ArgumentsOf } from '../commands.ts';
import { firstValue } from './choose-model.ts';
import { documentOf } from './check-document.ts';
import type { WrittenReports } from './check-files.ts';
import { formatFacts, formatSummary, formatTable, formatVerdict, formatWritten } from './check-words.ts';
import { exitCodeOfFiles, isBadInput, type FileOutcome } from './history-verdict.ts';
import { historySources, type HistorySource } from './etcd/find-reports.ts';
import { isRereadable, namedFiles, standardInput } from './history-input.ts';
import { checkHistoryFile } from './check-file.ts';
import type { CheckedHistory, HistoryCheckOptions } from './check-operations.ts';
import { CheckProgress } from './check-progress.ts';
import { loadModel } from './load-model.ts';
import { stopIfHeapIsFull } from './memory-guard.ts';
import { withNilReadRemark } from './nil-reads.ts';
import { asWorkload } from './workloads/workload.ts';
import { Outlet } from '../../engine/output/outlet.ts';
import { stoppableBySignal } from '../../engine/input/stop-on-signal.ts';

/**
 * Checks the histories and prints the verdicts.
 * @returns 0 all linearizable, 1 some are not, 2 some could not be checked, 4 some are undecided or have
 *   tested nothing
 * @throws InputError for bad options. Also for bad content, if there is only one file and no `--json`
 */
export async function check(args: ArgumentsOf<'check'>): Promise<number> {
  const outlet = new Outlet(args.color, args.json);
  const started = performance.now();
  const options = await optionsOf(args);
  const outcomes: FileOutcome[] = [];
  const files = namedFiles(args.files);
  const sources = options.format === undefined ? historySources(files) : files.map((file) => ({ file }));
  const isOne = sources.length === 1;
  // The table of several histories has only their verdicts.
  const verdictOnly = sources.length > 1 && !args.json && args.out === undefined;
  // Pages take long to load, and most calls write none.
  const reports = args.out === undefined ? null : { folder: args.out, ...(await import('./check-files.ts')) };
  reports?.removeReports(
    reports.folder,
    sources.map(({ file }) => file),
  );
  for (const source of sources) {
    const { file } = source;
    const progress = new CheckProgress(file);
    watchLargeStates(stopIfHeapIsFull);
    try {
      const checked = await checker(source, { ...options, howFar: true, verdictOnly }, progress);
      outcomes.push(
        concluded(withNilReadRemark(checked), isOne, progress, isOne && !args.json ? outlet : null),
      );
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      outcomes.push({ file, problem: error.problem });
    } finally {
      watchLargeStates(null);
      progress.clear();
    }
  }
  const ms = performance.now() - started;
  const written = reports?.writeReports(reports.folder, outcomes, ms) ?? null;
  const [only] = outcomes;
  const problem = isOne && only !== undefined && 'problem' in only ? only.problem : null;
  if (problem !== null && isBadInput(problem) && !args.json) throw inputError(problem);
  if (args.json) outlet.document(documentOf(outcomes));
  // A document is for programs, so standard error also gets the problem as text.
  if (problem !== null) outlet.say(formatBadInput(problem, outlet.style));
  else if (!args.json) report(outcomes, written, ms, outlet);
  return exitCodeOfFiles(outcomes);
}

/**
 * Checks the weaker levels: for a single history, and for an undecided one, which they may still refute. A
 * verdict that they cannot change is printed before.
 */
function concluded(
  first: CheckedHistory,
  isOne: boolean,
  progress: CheckProgress,
  outlet: Outlet | null,
): CheckedHistory {
  // Without this function, the operations can be freed before the next history is read.
  const { withWeakerLevels, ...verdict } = first;
  const isUndecided = verdict.result.verdict === 'undecided';
  const checked = isUndecided ? (withWeakerLevels?.(verdict) ?? verdict) : verdict;
  progress.clear();
  outlet?.say(formatVerdict(checked, outlet.style));
  return isOne && !isUndecided ? (withWeakerLevels?.(checked) ?? checked) : checked;
}

/** Checks a report of etcd or a regular file as a whole, and a pipe while it arrives. */
async function checker(
  { file, etcdReport }: HistorySource,
  options: Omit<HistoryCheckOptions, 'onProgress'>,
  progress: CheckProgress,
): Promise<CheckedHistory> {
  const checking = { ...options, onProgress: (states = 0) => progress.searched(states) };
  if (etcdReport !== undefined) {
    const { checkEtcdReport } = await import('./etcd/check-report.ts');
    return checkEtcdReport(file, etcdReport, checking);
  }
  if (file !== standardInput && (await isRereadable(file))) return checkHistoryFile(file, checking);
  if (file === standardInput && process.stdin.isTTY) {
    process.stderr.write('  … reading a history from the terminal; Ctrl-D ends it\n');
  }
  const { readStream } = await import('./check-stream.ts');
  const source = file === standardInput ? inputStream() : createReadStream(file);
  const onMore = (operations: number): void => progress.read(operations);
  const history = await stoppableBySignal((stop) =>
    readStream(file, source as AsyncIterable<Uint8Array>, checking, onMore, stop),
  ).finally(() => source.destroy());
  return history.end();
}

/** Node closes a file on standard input with its stream, and aborts when the next file gets that number. */
function inputStream(): Readable {
  if (!(process.stdin instanceof ReadStream)) return process.stdin;
  return createReadStream('', { fd: 0, fs: { read, close: (_fd: number, done: () => void) => done() } });
}

async function optionsOf(
  args: ArgumentsOf<'check'>,
): Promise<Omit<HistoryCheckOptions, 'onProgress' | 'howFar'>> {
  const { format, 'max-states': maxStates, model, keyed, initial } = args;
  if (format !== undefined && !historyFormats.includes(format as HistoryFormat)) {
    throw new InputError('BAD_FORMAT', `--format takes ${historyFormats.join(', ')}; got "${format}".`, [
      'try: leave it out: the format is recognised',
    ]);
  }
  const largest = Number.MAX_SAFE_INTEGER;
  const example = 'npx stormglass check FILE --max-states 400000000';
  const workload = asWorkload(model);
  const named = model === undefined || workload !== undefined ? null : await loadModel(model);
  const mayBeFenced = named === null || named.model.name === 'fenced-mutex';
  return {
    named,
    workload,
    level: args.isolation === undefined ? undefined : levelOf(args.isolation),
    bank: bankRulesOf(args),
    hasToken: (f) => named?.file != null || (mayBeFenced && f === 'acquire'),
    maxStates:
      maxStates === undefined
        ? undefined
        : wholeNumber(maxStates, '--max-states', 'BAD_MAX_STATES', largest, example),
    initial: initial === undefined ? null : firstValue(initial),
    strictCas: args['strict-cas'] ?? 'by-format',
    showsOrder: args.out !== undefined,
    ...(format !== undefined && { format: format as HistoryFormat }),
    ...(keyed !== undefined && { keyed }),
  };
}

function levelOf(name: string): Level {
  const level = levelNamed(name);
  if (level !== undefined) return level;
  throw new InputError('BAD_OPTION', `--isolation has no level "${name}". ${levelAdvice(name)}.`, [
    'try: npx stormglass check FILE --isolation snapshot-isolation',
  ]);
}

function bankRulesOf({
  total,
  'negative-balances': allowsNegative,
}: ArgumentsOf<'check'>): BankRules | undefined {
  if (total === undefined) return allowsNegative === true ? { allowsNegative } : undefined;
  if (/^-?\d{1,15}(\.\d{1,6})?$/.test(total)) return { total: Number(total), allowsNegative };
  throw new InputError('BAD_OPTION', `--total takes the sum of all balances; got "${total}".`, [
    'try: npx stormglass check FILE --total 100',
  ]);
}

function report(
  outcomes: readonly FileOutcome[],
  written: WrittenReports | null,
  ms: number,
  outlet: Outlet,
): void {
  const [only] = outcomes;
  if (outcomes.length === 1 && only !== undefined && !('problem' in only)) {
    outlet.say(formatFacts(only, written?.each[0] ?? null));
    return;
  }
  const problems = outcomes.flatMap((one) =>
    'problem' in one ? ['', ...formatBadInput(one.problem, outlet.style)] : [],
  );
  outlet.say([
    ...[...formatTable(outcomes, outlet.style), ...problems, '', ...formatSummary(outcomes, ms)],
    ...(written === null ? [] : ['', ...formatWritten(written.all)]),
  ]);
}
