/** Requests as entries: who asked whom, what the answer was, and what became of it. */
import type { ObservationOf } from '../../../core/observe.ts';
import { isBinary } from '../../../core/text/is-binary.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import { commitsConnection, type Request } from '../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { instant, preciseDuration } from '../../words/figures.ts';
import { oneLine } from '../../words/observation-words.ts';
import { ellipsized } from '../../../core/text/cut-apart.ts';
import type { DispensableParts } from '../../timeline/step.ts';
import { answerOf, requestWords } from '../request-words.ts';
import { described, type Described, type Draft } from './line.ts';
import { askerName } from './processes.ts';
import { actsAtEnd, holderWords, stoppedIn, type Stopped } from './statements.ts';
import { requestsAtEnd, wholeRun } from './whole-run.ts';

const answerMax = 140;
/** A wait that is longer than this is worth a word. */
const slowUs = 20_000;
const finalUs = 500_000;

const stubDid = {
  error: 'The stub failed it on purpose, and did not execute it',
  'lost-answer': 'The stub executed it, and lost the response on purpose',
  'late-answer': 'The stub executed it, and answered late on purpose',
} as const;

const ERROR_STATUS_MIN = 400;

/** @param notes by request: sentences that follow its text */
export function requestEntries(
  record: RunRecord,
  requests: readonly Request[],
  notes: ReadonlyMap<string, string>,
): readonly Draft[] {
  const failed = new Map<string, string>();
  for (const { observation } of record.observations) {
    if (observation.kind !== 'stubFailed') continue;
    const { request, how } = observation as ObservationOf<'stubFailed'>;
    failed.set(request, stubDid[how]);
  }
  const stateful = new Set(requests.filter(({ facts }) => facts.bindsConnection === true).map(linkOf));
  const stops = stoppedIn(record, requests);
  const raced = new Set([...stops].flatMap(([id, { rival }]) => (rival === undefined ? [] : [id, rival])));
  const atEnd = requestsAtEnd(record);
  return withoutQueued(requests).flatMap((request) => {
    const final = atEnd.get(request.id);
    if (final === undefined) return [];
    const stop = stops.get(request.id);
    const sentences = [stop?.meanwhile, notes.get(request.id), failed.get(request.id)].filter(
      (one) => one != null,
    );
    const entries = entriesOf(
      record,
      request,
      final,
      stateful.has(linkOf(request)),
      sentences.map((one) => `. ${one}`).join(''),
    );
    const begins = stop?.how == null || request.answer === null ? [] : [beginningOf(record, request, stop)];
    const marks = {
      ...(failed.has(request.id) && { isBad: true }),
      ...((final.answered !== request.answered || final.heard !== request.heard) && {
        endsLater: true as const,
      }),
      ...(raced.has(request.id) && { hasRaced: true as const }),
    };
    return [...begins, ...entries].map((one) => ({ ...one, ...marks }));
  });
}

/** The beginning is no request of its own: other runs of an experiment need not have it. */
function beginningOf(record: RunRecord, request: Request, { step, observed, how }: Stopped): Draft {
  const { seq, at, host, place, within } = aboutRequest(record, request, step, request.answer);
  return {
    kind: 'detail',
    seq,
    at,
    order: observed,
    host,
    cause: request.id,
    ...(place !== undefined && { place }),
    ...(within !== undefined && { within }),
    text: `began for ${askerWords(record, request, false).asker}: ${requestWords(request)}. It ${how!}`,
  };
}

function linkOf({ asker, server }: Request): string {
  return `${asker} ${server}`;
}

/** Queued commands run in one step, so they become a part of their commit. */
function withoutQueued(requests: readonly Request[]): readonly Request[] {
  const open = new Map<string, Request[]>();
  const left = new Map(requests.map((one) => [one.id, one]));
  for (const one of requests) {
    if (one.facts.kind !== 'command') continue;
    const connection = `${linkOf(one)} ${one.connection}`;
    const queued = open.get(connection);
    if (one.facts.transaction === 'begin') open.set(connection, [one]);
    else if (one.answerFacts?.isQueued === true) queued?.push(one);
    else if (queued !== undefined && one.facts.transaction === 'commit') {
      for (const { id } of queued) left.delete(id);
      left.set(one.id, { ...one, text: [...queued, one].map((part) => requestWords(part)).join('; ') });
      open.delete(connection);
    }
  }
  return [...left.values()];
}

