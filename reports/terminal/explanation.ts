/** Prints the results of experiments: both runs side by side, what still waits, and the condition. */
import { hostName, type RunHosts } from '../../properties/run/hosts.ts';
import type { Beside, Explanation, Wait } from '../timeline/explanation.ts';
import { placesOf, timelineSentence, type Timeline, type TimelineStep } from '../timeline/step.ts';
import { columns, counted, exact, hanging, instant, label, wrap } from '../words/figures.ts';
import { ellipsized } from '../../core/text/cut-apart.ts';

/** The timeline has the failing steps in full, so their column is the narrower one. */
const failingWidth = 33;
const holdingWidth = columns - failingWidth - 7;
const failingLinesMax = 3;
const holdingLinesMax = 5;

/** Paragraphs, without empty lines between them. */
export function formatExplanation(explanation: Explanation, run: RunHosts): readonly (readonly string[])[] {
  const { beside, waits, condition, also } = explanation;
  return [
    beside === undefined ? [] : formatBeside(beside, run),
    waits.flatMap((wait, i) => formatWait(wait, i === 0 ? 'pending' : '', run)),
    [condition, ...also].flatMap((sentence, i) => hanging(label(i === 0 ? 'cause' : ''), sentence)),
  ];
}

function formatWait({ node, text, dropped }: Wait, word: string, run: RunHosts): string[] {
  return [
    ...hanging(label(word), `${hostName(node, run)} ${text}.`),
    ...(dropped === undefined ? [] : hanging(`${label('')}  `, dropped.text)),
  ];
}

function formatBeside({ change, failing, holding, more }: Beside, run: RunHosts): string[] {
  const left = cellsOf(failing, more.failing, failingWidth, failingLinesMax, run);
  const right = cellsOf(holding, more.holding, holdingWidth, holdingLinesMax, run);
  const row = (a: readonly string[] = [], b: readonly string[] = []): string[] =>
    Array.from({ length: Math.max(a.length, b.length) }, (_, i) =>
      `    ${(a[i] ?? '').padEnd(failingWidth)} │ ${b[i] ?? ''}`.trimEnd(),
    );
  return [
    ...hanging(label('closest pass'), `The closest passing run: ${change}. From the first difference:`),
    ...row(['this run fails'], ['that run passes']),
    `    ${'─'.repeat(failingWidth)}─┼─${'─'.repeat(holdingWidth)}`,
    ...Array.from({ length: Math.max(left.length, right.length) }, (_, i) => row(left[i], right[i])).flat(),
  ];
}

function cellsOf(steps: Timeline, more: number, width: number, linesMax: number, run: RunHosts): string[][] {
  const cells = steps.map((step) => {
    const isInTimeline = step.number > 0;
    const head = isInTimeline ? `step ${exact(step.number)}:` : instant(step.at);
    const [place] = isInTimeline ? [] : placesOf(step);
    const sentence = shortened(step, run, (width - 6) * linesMax - head.length);
    const text = `${head} ${sentence}${place === undefined ? '' : ` (${place})`}`;
    const lines = wrap(text.replaceAll(new RegExp(`\\S{${width - 2}}(?=\\S)`, 'g'), '$& '), width - 2);
    return lines.map((line, i) => (i === 0 ? line : `  ${line}`));
  });
  return more === 0 ? cells : [...cells, [`(${counted(more, 'other step')} not shown)`]];
}

/** Runs often differ in an answer, so a long request is cut before its answer is. */
function shortened(step: TimelineStep, run: RunHosts, max: number): string {
  const { connection = '', sentAt = '' } = step.dispensable ?? {};
  const short = timelineSentence(step, run).replace(connection, '').replace(sentAt, '');
  const at = short.indexOf(' → ');
  if (at < 0 || short.length <= max) return ellipsized(short, max);
  const answer = ellipsized(short.slice(at), Math.max(max - at, Math.floor(max / 3)));
  return ellipsized(short.slice(0, at), max - answer.length) + answer;
}
