/** The verdict of a violation in one sentence of the past tense, which says who did what. */
import type { Finding } from '../../../properties/finding.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import type { AskedOperation } from '../../../properties/run/operations.ts';
import { formatOperation } from '../../words/observation-words.ts';
import { oneLine } from '../../words/visible-text.ts';
import { lengthOfTime } from '../html/length-of-time.ts';
import { answeredBefore, operationAbout, type PairSources } from './conflict-pair.ts';
import { formatAnswer } from './operation-table.ts';

/** A sentence is cut at this length: more is not read at a glance. */
const sentenceMax = 200;

/** The sentence, without a full stop, and what else the finding's message says. */
export interface VerdictSentence {
  readonly sentence: string;
  readonly rest: readonly string[];
}

/**
 * The sentence of a finding: the first one of its message, which says what happened; of a wrong response,
 * which operation returned what.
 */
export function verdictSentence(known: PairSources, finding: Finding): VerdictSentence {
  const { message } = finding;
  const own = ofWrongAnswer(known, finding);
  if (own !== null) return { sentence: oneLine(own, sentenceMax), rest: linesOf(message) };
  const [end = message.length] = ['. ', '\n']
    .map((one) => message.indexOf(one))
    .filter((at) => at > 0)
    .sort((a, b) => a - b);
  const first = message.slice(0, end);
  return {
    sentence: oneLine(first.endsWith('.') ? first.slice(0, -1) : first, sentenceMax),
    rest: linesOf(message.slice(end + 1)),
  };
}

function linesOf(text: string): string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

/** `c2’s “get k0” returned 42, though it began 67 ms after c1’s “put k0 = 7” had returned ok`. */
function ofWrongAnswer(known: PairSources, finding: Finding): string | null {
  const operation = finding.wrongAnswer === undefined ? null : operationAbout(finding, known);
  if (operation === null) return null;
  const name = (host: number): string => hostName(host, known.sources.record);
  const call = (one: AskedOperation): string => `${name(one.host)}’s “${formatOperation(one.op)}”`;
  const head = `${call(operation)} returned ${formatAnswer(operation.value)}`;
  const before = answeredBefore(known, finding, operation);
  if (before === undefined) return `${head}, which fits no order of the operations`;
  const gap = lengthOfTime(operation.fromUs - before.toUs);
  return `${head}, though it began ${gap} after ${call(before)} had returned ${formatAnswer(before.value)}`;
}
