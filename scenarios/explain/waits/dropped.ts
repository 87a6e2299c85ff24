/**
 * Finds where a lost promise was dropped: first the event, then the statement. Each run collects garbage at
 * several points, and the next one looks between the last point that had the promise and the first that had not.
 */
import { hostName } from '../../../properties/run/hosts.ts';
import type { Wait } from '../../../reports/story/explanation.ts';
import { instant } from '../../../reports/words/figures.ts';
import { canStep, type OpenPromise, PromiseProbe, type Statement, Stepper } from '../../../sim/guest/index.ts';
import { inFunction } from './candidate.ts';
import type { HostMoment, Look, Repeat } from './look.ts';

/** Collections in one run. Each takes about as long as a short run. */
const PROBES = 12;
/** The debugger takes about a millisecond for each. */
const STATEMENTS_MAX = 10_000;
/** A connection that closed this long before is worth a mention. */
const JUST_BEFORE_US = 20_000;

/** Repeats the failing run. @returns false if the budget has ended */
export type TryRepeat = (...options: Parameters<Repeat>) => boolean;

/** The promise exists at the point `held`, and is gone at `lost`. */
interface Range {
  readonly held: number;
  readonly lost: number;
}

export function findDrop(look: Look, promise: OpenPromise, repeat: TryRepeat, beat: () => void): Wait['dropped'] {
  const event = findEvent(look, promise, repeat);
  if (event === null) return undefined;
  const statement = canStep() ? findStatement(event, promise, repeat, beat) : null;
  const when = `at ${instant(event.at)}${closedBefore(look, event)}`;
  const text = `Nothing can settle it any more: it was dropped ${statement === null ? '' : `${statement} `}${when}.`;
  return { seq: event.seq, at: event.at, text };
}

/** Points within the range, evenly apart. */
function pointsIn({ held, lost }: Range): ReadonlySet<number> {
  const stride = Math.ceil((lost - held) / (PROBES + 1));
  const points = new Set<number>();
  for (let point = held + stride; point < lost; point += stride) points.add(point);
  return points;
}

/** Runs until after that event. @param onEntering gets 0 when the run is over */
function probe(
  { origin, id }: OpenPromise,
  until: number,
  repeat: TryRepeat,
  onEntering: (seq: number, isLost: () => boolean) => void,
): boolean {
  const promise = new PromiseProbe();
  try {
    return repeat({
      until,
      onEntering(seq) {
        promise.stop();
        if (seq === origin.seq) promise.start(seq, id);
        onEntering(seq, () => promise.isLost());
      },
    });
  } finally {
    promise.stop();
  }
}

function findEvent(look: Look, promise: OpenPromise, repeat: TryRepeat): HostMoment | null {
  const { seq: first, process } = promise.origin;
  const events = look.events.filter(({ node, seq }) => node === process.node && seq >= first && seq < look.now.seq);
  // The point of an index is before that event.
  let range: Range = { held: 0, lost: events.length };
  while (range.lost - range.held > 1) {
    const points = new Map([...pointsIn(range)].map((point) => [events[point]!.seq, point]));
    const isDone = probe(promise, Math.max(...points.keys()), repeat, (seq, isLost) => {
      const point = points.get(seq) ?? Infinity;
      if (point < range.lost) range = isLost() ? { ...range, lost: point } : { ...range, held: point };
    });
    if (!isDone) return null;
  }
  return events[range.held] ?? null;
}

/** @returns words for it; null if no statement of the program came before the drop, or the budget has ended */
function findStatement(event: HostMoment, promise: OpenPromise, repeat: TryRepeat, beat: () => void): string | null {
  // The point of an index is before that statement. The first run does not know how many there are.
  let range: Range = { held: -1, lost: Infinity };
  for (;;) {
    const points = range.lost === Infinity ? null : pointsIn(range);
    const statements: Statement[] = [];
    const stepper = new Stepper();
    const onStatement = (statement: Statement, isLost: () => boolean): boolean => {
      const point = statements.push(statement) - 1;
      beat();
      if (points?.has(point) ?? point >= 2 * range.held + 1)
        range = isLost() ? { ...range, lost: point } : { ...range, held: point };
      return point < Math.min(range.lost, STATEMENTS_MAX);
    };
    try {
      const isDone = probe(promise, event.seq, repeat, (seq, isLost) => {
        if (seq === event.seq) stepper.start((statement) => onStatement(statement, isLost));
        if (seq !== 0) return;
        stepper.stop();
        if (range.lost === Infinity && statements.length <= STATEMENTS_MAX && isLost())
          range = { ...range, lost: statements.length };
      });
      if (!isDone || range.lost === Infinity) return null;
    } finally {
      stepper.stop();
    }
    if (range.lost - range.held > 1) continue;
    const before = statements[range.held];
    return before === undefined ? null : dropWords(before, statements[range.lost]);
  }
}

/**
 * The promise existed before one statement, and was gone before the next. Node's own code may have run between
 * them, unless the next one belongs to the same call of the same function.
 */
function dropWords({ lines, functions, isReturn }: Statement, next: Statement | undefined): string {
  const [line, caller] = lines as [Statement['lines'][0], Statement['lines'][0]?];
  const called = caller === undefined ? '' : `, called ${inFunction(caller)},`;
  const goesOn = !isReturn && next?.functions.slice(-functions.length).join() === functions.join();
  return `${goesOn ? inFunction(line) : `after the code ${inFunction(line)}`}${called}`;
}

function closedBefore({ connections, record }: Look, event: HostMoment): string {
  const last = connections.findLast(
    ({ origin, closed }) =>
      origin.process.node === event.node &&
      closed !== undefined &&
      closed.seq <= event.seq &&
      event.at - closed.at <= JUST_BEFORE_US,
  );
  return last === undefined ? '' : `, just after a connection to ${hostName(last.peer!, record)} had closed`;
}
