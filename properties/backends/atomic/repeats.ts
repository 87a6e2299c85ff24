/** Decides whether a second request has only repeated the first, and has done no harm. */
import type { HalfDone } from './all-or-nothing.ts';
import { common, isExternalService } from './areas.ts';
import { textsIn, valuesIn, type IsExcepted } from './items.ts';
import { Runs } from './noise.ts';
import { causedSteps, hasSucceeded, responseIn, type Outcome, type Side } from './outcome.ts';
import type { Roles } from './roles.ts';
import { areasIn, pushedAreas, type Step } from './steps.ts';
import { isTime, looksGenerated, tokensOf } from './tokens.ts';

/** The bodies that frameworks send for a status alone. */
const STATUS_TEXT = /^(OK|Created|Accepted)$/;

/**
 * Whether a response has a value that is neither from the requests, nor a time, nor from the rows. Two
 * callers may then each have got a token, although the data is that of one request.
 * @param requests their texts @param allowsWords plain words, as of a message, do not count
 */
export function givesNewValue(together: Outcome, requests: readonly string[], allowsWords = false): boolean {
  const stored = [
    ...together.changes.flatMap(({ kind, name, key, before, after }) =>
      kind === 'record' || kind === 'key' ? [name, ...[key, before, after].flatMap(textsIn)] : [],
    ),
    ...causedSteps(together).flatMap(({ rows, keys }) =>
      [...rows, ...keys.map(({ before }) => before)].flatMap(textsIn),
    ),
  ];
  const known = new Set([...requests, ...stored].flatMap(wordsOf));
  const responses = together.responses.flatMap((response) => response ?? []);
  const texts = responses.flatMap(({ body }) =>
    STATUS_TEXT.test(body) ? [] : [...valuesIn(body), ...textsIn(body).filter(looksGenerated)],
  );
  // Ten random digits may look like seconds since 1970, but two of them are not as close as two clocks.
  const seconds = texts.flatMap((text) =>
    isTime(text) && /^\d+$/.test(text) && !stored.includes(text) ? [Number(text.slice(0, 10))] : [],
  );
  const isAlone = (time: number, i: number): boolean =>
    !seconds.some((other, j) => i !== j && Math.abs(time - other) < 60);
  return (
    responses.some(({ setsCookie }) => setsCookie === true) ||
    seconds.some(isAlone) ||
    texts
      .flatMap(wordsOf)
      .some((word) => !known.has(word) && !(allowsWords && !/\d/.test(word) && !looksGenerated(word)))
  );
}

/** A database returns `5.00` for 5, and a path has its id between slashes. */
function wordsOf(text: string): readonly string[] {
  const words = tokensOf(text).flatMap((token) =>
    token.type === 'time' || token.type === 'gap' ? [] : token.text.split('/'),
  );
  return words.flatMap((word) =>
    word === '' ? [] : [/^-?\d+(\.\d+)?$/.test(word) ? String(Number(word)) : word],
  );
}

/**
 * Whether the caller of a half-done request has seen a failure, and its repeat leaves what one request does.
 * @param repeated the request with the fault, and then once more without
 */
export function isFinishedByRepeat(
  repeated: Outcome,
  whole: Outcome,
  { roles, isExcepted }: { readonly roles: Roles; readonly isExcepted: IsExcepted },
): boolean {
  if (repeated.hit === null || repeated.responses[0]?.result !== 'failed' || !hasSucceeded(repeated, 1))
    return false;
  // The comparison below leaves out queues, because workers empty them.
  const queuesJob = ({ steps }: Outcome): boolean =>
    steps.some(({ owner, commits }) => owner !== 'stray' && common(commits, roles.queues).length > 0);
  if (queuesJob(whole) && !queuesJob(repeated)) return false;
  const runs = new Runs([], isExcepted);
  const [own, wanted] = [repeated, whole]
    .map((outcome) => runs.add(outcome))
    .map((run) =>
      runs
        .viewOf(run)
        .canonical(
          run.items.filter(({ area }) => !roles.caches.includes(area) && !roles.queues.includes(area)),
        ),
    );
  return own === wanted;
}

/**
 * Whether a half-done request has lost only something like a token, and a second request has got a new one,
 * as a login does after a sign-up. A job or a charge is never replaced in this way.
 * @param followed the request with the fault, and then that second request
 */
export function isReissued(
  followed: Outcome,
  { done, lost }: Pick<HalfDone, 'done' | 'lost'>,
  { queues }: Roles,
): boolean {
  if (followed.hit === null || hasSucceeded(followed, 0) || !hasSucceeded(followed, 1)) return false;
  const second = followed.steps.filter(({ owner }) => owner === 1);
  const isWork = (step: Step): boolean =>
    pushedAreas(step).length > 0 ||
    step.commits.some((area) => isExternalService(area) || queues.includes(area));
  // Another write to the row that remains may well be about another field.
  const isMadeUpFor = ({ name, commits }: Step): boolean =>
    common(commits, done.writes).length > 0
      ? second.some((step) => step.name === name && step.commits.length > 0)
      : commits.every((area) => areasIn(second, 'commits').includes(area));
  const startsAnew = second.some(({ name, writes }) => name === done.name && writes.length > 0);
  return (
    !startsAnew &&
    common(done.writes, areasIn(second, 'reads')).length > 0 &&
    lost.every((step) => !isWork(step) && isMadeUpFor(step)) &&
    handsOutToken(followed, 1, done)
  );
}

/** Whether a response has a cookie, or a random value that is not from the data which `done` has written. */
export function handsOutToken(outcome: Outcome, side: Side, done: Step): boolean {
  const { body, setsCookie = false } = responseIn(outcome, side);
  const first = outcome.steps.find(({ name }) => name === done.name);
  const known = JSON.stringify([first?.text, first?.values, first?.rows]);
  const isRandom = (word: string): boolean =>
    looksGenerated(word) || /^(?=.*\d)(?=.*[a-z]).{8,}$/i.test(word);
  return (
    setsCookie ||
    valuesIn(body)
      .flatMap(wordsOf)
      .some((word) => isRandom(word) && !known.includes(word))
  );
}