/** @param final the request as it was at the end of the whole run */
function entriesOf(
  record: RunRecord,
  request: Request,
  final: Request,
  isStateful: boolean,
  note: string,
): readonly Draft[] {
  const { facts, taken, answered, observed, answerObserved = observed } = request;
  const { at } = record.steps;
  const answer = answerWords(request);
  const { asker, dispensable } = askerWords(record, request, isStateful);
  const words = requestWithHeaders(request);
  const end = (request.stopped && request.ran) ?? { step: answered, observed: answerObserved };
  const entry = (kind: Draft['kind'], isAnswer: boolean, said: Pick<Draft, 'text' | 'arrow'>): Draft => ({
    ...aboutRequest(record, request, isAnswer ? end.step : taken, answer),
    kind,
    order: isAnswer ? end.observed : observed,
    ...said,
    gist: facts.kind === 'http' && kind === 'request' ? words : `${words} → ${answer}`,
  });
  if (facts.kind === 'file') return [entry('request', false, { text: `${fileWords(request)}${note}` })];
  const got = (rest: string): Described =>
    described(`got from ${asker}`, {
      from: request.asker,
      to: request.server,
      kind: 'request',
      text: words + rest,
    });
  const response = (opening: string, text: string): Described =>
    described(opening, { from: request.server, to: request.asker, kind: 'response', text });
  if (answer === null) {
    const silence = silenceOf(wholeRun(record), final);
    return [{ ...entry('request', false, got(`, and ${silence}${note}`)), dispensable }];
  }
  const waitedUs = at[answered]! - at[taken]!;
  const isSlow = waitedUs > slowUs;
  const fate = fateOf(wholeRun(record), final);
  if (facts.kind !== 'http') {
    const after = isSlow ? `, after ${preciseDuration(waitedUs)}${lockWords(record, request)}` : '';
    // A request that waits for a lock, for data or for an fsync takes effect when it is answered.
    const hasWaited = isSlow || actsAtEnd(request) || commitsConnection(request) || facts.blocks === true;
    const said = response(`answered ${asker}${after}`, `${words} → ${answer}${fate}${note}`);
    const failed = request.answerFacts?.error !== undefined && { failedRequest: words };
    return [{ ...entry('request', hasWaited, said), dispensable: { ...dispensable, ...failed } }];
  }
  const when = isSlow ? `, answered at ${instant(at[answered]!)}` : '';
  const short = words.split(' ', 2).join(' ');
  return [
    {
      ...entry('request', false, got(note)),
      withAnswer: got(` → ${answer}${when}${fate}${note}`),
      dispensable,
    },
    entry('answer', true, response(`answered ${askerName(record, request)}`, `${short} → ${answer}${fate}`)),
  ];
}

function aboutRequest(
  { steps }: RunRecord,
  request: Request,
  step: number,
  answer: string | null,
): Omit<Draft, 'kind' | 'order' | 'text'> {
  const { id, asker, server, place, within, wrapper, facts, cause, isRoutine = false } = request;
  return {
    seq: steps.seq[step]!,
    at: steps.at[step]!,
    host: server,
    peer: asker,
    peerSubprocess: request.askerSubprocess,
    cause: facts.kind === 'file' ? cause : id,
    request,
    isRoutine,
    ...(step === request.taken && request.sent >= 0 && { sentIn: steps.seq[request.sent]! }),
    isBad: hasFailed(request, answer),
    ...(place !== '' && { place }),
    ...(within !== undefined && { within }),
    ...(wrapper !== undefined && { wrapper }),
  };
}

function hasFailed({ facts, answerFacts, status = 0 }: Request, answer: string | null): boolean {
  if (facts.kind === 'file') return false;
  if (answer === null) return true;
  return facts.kind === 'http' ? status >= ERROR_STATUS_MIN : answerFacts?.error !== undefined;
}

