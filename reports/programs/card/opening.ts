/**
 * Writes the paragraph with which a report card opens. It states the *mistakes* of the user's lock, the
 * *limits* that any lock of its kind has, the longest wait, and whether fencing tokens protect the work. It
 * says only what the cells of the card show.
 */
import { safetyColumns, type CardColumn, type LimitCause } from '../../../properties/programs/data/card.ts';
import type { Finding } from '../../../properties/finding.ts';
import { counted, exact, preciseDuration } from '../../words/figures.ts';
import type { CardCell } from './cells.ts';
import { tooMany } from './failures.ts';
import { conditions, type Library } from './limit-words.ts';
import type { LongestTime } from './times.ts';
import { detailOf } from '../../../properties/finding.ts';

export interface Results {
  readonly cells: readonly CardCell[];
  readonly library: Library;
  /** The notes on mistakes. `cited`: its mark as the table writes it. Known mistakes have no `finding`. */
  readonly mistakes: readonly { readonly cited: string; readonly finding?: Finding | undefined }[];
  /** The first cell of the row "long pauses", which pauses a caller at each step, and its longest pause. */
  readonly pauses: { readonly cell: CardCell; readonly longestUs: number | undefined } | undefined;
  readonly wait: LongestTime | undefined;
  /** A wait of about a lease without any fault, and the command that replays it. */
  readonly calmWait: (LongestTime & { readonly replay: string | undefined }) | undefined;
  /** Whether some cells still lack runs, so that the verdict holds only "so far". */
  readonly isPartial: boolean;
}

/** These limits leave a single caller or process waiting, while the others go on. */
const OF_ONE_CALLER: readonly LimitCause[] = ['half-open', 'lost-call', 'no-reconnect'];

export function openingOf(results: Results): string {
  if (results.cells.every(({ runs }) => runs === 0))
    return 'No run has checked anything, so this card has no verdict.';
  const sentences = [onMistakes, onCalmWait, onSafety, onWaiting, onLongestWait, onProtection].map((on) =>
    on(results),
  );
  return sentences.filter((one) => one !== '').join(' ');
}

function onMistakes({ mistakes, library, isPartial }: Results): string {
  if (mistakes.length === 0) return isPartial ? 'No mistake was found so far.' : 'No mistake was found.';
  const found = mistakes.flatMap(({ cited, finding }) =>
    finding === undefined
      ? []
      : `${[harmOf(finding, library), detailOf(finding, 'card')?.card?.gist ?? []].flat().join(', ')} ${cited}.`,
  );
  const known = mistakes.find(({ finding }) => finding === undefined);
  const count = found.length === 1 ? 'One mistake was found' : `${exact(found.length)} mistakes were found`;
  return [
    found.length === 0 ? 'No new mistake was found.' : `${count}.`,
    ...found,
    ...(known === undefined ? [] : [`A known or an ignored mistake is still there ${known.cited}.`]),
  ].join(' ');
}

/** Returns what goes wrong, as the start of a sentence that the cause completes. */
function harmOf({ property, rule = '' }: Finding, library: Library): string {
  const isElection = library.kind === 'election';
  const stall = `Callers wait while nobody ${isElection ? 'leads' : 'works'}`;
  const byRule: { readonly [rule: string]: string } = {
    overlap: `There are ${tooMany(library)} at once`,
    'silent-signal': `The signal of a ${isElection ? 'deposed leader' : 'holder that has lost the lock'} stays silent`,
    'token-out-of-order': 'The fencing tokens do not rise',
    stall,
    'taken-by-nobody': stall,
    'permit-lost': 'A permit stays taken',
    'needs-all-servers': 'Callers wait while a minority of the servers is away',
    'not-released': 'Participants keep waiting when all have arrived',
    crash: 'An uncaught error ends a worker',
    'rejects-after-work': 'A call rejects although its work has succeeded',
    'nested-call-rejects': 'A nested call rejects although its work has succeeded',
    'not-reentrant': 'A holder is refused its own lock',
  };
  return (
    byRule[rule] ?? (library.kind === 'barrier' ? 'A participant is released early' : `${property} fails`)
  );
}

