/** The texts that `stormglass check` prints: the verdict, the evidence, and what to do next. */
import { basename, dirname } from 'node:path';
import { formatTitles } from '../../../properties/history/formats/history-event.ts';
import type { LinearizablePrefix } from '../../../properties/history/linearizability/explain/explain.ts';
import { forPeople } from '../../../properties/history/linearizability/explain/for-people.ts';
import type { HistoryVerdict } from '../../../reports/result/history-verdict.ts';
import { columns, counted, exact, hanging } from '../../../reports/words/figures.ts';
import type { Style } from '../../../reports/words/style.ts';
import { shownName, standardInput } from './history-input.ts';
import type { CheckedHistory } from './check-operations.ts';
import { typedValue } from './choose-model.ts';
import { isBadInput, isUntested, verdictOfFiles, type FileOutcome } from './history-verdict.ts';

const verdicts = {
  ok: { mood: 'good', sign: '✓', name: 'linearizable' },
  undecided: { mood: 'warn', sign: '?', name: 'undecided' },
  violation: { mood: 'bad', sign: '✗', name: 'not linearizable' },
  untested: { mood: 'warn', sign: '?', name: 'nothing tested' },
} as const;

function verdictWordsOf(
  checked: CheckedHistory,
): Omit<(typeof verdicts)[keyof typeof verdicts], 'name'> & { readonly name: string } {
  const verdict = isUntested(checked) ? 'untested' : checked.result.verdict;
  const { promise } = checked.workload ?? {};
  if (promise === undefined || (verdict !== 'ok' && verdict !== 'violation')) return verdicts[verdict];
  return { ...verdicts[verdict], name: `${promise} ${verdict === 'ok' ? 'holds' : 'is violated'}` };
}

/** `Not linearizable`, `Snapshot isolation holds` */
export function verdictLabel(checked: CheckedHistory): string {
  const { name } = verdictWordsOf(checked);
  return `${name[0]!.toUpperCase()}${name.slice(1)}`;
}

/** One history in full. @param written files that `--out` wrote */
export function formatHistory(checked: CheckedHistory, written: WrittenFiles | null, style: Style): string[] {
  return [...formatVerdict(checked, style), ...formatFacts(checked, written)];
}

/** The first part of a history's text: the verdict and its explanation. */
export function formatVerdict(checked: CheckedHistory, style: Style): string[] {
  const { file, result, model, counts, cut } = checked;
  const upTo = cut === null ? '' : ' so far';
  const size = `${counted(counts.total, 'operation')}${upTo} (${model})`;
  const name = shownName(file);
  const label = verdictLabel(checked);
  const isLong = `✗ ${label.padEnd(16)} — , `.length + name.length + size.length > columns;
  const what = isLong ? `${name},\n  ${size}` : `${name}, ${size}`;
  const { mood, sign } = verdictWordsOf(checked);
  const lines = [`${style[mood](`${sign} ${label}`)} — ${what}`];
  if (result.verdict !== 'ok') lines.push('', ...hanging('  ', result.message));
  if (result.verdict === 'violation' && result.details.length > 0)
    lines.push('', ...result.details.map((line) => (line === '' ? '' : `    ${line}`)));
  if (checked.warning !== null) lines.push('', ...hanging('  warning      ', checked.warning));
  return lines;
}

/** The rest of it. */
export function formatFacts(checked: CheckedHistory, written: WrittenFiles | null): string[] {
  const next = whatNext(checked, written);
  const facts = factsOf(checked).flatMap(([heading, text]) => hanging(`  ${heading.padEnd(13)}`, text));
  return ['', ...facts, ...(next.length === 0 ? [] : ['', ...next])];
}

export interface WrittenFiles {
  readonly page: string;
  /** The operations that matter, as a separate history. */
  readonly history: string | null;
  /** All files, including the two above. */
  readonly files: readonly string[];
}