/** `api, sent at 1.204 s`, or `api (connection 2, in a transaction)`. */
function askerWords(
  record: RunRecord,
  request: Request,
  isStateful: boolean,
): { readonly asker: string; readonly dispensable: DispensableParts } {
  const { asker, askerSubprocess, sent, taken, facts, connection, inTransaction } = request;
  const { at } = record.steps;
  const isOnConnection = facts.hasConnectionTransactions === true;
  const isInSession = !isOnConnection && inTransaction === true;
  const namesConnection = (isOnConnection || isStateful) && !isInSession && connection !== undefined;
  const details = [
    ...(askerSubprocess === undefined ? [] : [askerSubprocess]),
    ...(namesConnection ? [`connection ${connection}`] : []),
    ...(isInSession ? ['in a transaction'] : []),
    ...(namesConnection && isOnConnection
      ? [inTransaction === true ? 'in a transaction' : 'no transaction']
      : []),
  ];
  const when = sent >= 0 && at[taken]! - at[sent]! > slowUs ? `, sent at ${instant(at[sent]!)}` : '';
  const inParentheses = details.length === 0 ? '' : ` (${details.join(', ')})`;
  return {
    asker: `${hostName(asker, record)}${inParentheses}${when}`,
    dispensable: {
      // The name of a subprocess must stay, because it says who sent the request.
      ...(namesConnection && askerSubprocess === undefined && { connection: inParentheses }),
      ...(when !== '' && { sentAt: when }),
    },
  };
}

function requestWithHeaders(request: Request): string {
  // The parts of a commit that stands for its queued commands are short already.
  const isJoined = request.facts.kind === 'command' && request.facts.transaction === 'commit';
  const words = isJoined ? ellipsized(request.text, 2 * answerMax) : requestWords(request);
  return request.headers === undefined ? words : `${words} [${request.headers}]`;
}

function answerWords(request: Request): string | null {
  const answer = answerOf(request);
  if (answer === null) return null;
  // Express adds a weak ETag to every answer.
  const headers = request.answerHeaders?.replace(/(^|, )etag: W\/"[^"]*"/, '').replace(/^, /, '') ?? '';
  return `${ellipsized(answer, answerMax)}${headers === '' ? '' : ` [${headers}]`}`;
}

function lockWords(record: RunRecord, request: Request): string {
  const holders = holderWords(record, request);
  return holders === '' ? '' : ` behind a lock of ${holders}`;
}

/** Shortly before the end of a run, an answer may still come. */
function isFinal({ steps, untilUs }: RunRecord, since: number): boolean {
  return untilUs - steps.at[since]! > finalUs;
}

/** Says what became of a request that has no answer within the timeline. */
function silenceOf(record: RunRecord, { answer, answered, taken }: Request): string {
  if (answer !== null) return `answered it later, at ${instant(record.steps.at[answered]!)}`;
  return isFinal(record, taken) ? 'did not answer' : 'had not answered yet';
}

/** Says what became of an answer, if it did not simply arrive. */
function fateOf(record: RunRecord, request: Request): string {
  const { answered, heard, cancelled } = request;
  const { at } = record.steps;
  const name = askerName(record, request);
  if (cancelled !== undefined) return `; ${name} gave up at ${instant(at[cancelled]!)}`;
  if (heard < 0 && isFinal(record, answered)) return `; ${name} never got this response`;
  if (heard < 0)
    return record.untilUs - at[answered]! > slowUs ? `; ${name} had not got this response yet` : '';
  return at[heard]! - at[answered]! > slowUs ? `; ${name} got it at ${instant(at[heard]!)}` : '';
}

const pastTenses: { readonly [verb: string]: string } = {
  write: 'wrote',
  change: 'changed',
  remove: 'removed',
  rename: 'renamed',
};

/** `read /stock.json: {"soap":3}` */
function fileWords({ facts: { name }, text, answer }: Request): string {
  const what = (pastTenses[name] ?? name) + text.slice(name.length);
  return answer === null || isBinary(answer.slice(0, answerMax))
    ? what
    : `${what}: ${ellipsized(oneLine(answer), answerMax)}`;
}
