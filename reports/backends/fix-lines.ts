/** The fixes of a race: those that help, those that do not, and what its steps prove. */
import { hasUntried, type Fix, type Fixes } from '../../properties/programs/data/fixes.ts';
import { wrap } from '../words/figures.ts';
import type { Style } from '../words/style.ts';
import { width } from '../terminal/short/width.ts';

/** @param number of the finding */
export function formatFixes(fixes: Fixes, number: number, style: Style): string[] {
  const { facts, candidates } = fixes;
  const helping = candidates.filter(({ verdict }) => verdict === 'helps');
  const others = candidates.filter((fix) => !helping.includes(fix));
  const sentences = [
    ...facts,
    ...(candidates.length === 0
      ? ['Stormglass knows no fix that it can try without a change to your code.']
      : []),
  ];
  return [
    ...helping.flatMap((fix) => [
      ...hanging('  Fix: ', fix.message ?? ''),
      ...fix.statements.flatMap(linesOf).map((line) => `    ${style.strong(line)}`),
      ...(fix.rule === undefined ? [] : hanging('  This enforces: ', fix.rule)),
    ]),
    ...others.flatMap(({ name, message, rule }) => [
      ...hanging('  ', message ?? `Not tried yet: ${name}.`),
      ...(rule === undefined ? [] : hanging('  This would enforce: ', rule)),
    ]),
    ...sentences.flatMap((sentence) => hanging('  ', sentence)),
    ...(hasUntried(fixes) ? [`  Try fixes: npx stormglass show ${number} --try-fixes`] : []),
  ];
}

/** It is not wrapped, so that it can be copied. It keeps its line breaks, because one may end a comment. */
function linesOf({ text, place }: Fix['statements'][number]): string[] {
  return ((place === undefined ? '' : `${place}: `) + text.trim()).split(/\r?\n/);
}

function hanging(head: string, text: string): string[] {
  return wrap(text, width - head.length).map((line, i) => (i === 0 ? head : ' '.repeat(head.length)) + line);
}
