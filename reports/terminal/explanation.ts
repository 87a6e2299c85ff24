/** What experiments have shown: both runs side by side, what still waits, and the condition. */
import { hostName, type RunHosts } from '../../properties/run/hosts.ts';
import type { Beside, Explanation, Wait } from '../story/explanation.ts';
import { placesOf, storySentence, type Story } from '../story/step.ts';
import { columns, counted, exact, hanging, instant, label, wrap } from '../words/figures.ts';

/** The story has the failing steps in full, so their column is the narrower one. */
const failingWidth = 33;
const holdingWidth = columns - failingWidth - 7;
const failingLinesMax = 3;
const holdingLinesMax = 5;

/** Paragraphs, without empty lines between them. */
export function formatExplanation(explanation: Explanation, run: RunHosts): readonly (readonly string[])[] {
  const { beside, waits, condition, also } = explanation;
  return [
    beside === undefined ? [] : formatBeside(beside, run),
    waits.flatMap((wait, i) => formatWait(wait, i === 0 ? 'still waits' : '', run)),
    [condition, ...also].flatMap((sentence, i) => hanging(label(i === 0 ? 'condition' : ''), sentence)),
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
    ...hanging(label('beside'), `The nearest run that holds: ${change}. From where they part:`),
    ...row(['this run fails'], ['that run holds']),
    `    ${'─'.repeat(failingWidth)}─┼─${'─'.repeat(holdingWidth)}`,
    ...Array.from({ length: Math.max(left.length, right.length) }, (_, i) => row(left[i], right[i])).flat(),
  ];
}

function cellsOf(steps: Story, more: number, width: number, linesMax: number, run: RunHosts): string[][] {
  const cells = steps.map((step) => {
    const [place] = step.number === 0 ? placesOf(step) : [];
    const head = step.number === 0 ? instant(step.at) : `step ${exact(step.number)}:`;
    const words = `${head} ${storySentence(step, run)}`.replaceAll(
      new RegExp(`\\S{${width - 2}}(?=\\S)`, 'g'),
      '$& ',
    );
    const lines = wrap(words, width - 2);
    const cut =
      lines.length <= linesMax
        ? lines
        : [...lines.slice(0, linesMax - 1), `${lines[linesMax - 1]!.slice(0, width - 3)}…`];
    const kept =
      place === undefined ? cut : [...cut.slice(0, -1), ...wrap(`${cut.at(-1)!} (${place})`, width - 2)];
    return kept.map((line, i) => (i === 0 ? line : `  ${line}`));
  });
  return more === 0 ? cells : [...cells, [`(${counted(more, 'other step')} not shown)`]];
}
