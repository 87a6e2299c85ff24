/** Errors that programs threw, and who caught them last. */
import type { ObservationOf } from '../../../core/observe.ts';
import { isBoot } from '../../../core/text/causes.ts';
import type { Noted } from '../../../properties/programs/requests/connections.ts';
import { requestsOf } from '../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { instant, preciseDuration } from '../../words/figures.ts';
import { oneLine } from '../../words/observation-words.ts';
import type { Entry } from './entry.ts';
import { inOrder, notedIn, whenAndWho, whyAndWhere } from './noted.ts';
import { shortText } from './shorten.ts';
import { wholeRun } from './whole-run.ts';

type Seen = Noted<ObservationOf<'errorSeen'>>;

const TEXT_MAX = 120;

/** The handlers that each error has reached, by the error's number. */
function waysOf(record: RunRecord): ReadonlyMap<number, readonly Seen[]> {
  const errors = new Map<number, Seen[]>();
  record.observations.forEach(({ step, observation }, observed) => {
    if (observation.kind !== 'errorSeen') return;
    const seen = { ...(observation as ObservationOf<'errorSeen'>), step, observed };
    if (!errors.has(seen.error)) errors.set(seen.error, []);
    errors.get(seen.error)!.push(seen);
  });
  return errors;
}

export function errorEntries(record: RunRecord): readonly Entry[] {
  const atEnd = waysOf(wholeRun(record));
  const expected = requestsOf(record).flatMap(({ isRoutine, answerFacts }) =>
    isRoutine === true ? (answerFacts?.error ?? []) : [],
  );
  return inOrder(
    [...waysOf(record)].flatMap(([error, way]) => entryOf(record, way, atEnd.get(error)!, expected)),
  );
}

/**
 * @param way the handlers that the error has reached
 * @param wholeWay the same until the end of the whole run
 * @param expected the refusals that drivers get in their handshakes
 */
function entryOf(
  record: RunRecord,
  way: readonly Seen[],
  wholeWay: readonly Seen[],
  expected: readonly string[],
): Entry[] {
  const first = way[0]!;
  const { text, place, within, isLoading } = first.thrown;
  const isOwn = way.some((one) => one.place !== '');
  const isUncaught = way.some(({ by }) => by === 'nobody');
  // Node has errors of its own that no program sees.
  if (!isOwn && !isUncaught && way.every((one) => one.within === '')) return [];
  // Packages look for that file to learn whether they run in a container.
  const isRoutine =
    !isOwn &&
    !isUncaught &&
    (isLoading || text.includes('/.dockerenv') || expected.some((one) => text.includes(one)));
  const cause = way.findLast((one) => !isBoot(one.cause))?.cause ?? first.cause;
  // An error of Node has no line. Then it is where it first met the program.
  const lines = {
    place:
      place ||
      (way.find((one) => one.place !== '' && (one.by === 'await' || one.by === 'throw'))?.place ?? ''),
    within: within || (place === '' ? (way.find((one) => one.within !== '')?.within ?? '') : ''),
  };
  const isOwnThrow = place !== '' && within === '';
  const catcher = isUncaught ? null : (catcherOf(way) ?? catcherOf(wholeWay));
  const fate = isUncaught
    ? `nobody caught it${promiseOf(way)}${timerOf(record, cause, first.observed)}`
    : (catcher ?? 'the program did not catch it');
  return [
    {
      kind: 'error',
      ...whenAndWho(record, first),
      ...whyAndWhere({ cause, ...lines }),
      text: `${isOwnThrow ? 'threw' : 'met'} ${shortText(oneLine(text), TEXT_MAX)}; ${fate}${againOf(record, way)}`,
      error: { isOwn: isOwnThrow, isCaught: catcher !== null, isFatal: isUncaught },
      isBad: !isRoutine,
      isRoutine,
    },
  ];
}

/** The stack of an error shows where it began, and not who has forgotten to handle its promise. */
function promiseOf(way: readonly Seen[]): string {
  const line = way.find(({ promise }) => promise !== undefined)?.promise;
  return line === undefined ? '' : `. The rejected promise was made at ${line}`;
}

/** The stack of an error from a query or a socket does not lead back to the timer whose work it was. */
function timerOf(record: RunRecord, cause: string, observed: number): string {
  const timer = notedIn(record, 'timerRan').findLast((ran) => ran.work === cause && ran.observed < observed);
  if (timer?.ms === undefined) return '';
  const kind = `${timer.repeats ? 'an interval' : 'a timer'} of ${preciseDuration(timer.ms * 1_000)}`;
  return `. It was the work of ${kind}, set at ${timer.place || timer.within!}`;
}

/** A rejected promise that is kept gives the same error to everybody who awaits it. */
function againOf({ steps }: RunRecord, way: readonly Seen[]): string {
  const caught = way.filter(({ by, place }) => by === 'catch' && place !== '');
  const events = new Set(
    caught.filter(({ place }) => place === caught.at(-1)!.place).map(({ step }) => step),
  );
  if (events.size < 2) return '';
  return `. That line caught this same error object ${events.size} times, until ${instant(steps.at[caught.at(-1)!.step]!)}`;
}

/** A handler of the program says more than one of a package, which often only silences a second promise. */
function catcherOf(way: readonly Seen[]): string | null {
  const own = way.findLast(({ place }) => place !== '');
  if (own?.by === 'listener') return `the 'error' listener at ${own.place} got it last`;
  if (own?.by === 'catch') return `${own.place} caught it last`;
  // The program's own catch clauses are all noted. So it has left the program there.
  const rest = way.slice(own === undefined ? 0 : way.indexOf(own) + 1);
  const last = rest.at(-1);
  if (last !== undefined && last.within !== '') return `a package caught it last, at ${last.within}`;
  // Only a catch clause that is not noted ends its way right after a throw.
  return last === undefined && own?.by === 'throw' ? 'a package or Node caught it' : null;
}