/** The facts about a history, as pairs of heading and text. The terminal and the page show the same. */
export function factsOf(checked: CheckedHistory): readonly (readonly [heading: string, text: string])[] {
  const { counts, model, modelFrom, modelFile, result, howFar, readMs, checkMs, streamed, cut } = checked;
  const { ok, failed, unknown, processes, notChecked, names } = counts;
  const ended = `${exact(ok)} ok, ${exact(failed)} failed, ${exact(unknown)} with an unknown outcome, by ${counted(processes, 'process', 'processes')}`;
  const others = notChecked === 0 ? '' : `; ${exact(notChecked)} of other kinds, not checked`;
  const from =
    modelFrom === 'guess'
      ? `guessed from ${names.join(', ')}`
      : modelFrom === 'file'
        ? 'named by the file'
        : modelFile === null
          ? 'as asked for'
          : `from ${modelFile}`;
  const begun = checked.initial === null ? '' : `; initial value ${JSON.stringify(checked.initial.value)}`;
  const searched = `searched ${counted(result.states, 'state')}`;
  const times =
    readMs === 0
      ? `read and checked in ${wall(checkMs)}`
      : `read in ${wall(readMs)}, checked in ${wall(checkMs)}`;
  const facts: (readonly [string, string | null])[] = [
    checked.workload?.fact ?? ['', null],
    [
      'valid prefix',
      result.verdict === 'violation' && result.prefix !== null ? beforeIt(result.prefix) : null,
    ],
    ['consistency', howFar?.summary ?? checked.whyNoWeakerLevels ?? null],
    ['operations', ended + others],
    ['faults', faultWords(checked)],
    [
      'decided',
      streamed === null || result.verdict === 'violation'
        ? null
        : `${exact(streamed.decided)} of those with a response were checked as they arrived`,
    ],
    ['not read', cut === null ? null : whyCut[cut]],
    ['read as', `${formatWords(checked)}; model ${model}, ${from}${begun}`],
    ['cost', checked.workload !== undefined && result.states === 0 ? times : `${searched}; ${times}`],
  ];
  return facts.flatMap(([heading, text]) => (text === null ? [] : [[heading, text]]));
}

/** The greatest number of kinds of faults that are named. */
const faultKindsMax = 6;

/** `2 × start-partition, 2 × stop-partition`; `null` if the history mentions none. */
function faultWords({ faults }: CheckedHistory): string | null {
  const kinds = [...Map.groupBy(faults, ({ name }) => name)].map(
    ([name, all]) => `${exact(all.length)} × ${forPeople(name)}`,
  );
  const more =
    kinds.length > faultKindsMax ? [`and ${counted(kinds.length - faultKindsMax, 'other kind')}`] : [];
  return [...kinds.slice(0, faultKindsMax), ...more].join(', ') || null;
}

function formatWords({ format, layout }: CheckedHistory): string {
  const json =
    layout?.isJepsens === true ? "Jepsen's JSON" : layout?.isArray === true ? 'a JSON array' : null;
  const title = (format === 'json-lines' ? json : null) ?? formatTitles[format];
  const inner = layout?.versioned === true ? '[version value]' : 'value';
  const value = layout?.keyed === true ? `[key ${inner}]` : inner;
  return value === 'value' ? title : `${title}, with values read as ${value}`;
}

const whyCut = {
  violation: 'the rest of the input, because it cannot change the verdict',
  interrupted: 'the input after the interruption',
} as const;

/** Describes the longest prefix that is linearizable. */
function beforeIt({ operations, state }: LinearizablePrefix): string {
  return `${counted(operations.length, 'operation')} before the failure can be linearized. The state after that: ${state}`;
}

/** The command that checks a history again; for an undecided one, with a larger budget. */
export function checkAgain(checked: CheckedHistory): string {
  const { file, result } = checked;
  const fed = file === standardInput ? ' < HISTORY' : '';
  const again = `npx stormglass check ${file}${askedWith(checked)}`;
  if (result.verdict !== 'undecided') return again + fed;
  const more = Math.min(Number.MAX_SAFE_INTEGER, Math.max(result.states, 1_000_000) * 10);
  return `${again} --max-states ${more}${fed}`;
}

/** Repeats the options that were given for the history. */
function askedWith({ modelFrom, model, modelFile, initial, strictCas, workload }: CheckedHistory): string {
  const named = modelFrom === 'option' ? ` --model ${modelFile ?? model}` : '';
  const begun = initial === null ? '' : ` --initial ${typedValue(initial.value)}`;
  const reading = typeof strictCas === 'boolean' ? ` --${strictCas ? '' : 'no-'}strict-cas` : '';
  return named + begun + reading + (workload?.flags ?? '');
}