function causesIn({ cells }: Results, columns: readonly CardColumn[]): readonly LimitCause[] {
  return cells.flatMap(({ column, causes }) => (columns.includes(column) ? causes : []));
}

/** `when a holder is paused or a server loses its data` */
function when(causes: readonly LimitCause[]): string {
  const either = new Intl.ListFormat('en', { type: 'disjunction' });
  return `when ${either.format(new Set(causes.map((cause) => conditions[cause])))}`;
}

function hasMistakeIn({ cells }: Results, columns: readonly CardColumn[]): boolean {
  return cells.some(({ column, answer }) => answer === 'mistake' && columns.includes(column));
}

function onSafety(results: Results): string {
  const { library, pauses, isPartial } = results;
  const causes = causesIn(results, safetyColumns);
  const isBarrier = library.kind === 'barrier';
  const failure = isBarrier
    ? 'a participant can be released early'
    : `there can be ${tooMany(library)} at once`;
  if (causes.length > 0) return `As a limit of its design, ${failure} ${when(causes)}.`;
  if (hasMistakeIn(results, safetyColumns)) return '';
  const noRun = isPartial ? 'So far, no run has' : 'No run has';
  const none = `${noRun} ${isBarrier ? 'released a participant early' : `had ${tooMany(library)} at once`}`;
  if (pauses?.longestUs === undefined) return `${none}.`;
  const { runs, of } = pauses.cell;
  return `${none}: that check passed at ${exact(runs)} of ${counted(of, 'step')}, with pauses up to ${lengthWords(pauses.longestUs)}.`;
}

function onWaiting(results: Results): string {
  const causes = causesIn(results, ['progress']);
  const ofOne = causes.filter((cause) => OF_ONE_CALLER.includes(cause));
  const ofAll = causes.filter((cause) => !ofOne.includes(cause));
  return [
    ...(ofAll.length === 0 ? [] : [`Everybody can be left waiting ${when(ofAll)}.`]),
    ...(ofOne.length === 0 ? [] : [`A single caller can be left waiting ${when(ofOne)}.`]),
  ].join(' ');
}

function onCalmWait({ calmWait }: Results): string {
  if (calmWait === undefined) return '';
  const replay = calmWait.replay === undefined ? '' : ` (${calmWait.replay})`;
  return `Without any fault, the lock stayed unused for ${preciseDuration(calmWait.us)} although a caller waited, which is a whole lease${replay}.`;
}

function onLongestWait({ wait, library: { kind } }: Results): string {
  if (wait === undefined || wait.us === 0) return '';
  const during = {
    lock: 'while nobody worked',
    election: 'while nobody led',
    barrier: 'after the last arrival',
  }[kind];
  return `A healthy caller waited for up to ${preciseDuration(wait.us)} ${during}, in the row "${wait.row}".`;
}

function onProtection(results: Results): string {
  const { tokens } = results.library;
  const causes = causesIn(results, ['fencing']);
  const hasOverlaps = causesIn(results, ['exclusion']).length > 0;
  if (!hasOverlaps) return causes.length === 0 ? '' : `The fencing tokens can fall ${when(causes)}.`;
  if (tokens === 'unchecked')
    return 'No fencing token was checked, so the work must be safe to run more often at once than the lock allows.';
  if (tokens === 'absent')
    return 'The adapter passes no fencing token, so nothing protects the work: it must be safe to run twice at once.';
  if (hasMistakeIn(results, ['fencing']))
    return 'The fencing tokens are broken, so they do not protect the work.';
  return `A resource that checks the fencing tokens refuses the older of the two${causes.length === 0 ? '' : `, but the tokens can fall ${when(causes)}`}.`;
}

/** `2.1 s`, `60 s` */
export function lengthWords(us: number): string {
  return us < 1_000_000 ? preciseDuration(us) : `${Math.floor(us / 100_000) / 10} s`;
}
