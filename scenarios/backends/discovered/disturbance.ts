/**
 * Checks whether the instrumentation of `discovered()` (its *watchers*) has made a request fail, by resending
 * it to an unwatched program. If the result differs, the restart may be the reason. So the request also goes
 * to a restarted watched program, and only a difference between these two counts.
 */
import { STATUS_CODES } from 'node:http';
import { isSafe } from './play/recipe.ts';
import type { Attempt } from './search/attempt.ts';
import { messageOf } from './search/complaint.ts';
import type { Tried } from './search/failures.ts';
import { UNWATCHED, WITHOUT_PROXIES, type Means } from './watch/means.ts';

/**
 * Sends requests in a fresh world, and returns them with their new results, in the same order. Undefined
 * stands for a request that could not be sent, because the login or a row that it needs could not be made.
 */
export type Resend = (requests: readonly Tried[], means: Means) => readonly (Tried | undefined)[];

export interface Comparison {
  /** The requests whose result the watchers have changed, each with its result without them. */
  readonly disturbed: readonly Tried[];
  /** The results of all requests on the unwatched program. */
  readonly unwatched: ReturnType<Resend>;
}

/** @param means those under which the requests have got their results */
export function compareUnwatched(requests: readonly Tried[], means: Means, resend: Resend): Comparison {
  const disturbedAmong = (own: readonly Tried[], others: ReturnType<Resend>): readonly Tried[] => {
    if (own.every((one, i) => faresAlike(one, others[i]))) return [];
    const watched = resend(own, means);
    return others.flatMap((other, i) => (other === undefined || faresAlike(other, watched[i]) ? [] : other));
  };
  const unwatched = resend(requests, UNWATCHED);
  const disturbed = disturbedAmong(requests, unwatched);
  if (disturbed.length > 0 || !means.probes || !means.proxies) return { disturbed, unwatched };
  // A program may answer a plain 400 to a proxy, and the same 400 to a missing field. Only probes tell the
  // two apart, by the line. A document has all fields, so its request would have worked without watchers.
  const guessed = requests.filter(({ route }) => route.document === undefined && !isSafe(route));
  const vague = guessed.filter(({ attempt }) => attempt !== null && isVague(attempt));
  return { disturbed: disturbedAmong(vague, resend(vague, WITHOUT_PROXIES)), unwatched };
}

/** Whether it was refused with no more words than the name of its status has. */
function isVague({ sent }: Attempt): boolean {
  const words = messageOf(sent.result.body).toLowerCase();
  return !sent.isSuccess && (STATUS_CODES[sent.status] ?? '').toLowerCase().includes(words);
}

function faresAlike({ attempt }: Tried, other: Tried | undefined): boolean {
  if (other === undefined) return false;
  if (attempt === null || other.attempt === null) return attempt === other.attempt;
  const lines = [attempt, other.attempt].map(({ observed }) => observed.line);
  return fateOf(attempt) === fateOf(other.attempt) && (lines.includes('') || lines[0] === lines[1]);
}

/** The outcome of a request, without the details that differ between two runs of one program. */
function fateOf({ sent, works, crash, observed }: Attempt): string {
  // A watched program survives an uncaught error, and the search does not wait for its response.
  if (sent.status === 0 || (crash ?? observed.uncaught) !== undefined) return 'no response';
  if (sent.isSuccess) return `${sent.status} ${works}`;
  // V8 quotes the code in "a.b is not a function", and so its probes. Words with digits are made-up values.
  const words = messageOf(sent.result.body).replace(/.* is not (?=a function|iterable)|\S*\d\S*/g, '');
  return `${sent.status} ${words}`;
}