function whatNext(checked: CheckedHistory, written: WrittenFiles | null): string[] {
  const { file, result, streamed } = checked;
  const lines = written === null ? [] : formatWritten(written.files);
  if (result.verdict === 'undecided' && result.isOutOfMemory !== true)
    return [...lines, ...labelled('  Search longer: ', checkAgain(checked))];
  if (result.verdict !== 'violation') return lines;
  // Standard input was not kept, so the user has to save it to learn more.
  if (streamed !== null && file === standardInput) {
    return [
      ...lines,
      ...labelled('  Why:          ', `save it, then npx stormglass check FILE${askedWith(checked)}`),
    ];
  }
  if (written?.history != null) {
    const alone = `npx stormglass check ${written.history}${askedWith(checked)}`;
    return [...lines, ...labelled('  Check only the operations that prove it: ', alone)];
  }
  const fed = file === standardInput ? ' < HISTORY' : '';
  const again = `npx stormglass check ${file}${askedWith(checked)} --out DIR${fed}`;
  return [...lines, ...labelled('  Write a report, and the operations that prove it: ', again)];
}

export function formatWritten(files: readonly string[]): string[] {
  return [`  Written:      ${files.join(', ')}`];
}

/** Puts a command on one line so that it can be copied; on its own line if it is long. */
function labelled(label: string, command: string): string[] {
  return label.length + command.length <= columns ? [label + command] : [label.trimEnd(), `    ${command}`];
}

/** Several histories, one line each. */
export function formatTable(outcomes: readonly FileOutcome[], style: Style): string[] {
  // If all files are in one folder, the folder is printed once.
  const folders = new Set(outcomes.map(({ file }) => dirname(file)));
  const [folder = '.'] = folders;
  const isShared = folders.size === 1 && folder !== '.' && outcomes.length > 1;
  const nameOf = (file: string): string => (isShared ? basename(file) : shownName(file));
  const width = Math.max(...outcomes.map(({ file }) => nameOf(file).length));
  const verdictWidth = Math.max(
    16,
    ...outcomes.map((one) => ('problem' in one ? 0 : verdictLabel(one).length)),
  );
  const rows = outcomes.map((outcome) => {
    const name = nameOf(outcome.file).padEnd(width);
    if ('problem' in outcome) {
      const { problem } = outcome;
      return `  ${isBadInput(problem) ? style.bad('!') : style.warn('?')} ${name}  ${problem.code}`;
    }
    const { counts, model, checkMs } = outcome;
    const size = `${exact(counts.total).padStart(9)} ops  ${model}`;
    const { mood, sign, name: verdict } = verdictWordsOf(outcome);
    return `  ${style[mood](sign)} ${name}  ${verdict.padEnd(verdictWidth)}  ${size}, ${wall(checkMs)}`;
  });
  const warned = outcomes.flatMap((one) => ('problem' in one || one.warning === null ? [] : [one]));
  const warnings = [...Map.groupBy(warned, (one) => one.warning)].flatMap(([warning, histories]) => [
    '',
    ...hanging('  warning  ', `${histories.map(({ file }) => nameOf(file)).join(', ')}: ${warning}`),
  ]);
  return [...(isShared ? [`in ${folder}`, ''] : []), ...rows, ...warnings];
}

/** Totals over several histories, and the command that explains the first violation. */
export function formatSummary(outcomes: readonly FileOutcome[], ms: number): string[] {
  const of = (verdict: HistoryVerdict): number =>
    outcomes.filter((one) => verdictOfFiles([one]) === verdict).length;
  const hasWorkloads = outcomes.some((one) => 'result' in one && one.workload !== undefined);
  const [passed, failed] = hasWorkloads ? ['passed', 'failed'] : ['linearizable', 'not linearizable'];
  const parts = [
    `${exact(of('linearizable') + of('valid'))} ${passed}`,
    `${exact(of('not-linearizable') + of('invalid'))} ${failed}`,
    ...(of('untested') > 0 ? [`${exact(of('untested'))} in which nothing was tested`] : []),
    ...(of('interrupted') > 0 ? [`${exact(of('interrupted'))} interrupted`] : []),
    ...(of('undecided') > 0 ? [`${exact(of('undecided'))} undecided`] : []),
    ...(of('bad-input') > 0 ? [`${exact(of('bad-input'))} not checked`] : []),
  ];
  const first = outcomes.find((one) => 'result' in one && one.result.verdict === 'violation');
  return [
    `${counted(outcomes.length, 'history', 'histories')}: ${parts.join(', ')}; took ${wall(ms)}.`,
    ...(first === undefined || 'problem' in first ? [] : ['', `  Why:  ${checkAgain(first)}`]),
  ];
}

/** Wall milliseconds: `3.4 ms`, `12.3 s`. */
function wall(ms: number): string {
  if (ms < 100) return `${ms.toFixed(1)} ms`;
  return ms < 10_000 ? `${exact(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
}
