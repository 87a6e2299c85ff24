/** Finds the lines to change, for the findings whose checks have seen no stack traces. */
import type { ObservationOf } from '../../core/observe.ts';
import { decidingLines, nearestCallersOf } from '../../properties/programs/requests/deciding-lines.ts';
import { wayTo } from '../../properties/programs/requests/plumbing.ts';
import { citesRaftMessages, type Finding, detailOf } from '../../properties/finding.ts';
import { plumbingOf, requestsOf, type Request } from '../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import type { PlacedMistake } from '../timeline/step.ts';
import { inSource } from './log/asking-lines.ts';
import { notedIn } from './log/noted.ts';
import { sendingLines } from './log/raft-messages.ts';
import type { RacingRequests } from '../../properties/programs/details.ts';

const SERVER_ERROR = 500;

/** Undefined: the steps of the timeline say as much. */
export function mistakeIn(record: RunRecord, finding: Finding): PlacedMistake | undefined {
  const { rule, about } = finding;
  const racing = detailOf(finding, 'lost-update')?.racing;
  if (racing !== undefined) return ofLostUpdate(record, racing);
  if (citesRaftMessages(finding)) return ofBreaches(record, finding);
  const ofCall = requestsOf(record).filter(
    ({ root }) => root.kind === 'call' && root.id === about?.operation,
  );
  const found =
    rule === 'server-error'
      ? ofServerError(record, ofCall, finding.topic ?? '')
      : rule === 'never-ends'
        ? ofHang(record, ofCall)
        : undefined;
  const places = found?.places.filter((place) => place !== '') ?? [];
  return found === undefined || places.length === 0
    ? undefined
    : { data: [], caller: finding.topic, ...found, places };
}

type Lines = Pick<PlacedMistake, 'places' | 'lines' | 'way'>;

/** The lines that sent the cited messages which break a rule of Raft, the earliest first. */
function ofBreaches(record: RunRecord, { evidence }: Finding): PlacedMistake | undefined {
  const sent = notedIn(record, 'raftSent');
  const lineOf = sendingLines(sent);
  const cited = evidence.flatMap(({ observation }) =>
    observation?.kind === 'raftSent' ? [observation['number']] : [],
  );
  const marked = sent.filter(({ number, breach }) => breach !== null && cited.includes(number));
  const places = [...new Set(marked.flatMap((one) => lineOf(one) ?? []))];
  return places.length === 0 ? undefined : { places, lines: places, data: [], way: [] };
}

function ofLostUpdate(record: RunRecord, racing: RacingRequests): PlacedMistake | undefined {
  const { data } = racing;
  const requests = requestsOf(record);
  const [read, write] = racing.requests.map((id) =>
    requests.find((one) => one.id === id && one.stack.length > 0),
  );
  if (read === undefined || write === undefined) return undefined;
  const { first, second, handler, lines, way } = decidingLines(
    read,
    write,
    plumbingOf(record),
    handlerOf(record, write.cause),
  );
  const caller = requests.find(({ id }) => id === write.cause)?.facts.shape;
  return { places: [...new Set([handler ?? second, second, first])], lines, data: [data], way, caller };
}

/** A gateway only passes an error on, so the innermost one counts. @param called the client's function */
function ofServerError(record: RunRecord, ofCall: readonly Request[], called: string): Lines | undefined {
  const failed = ofCall.filter(({ status = 0 }) => status >= SERVER_ERROR);
  const origin = failed.find(({ id }) => !failed.some(({ cause }) => cause === id));
  if (origin === undefined) return undefined;
  const last = ofCall.findLast(
    ({ cause, facts, taken }) => cause === origin.id && taken <= origin.answered && facts.isControl !== true,
  );
  const thrown = errorOf(record, origin, called);
  const isOfStep = last !== undefined && (last.answer === null || last.answerFacts?.error !== undefined);
  if (thrown !== undefined && (!isOfStep || thrown.isOwn)) return thrown.found;
  // A stub has no lines, so the line that has asked it counts.
  return (
    ofStep(record, last) ??
    ofHandler(record, origin) ??
    ofStep(record, origin.above.length > 0 ? origin : undefined)
  );
}

