/** Ways to move a call or a request in time, each by any amount. */
import type { Request } from '../../../properties/programs/requests/requests.ts';
import { callsIn, type CallLines } from '../../../reports/programs/focus.ts';
import type { Line } from '../../../reports/programs/log/line.ts';
import { formatMoment } from '../../../reports/programs/moments.ts';
import type { Letters } from '../../../reports/programs/steps.ts';
import { preciseDuration } from '../../../reports/words/figures.ts';
import type { ExperimentRunner, ExperimentRun } from './experiment-runner.ts';
import { longer, withCallsAt, withCallsMoved, withHeldBack, type Setup } from './setup.ts';

/** Calls that are moved earlier still begin this long after the calls before them have ended. */
const gapLeftUs = 5_000;

export interface Shift {
  /** The line that is moved. */
  readonly line: Line;
  /** An amount after which the moved work is clear of all that it met. */
  readonly farUs: number;
  readonly apply: (setup: Setup, us: number) => Setup;
  readonly change: (us: number, letters: Letters) => string;
}

/** Work that a call leaves behind has ended by then. It is no round number, so that it fits no interval. */
export const quietUs = 1_370_000;
/** Long enough to overtake, and shorter than usual timeouts. */
const holdUs = 310_000;
/** Two calls that are closer than this cannot come much closer. */
const idleUs = 50_000;
const requestsMax = 6;
/** Only the last requests are compared with each other. */
const comparedMax = 200;

function nameOf({ strand, called }: Line, letters: Letters): string {
  const letter = letters.get(strand?.key ?? '');
  return letter === undefined ? `the call ${called!.functionName}()` : `call ${letter}`;
}

/** @param others the calls that move with it */
export function laterCall(
  call: CallLines,
  all: readonly CallLines[],
  others: readonly CallLines[] = [],
): Shift {
  const line = call.lines[0]!;
  const endUs = Math.max(
    call.fromUs,
    ...all.filter((one) => one !== call && !others.includes(one)).map(({ toUs }) => toUs),
  );
  return {
    line,
    farUs: endUs - call.fromUs + quietUs,
    apply: (setup, us) => withCallsMoved(setup, new Map([call, ...others].map((one) => [one.call, us]))),
    change: (us, letters) => `${nameOf(line, letters)} began ${preciseDuration(us)} later`,
  };
}

/** Closes the gap before a call, and keeps the order of all calls. Null if there is no gap. */
export function earlierCall(call: CallLines, all: readonly CallLines[]): Shift | null {
  const line = call.lines[0]!;
  const at = all.indexOf(call);
  const gapUs = call.fromUs - Math.max(0, ...all.slice(0, at).map(({ toUs }) => toUs));
  if (gapUs < idleUs) return null;
  return {
    line,
    farUs: gapUs - gapLeftUs,
    apply: (setup, us) => withCallsMoved(setup, new Map(all.slice(at).map((one) => [one.call, -us]))),
    change: (us, letters) => `${nameOf(line, letters)} began ${preciseDuration(us)} earlier`,
  };
}

/** All calls one after the other, in the order in which they began, with time for what each leaves behind. */
export function apart(setup: Setup, calls: readonly CallLines[]): Setup {
  let byUs = 0;
  const shifts = calls.map((call, i): [number, number] => {
    const before = calls[i - 1];
    if (before !== undefined) byUs += Math.max(0, before.toUs + quietUs - call.fromUs);
    return [call.call, byUs];
  });
  return withCallsMoved(setup, new Map(shifts));
}

/** All calls one after the other, in the order in which they ended. Null: they began in that order. */
export function apartByEnds(setup: Setup, calls: readonly CallLines[]): Setup | null {
  const byEnds = calls.toSorted((a, b) => a.toUs - b.toUs);
  if (byEnds.every((call, i) => call === calls[i])) return null;
  const startsUs = new Map<number, number>();
  let atUs = calls[0]!.fromUs;
  for (const { call, fromUs, toUs } of byEnds) {
    startsUs.set(call, atUs);
    atUs += toUs - fromUs + quietUs;
  }
  return longer(withCallsAt(setup, startsUs), atUs);
}

/**
 * A request arrives later. Its message has another number under other delays, so that run is needed first.
 */
export function laterRequest(runner: ExperimentRunner, line: Line): Shift {
  const { request, at } = line;
  const own = runner.base.log.filter(({ strand }) => strand !== null && strand.call === line.strand?.call);
  return {
    line,
    farUs: holdUs + (request?.causedBy.kind === 'call' ? Math.max(0, (own.at(-1)?.at ?? at) - at) : 0),
    apply: (setup, forUs) => {
      const message = messageOf(runner.run(setup), line.id);
      return message === null ? setup : withHeldBack(setup, { ...message, forUs });
    },
    change: (us, letters) => {
      const moment = runner.base.moments.get(line.id);
      return `${moment === undefined ? 'a request arrived' : formatMoment(moment, letters)} ${preciseDuration(us)} later`;
    },
  };
}

function messageOf(
  { log, record: { messages } }: ExperimentRun,
  id: string,
): { link: string; n: number } | null {
  const request = log.find((line) => line.id === id)?.request;
  if (request === undefined) return null;
  const { sent, asker, server, connection } = request;
  const candidates = messages.step.flatMap((step, i) =>
    step === sent && messages.to[i] === server && messages.label[i] === 'request' ? [i] : [],
  );
  // One event may send on several connections.
  const connections = new Set(
    log.flatMap(({ request: one }) => (one?.sent === sent && one.server === server ? [one.connection] : [])),
  );
  const message = candidates[[...connections].indexOf(connection)] ?? candidates[0];
  return message === undefined ? null : { link: `${asker}>${server}`, n: messages.number[message]! };
}

/**
 * Requests whose timing may matter within a call: those under way beside another one, and those of a client
 * after its first. The latest come first.
 */
export function racingRequests({ log, moments }: ExperimentRun): readonly Line[] {
  const lines = log
    .filter(
      ({ id, kind, request }) =>
        kind === 'request' && request!.facts.kind !== 'file' && moments.get(id)?.isInLoop === false,
    )
    .slice(-comparedMax);
  const isBelow = (one: Request, other: Request): boolean => one.above.includes(other.id);
  const endOf = ({ heard }: Request): number => (heard < 0 ? Infinity : heard);
  const isBeside = (a: Request, b: Request): boolean =>
    a !== b && a.sent < endOf(b) && b.sent < endOf(a) && !isBelow(a, b) && !isBelow(b, a);
  const firsts = new Set(callsIn(log).map((call) => call.lines.find(({ kind }) => kind === 'request')));
  const isOfClient = (line: Line): boolean => line.request!.causedBy.kind === 'call';
  const beside = lines.filter(({ request }) => lines.some((other) => isBeside(request!, other.request!)));
  const following = lines.filter((line) => isOfClient(line) && !firsts.has(line));
  const inOrder = [...beside.filter(isOfClient).reverse(), ...following.reverse(), ...beside.reverse()];
  return [...new Set(inOrder)].slice(0, requestsMax);
}
