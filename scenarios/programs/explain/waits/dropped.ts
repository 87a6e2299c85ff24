/**
 * Finds where a lost promise was dropped: first the event, then the statement. Each run collects garbage at
 * several points, and the next run looks only between the two points where the promise went away.
 */
import { hostName } from '../../../../properties/run/hosts.ts';
import type { Wait } from '../../../../reports/timeline/explanation.ts';
import { instant } from '../../../../reports/words/figures.ts';
import {
  canStep,
  type OpenPromise,
  PromiseProbe,
  type Statement,
  Stepper,
  timeCallbacks,
} from '../../../../sim/programs/index.ts';
import { functionAt, inFunction } from './candidate.ts';
import type { HostMoment, Look, Repeat } from './look.ts';

/** Collections in one run. Each takes about as long as a short run. */
const PROBES = 12;
/** Statements between two collections, in the first pass through an event. */
const STRIDE = 10;
/** A connection that closed this long before is worth a mention. */
const JUST_BEFORE_US = 20_000;

/** Repeats the failing run. @returns false if the budget has ended */
export type TryRepeat = (...options: Parameters<Repeat>) => boolean;

interface Search {
  readonly promise: OpenPromise;
  readonly repeat: TryRepeat;
  readonly onProgress: () => void;
}

/** The promise exists at the point `held`, and is gone at `lost`. */
interface Range {
  readonly held: number;
  readonly lost: number;
}

/** `statement`: words for the place; null: it is not known. */
export type Drop = NonNullable<Wait['dropped']> & { readonly statement: string | null };

/** @param subject the word for the promise */
export function findDrop(look: Look, search: Search, subject: string): Drop | undefined {
  const event = findEvent(look, search);
  if (event === null) return undefined;
  const { seq, at } = event;
  // The debugger would itself hold a function that begins to await.
  if (seq === search.promise.origin.seq)
    return {
      seq,
      at,
      statement: null,
      text: `Nothing can settle ${subject}: it was dropped in the same event that made it.`,
    };
  const statement = canStep() ? findStatement(search, event) : null;
  const since = `Nothing can settle ${subject} since ${instant(event.at)}${closedBefore(look, event)}.`;
  const text = statement === null ? since : `${since} It was dropped ${statement}.`;
  return { seq, at, statement, text };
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
  { promise: { origin, id }, repeat }: Search,
  until: number,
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

function findEvent(look: Look, search: Search): HostMoment | null {
  const { seq: first, process } = search.promise.origin;
  const events = look.events.filter(
    ({ node, seq }) => node === process.node && seq >= first && seq < look.now.seq,
  );
  // The point of an index is before that event.
  let range: Range = { held: 0, lost: events.length };
  while (range.lost - range.held > 1) {
    const points = new Map([...pointsIn(range)].map((point) => [events[point]!.seq, point]));
    const isDone = probe(search, Math.max(...points.keys()), (seq, isLost) => {
      const point = points.get(seq) ?? Infinity;
      if (point < range.lost) range = isLost() ? { ...range, lost: point } : { ...range, held: point };
    });
    if (!isDone) return null;
  }
  return events[range.held] ?? null;
}

/** The last statement that had the promise, and the next one. Empty: it was gone before the first. */
type Suspects = readonly [] | readonly [before: Statement, next?: Statement];

/** @returns words for the place; null: it is not known */
function findStatement(search: Search, event: HostMoment): string | null {
  const rough = stepThrough(search, event, STRIDE, undefined);
  if (rough === null) return null;
  if (rough.length === 0) return "by Node's own code";
  const exact = stepThrough(search, event, 1, rough[0]);
  return exact === null || exact.length === 0 ? null : dropWords(...exact);
}

/** Steps until the promise is gone, and collects garbage before every `stride`th statement. */
function stepThrough(
  search: Search,
  event: HostMoment,
  stride: number,
  from: Statement | undefined,
): Suspects | null {
  const stepper = new Stepper(search.onProgress);
  let held: Statement | undefined;
  let suspects = null as Suspects | null;
  let count = 0;
  const onStatement = (statement: Statement, isLost: () => boolean): boolean => {
    if (count % stride === 0) {
      if (isLost()) suspects = held === undefined ? [] : [held, statement];
      held = statement;
    }
    count += 1;
    return suspects === null;
  };
  try {
    probe(search, event.seq, (seq, isLost) => {
      if (seq === event.seq) {
        // Reading the processor time calls Node's own modules, whose statements would use up all stops.
        timeCallbacks(null);
        stepper.start((statement) => onStatement(statement, isLost), from);
      }
      if (seq !== 0) return;
      stepper.stop();
      if (suspects === null && !stepper.hasGivenUp && isLost()) suspects = held === undefined ? [] : [held];
    });
  } finally {
    stepper.stop();
  }
  return suspects;
}

/**
 * The promise existed before one statement, and was gone before the next. Node's own code may have run
 * between them, unless the next one belongs to the same call of the same function.
 */
function dropWords({ lines, functions, isReturn }: Statement, next?: Statement): string {
  const [line, caller] = lines as [Statement['lines'][0], Statement['lines'][0]?];
  const called = caller === undefined ? '' : `, called from ${functionAt(caller)}`;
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
