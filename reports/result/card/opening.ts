/**
 * The verdict with which a card opens: when too many can be inside, when callers wait, and what protects
 * against that. It says only what the cells show.
 */
import { safetyColumns, type CardColumn, type LimitCause } from '../../../properties/data/card.ts';
import { counted, exact, preciseDuration } from '../../words/figures.ts';
import type { CardCell } from './cells.ts';
import { conditions, failureOf, type Library } from './limit-words.ts';

export interface Results {
  readonly cells: readonly CardCell[];
  readonly library: Library;
  /** The marks of the notes on mistakes in these columns. */
  readonly marksOf: (columns: readonly CardColumn[]) => readonly string[];
  /** Writes marks as the table does: `[a,b]`. */
  readonly cite: (marks: readonly string[]) => string;
  /** The first cell in the row of scripted pauses, and the longest of these pauses. */
  readonly pauses: { readonly cell: CardCell; readonly longestUs: number | undefined } | undefined;
  /** Whether scripts or samples are left. */
  readonly isPartial: boolean;
}

/** These stop a single caller or process, while the others go on. */
const OF_ONE_CALLER: readonly LimitCause[] = ['half-open', 'lost-call', 'no-reconnect'];

export function openingOf(results: Results): string {
  if (results.cells.every(({ runs }) => runs === 0))
    return 'No run has checked anything, so this card has no verdict.';
  return [onSafety(results), onWaiting(results), onProtection(results)].filter((one) => one !== '').join(' ');
}

function causesIn({ cells }: Results, columns: readonly CardColumn[]): readonly LimitCause[] {
  return cells.flatMap(({ column, causes }) => (columns.includes(column) ? causes : []));
}

/** `because of the mistake [a], and when a holder is paused`. Empty: neither has occurred. */
function reasons(
  results: Results,
  columns: readonly CardColumn[],
  causes = causesIn(results, columns),
): string {
  const marks = results.marksOf(columns);
  const either = new Intl.ListFormat('en', { type: 'disjunction' });
  const when = either.format(new Set(causes.map((cause) => conditions[cause])));
  return [
    ...(marks.length === 0
      ? []
      : [`because of the mistake${marks.length === 1 ? '' : 's'} ${results.cite(marks)}`]),
    ...(causes.length === 0 ? [] : [`when ${when}`]),
  ].join(', and ');
}

function noRun({ isPartial }: Results): string {
  return isPartial ? 'So far, no run has' : 'No run has';
}

function onSafety(results: Results): string {
  const { library, pauses } = results;
  const why = reasons(results, safetyColumns);
  const isBarrier = library.kind === 'barrier';
  const tooMany = `${failureOf('exclusion', library)} at once`;
  if (why !== '')
    return isBarrier ? `A participant can be released early ${why}.` : `There can be ${tooMany} ${why}.`;
  const none = `${noRun(results)} ${isBarrier ? 'released a participant early' : `had ${tooMany}`}`;
  if (pauses?.longestUs === undefined) return `${none}.`;
  const { runs, of } = pauses.cell;
  return `${none}: that check passed at ${exact(runs)} of ${counted(of, 'step')}, with pauses up to ${lengthWords(pauses.longestUs)}.`;
}

function onWaiting(results: Results): string {
  const causes = causesIn(results, ['progress']);
  const isOfOne = (cause: LimitCause): boolean => OF_ONE_CALLER.includes(cause);
  const ofAll = reasons(
    results,
    ['progress'],
    causes.filter((cause) => !isOfOne(cause)),
  );
  const ofOne = reasons(results, [], causes.filter(isOfOne));
  const errors = reasons(results, ['errors'], []);
  const clauses = [
    ...(ofAll === ''
      ? []
      : [
          `${results.marksOf(['progress']).length > 0 ? 'callers' : 'everybody'} can be left waiting ${ofAll}`,
        ]),
    ...(ofOne === '' ? [] : [`a single caller can be left waiting ${ofOne}`]),
    ...(ofAll + ofOne === '' ? [`${noRun(results).toLowerCase()} left callers waiting`] : []),
    ...(errors === '' ? [] : [`a worker can crash or a call can reject ${errors}`]),
  ].join('; ');
  return `${clauses.charAt(0).toUpperCase()}${clauses.slice(1)}.`;
}

function onProtection(results: Results): string {
  const { library, marksOf, cells } = results;
  const falls = reasons(results, ['fencing']);
  if (causesIn(results, ['exclusion']).length === 0) {
    if (falls !== '') return `The fencing tokens can fall ${falls}.`;
    if (marksOf([...safetyColumns, 'progress', 'errors']).length > 0)
      return 'Only a fix of the library prevents a mistake.';
    return cells.some(({ causes }) => causes.length > 0)
      ? 'The notes say what protects against each limit.'
      : '';
  }
  if (library.tokens === 'unchecked')
    return 'No fencing token was checked, so the work must be safe to run more often at once than the lock allows.';
  if (library.tokens === 'absent')
    return 'The adapter passes no fencing token, so nothing protects the work: it must be safe to run twice at once.';
  return `A resource that checks the fencing tokens refuses the older of the two${falls === '' ? '' : `, but the tokens can fall ${falls}`}.`;
}

/** `2.1 s`, `60 s` */
export function lengthWords(us: number): string {
  return us < 1_000_000 ? preciseDuration(us) : `${Math.floor(us / 100_000) / 10} s`;
}