interface Thrown {
  readonly found: Lines;
  /** The engine threw it in the program's own code, so no failed step explains it. */
  readonly isOwn: boolean;
}

/** The last error of a request before its response. Without one, an error whose stack it has printed. */
function errorOf(record: RunRecord, { id, answered }: Request, called: string): Thrown | undefined {
  const isOfRequest = ({ cause, step }: { cause: string; step: number }): boolean =>
    cause === id && step <= answered;
  const seen = notedIn(record, 'errorSeen').filter(isOfRequest);
  const last = seen.find(({ error }) => error === seen.at(-1)?.error);
  // A handler of errors may have wrapped the first error of its event in a new one.
  const original = last && !isOfEngine(last) ? seen.find(({ step }) => step === last.step) : last;
  const printed = notedIn(record, 'errorPrinted').findLast(isOfRequest);
  const [printedAt = '', printedCaller = ''] = printed?.thrownAt ?? [];
  const {
    place,
    within,
    caller = '',
  } = original?.thrown ?? { place: printedAt, within: printed?.within ?? '', caller: printedCaller };
  const reached = seen.find((one) => one.error === original?.error && one.place !== '')?.place;
  const line = place || (reached ?? within);
  if (line === '') return undefined;
  const isOwn = original !== undefined && isOfEngine(original);
  const inSources = (...lines: string[]): readonly string[] =>
    [...new Set(lines)].filter((one) => one !== '').map((one) => inSource(record, one));
  // A helper throws on purpose, or gets an error from a package, when its caller has made a mistake.
  const places = inSources(line, isOwn ? '' : caller);
  // The errors of many routes reach one handler of errors, or leave a package at one line. A path may
  // have values, so the function stands for its route.
  const route = place === '' ? [called] : [];
  const wrapped = original === last ? [] : inSources(last?.thrown.place ?? '');
  return { found: { places, lines: [...places, ...wrapped, ...route], way: [] }, isOwn };
}

function isOfEngine({ by, thrown }: ObservationOf<'errorSeen'>): boolean {
  return thrown.place !== '' && thrown.within === '' && by !== 'throw';
}

/** A handler that waits for no response has forgotten its own, or waits for something in its memory. */
function ofHang(record: RunRecord, ofCall: readonly Request[]): Lines | undefined {
  const waiting = ofCall.findLast(({ answer }) => answer === null);
  const handler = waiting && ofHandler(record, waiting);
  if (handler === undefined) return undefined;
  const last = ofStep(
    record,
    ofCall.findLast(({ cause }) => cause === waiting?.id),
  );
  // The handler comes first. Its last step tells where it waits.
  return {
    ...handler,
    places: [...handler.places, ...(last?.places ?? [])],
    lines: [...handler.lines, ...(last?.lines ?? [])],
  };
}

function ofStep(record: RunRecord, request: Request | undefined): Lines | undefined {
  const plumbing = plumbingOf(record);
  const asker = request && plumbing.askerOf(request.stack);
  if (request === undefined || asker === undefined) return undefined;
  return {
    places: plumbing.askingLinesOf(request.stack),
    lines: nearestCallersOf(request, plumbing),
    way: wayTo(asker, request.stack, plumbing),
  };
}

function ofHandler(record: RunRecord, { id }: Request): Lines | undefined {
  const handler = handlerOf(record, id);
  return handler === '' ? undefined : { places: [handler], lines: [handler], way: [] };
}

/** The last one that has begun counts, because middleware comes first. Empty: unknown. */
function handlerOf(record: RunRecord, request: string): string {
  return notedIn(record, 'handlerRan').findLast(({ cause }) => cause === request)?.place ?? '';
}
