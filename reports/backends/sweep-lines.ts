/** The lines of the summary that say what `production()` has tried, and what is left. */
import { shownCall } from '../../core/text/call-names.ts';
import type { Counts } from '../result/counts/counters.ts';
import type { ScenarioTally } from '../result/tally.ts';
import { counted, exact } from '../words/figures.ts';
import { oneLine } from '../words/observation-words.ts';

type Line = readonly [label: string, text: string];

const LEFT_MAX = 5;
const TEXT_MAX = 125;
/** A pair's name is a key of stored counters, and begins with its fault. These faults are shown reworded. */
const faultWords = new Map([
  ['lose the answer', 'lose the response'],
  ['hold the answer', 'hold back the response'],
  ['delay the answer', 'delay the response'],
  ['give way before the write', 'pause before the write'],
  ['give way between rows', 'pause between rows'],
]);

export function pairLines(counts: Counts): readonly Line[] {
  const all = Object.keys(counts);
  const left = all.filter((pair) => counts[pair] === 0);
  const tried = `${exact(all.length - left.length)} of ${counted(all.length, 'fault test')} done (each injects one fault at one step of a call)`;
  if (left.length === 0) return [['fault sweep', `${tried}.`]];
  const more = left.length - LEFT_MAX;
  return [
    ['fault sweep', `${tried}. Left:`],
    ...left.slice(0, LEFT_MAX).map((pair): Line => ['', `· ${shortened(shownPair(pair))}`]),
    ...(more > 0
      ? [['', `· and ${exact(more)} more, under counters.pairs in the JSON report`] as const]
      : []),
  ];
}

/** A function that never succeeded has a warning of its own. @param counts by function */
export function unsweptLines(counts: Counts, { counters }: Pick<ScenarioTally, 'counters'>): readonly Line[] {
  const worked = Object.keys(counts).filter((name) => (counters?.['calls']?.[`ok ${name}`] ?? 0) > 0);
  return worked.map((name) => [
    'warning',
    `production() has no fault test for ${shownCall(oneLine(name))}, because it saw no step of that call. It sees only requests to HTTP servers, gRPC servers and the built-in databases that got a response`,
  ]);
}

function shownPair(pair: string): string {
  return pair.replace(/^[^:]+/, (fault) => faultWords.get(fault) ?? fault);
}

/** Cuts out the middle, because the end of a pair names the line that sent it. */
function shortened(pair: string): string {
  return pair.length <= TEXT_MAX ? pair : `${pair.slice(0, TEXT_MAX - 42)} … ${pair.slice(-39)}`;
}
