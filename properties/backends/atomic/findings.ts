/** Puts the findings of trials into words. */
import { dataOfKey } from '../../../core/text/shapes.ts';
import { assert } from '../../../core/assert.ts';
import { decidingLines, type Deciding } from '../../programs/requests/deciding-lines.ts';
import type { Mistake } from '../../data/mistake.ts';
import { isOwn, Plumbing } from '../../programs/requests/plumbing.ts';
import { cut, shortLinesOf, type TrialReport } from '../data/trial-report.ts';
import type { Evidence, Violation } from '../../finding.ts';
import { wholeText } from '../../programs/requests/requests.ts';
import type { HalfDone } from './all-or-nothing.ts';
import { shownArea } from './areas.ts';
import { causedSteps, type Outcome, type OwnedStep } from './outcome.ts';
import type { Race } from './race.ts';
import { racingSteps } from './racing-steps.ts';
import type { Roles } from './roles.ts';
import { isWrite, type Step } from './steps.ts';
import { isLoss, type Row } from './table.ts';

/** A request, for people. */
export interface Shown {
  /** `POST /orders/*` */
  readonly route: string;
  /** With its arguments. */
  readonly text: string;
  /** The client's function that has sent it. */
  readonly call: string;
}

export interface Described {
  readonly violation: Violation & { readonly subject: string; readonly mistake: Mistake };
  /** The text that names this finding in `except` and in `rule`. */
  readonly name: string;
}

/** `none`: neither request says who sends it. */
export type Users = 'one' | 'two' | 'none';

interface RaceWords {
  /** Whether the requests went to two replicas. */
  readonly onTwo: boolean;
  readonly users: Users;
  readonly queues: readonly string[];
  readonly unknownReaders?: Roles['unknownReaders'];
  /** A has lost a race against a third request before. */
  readonly hasLost?: boolean;
  /** For participants that are not just two requests, or another rule. */
  readonly own?: OwnWords;
}

interface OwnWords {
  readonly rule: string;
  readonly name: string;
  readonly message: string;
  /** By side: what it is, if it is no request. */
  readonly nouns?: readonly (string | undefined)[];
}

interface HalfDoneWords {
  readonly isRepeatable: boolean;
  /** The route that has given the caller a new token in place of the lost one. */
  readonly reissuer: string | undefined;
  readonly roles: Roles;
}

const ROUTES_MAX = 3;
const userWords = { one: 'by the same user', two: 'by another user', none: 'also without a login' };
const NOWHERE: Deciding = { first: '', second: '', lines: [], way: [] };

/** The same text for the findings of one mistake, within one version of the code. */
export function keyOfMistake({ lines, data }: Mistake): string {
  return [...lines, ...data].join(' ');
}

export function nameOfPair(a: string, b: string): string {
  return `${a} + ${b}`;
}

export function nameOfSingle(route: string): string {
  return `${route} alone`;
}

export function describeRace(
  [a, b]: readonly [Shown, Shown],
  race: Race,
  together: Outcome,
  { onTwo, users, queues, own, unknownReaders, hasLost = false }: RaceWords,
): Described {
  const name = own?.name ?? nameOfPair(a.route, b.route);
  const steps = racingSteps(together, race.orders, queues);
  const deciding = steps === null ? NOWHERE : decidingOf(...steps, together.steps);
  const { first: readAt, second: writeAt, handler = handlerOf(together, deciding) } = deciding;
  const mistake = { ...mistakeOf(deciding, dataOfRace(race, steps), name), caller: a.route };
  const requestOf = (side: number): Pick<TrialReport['requests'][number], 'noun' | 'response'> => {
    const noun = own?.nouns?.[side];
    return noun === undefined ? { response: responseText(together, side) } : { noun };
  };
  const remarks = [
    ...(own?.nouns === undefined ? [userWords[users]] : []),
    ...(onTwo ? ['on another replica'] : []),
  ];
  const trial: TrialReport = {
    requests: [
      { name: 'A', remark: '', text: a.text, ...requestOf(0) },
      { name: 'B', remark: remarks.join(', '), text: b.text, ...requestOf(1) },
    ],
    steps: steps === null ? [] : stepsOfRace(...steps, deciding),
    way: deciding.way,
    runs: ['together', 'A then B', 'B then A'],
    rows: race.rows.map(({ label, cells }) => ({ label, cells })),
    notes: [...(steps === null ? ['A and B are sent at the same moment.'] : []), ...race.links],
  };
  const [place, earlierPlace] = new Set([handler, writeAt, readAt].filter((line) => line !== ''));
  return {
    name,
    violation: {
      rule: own?.rule ?? 'race',
      subject: `${name} ${keyOfMistake(mistake)}`,
      mistake,
      ...(place !== undefined && { place }),
      ...(earlierPlace !== undefined && { earlierPlace }),
      ...(!race.differing.some(isLoss) && { isMinor: true }),
      cause: `Fails when ${overlapOf(readAt, writeAt)}. Passes when B runs before or after A.`,
      message:
        own?.message ??
        `${messageOfRace(a, b, race, together, unknownReaders)}${hasLost ? ' A has lost a race against a third request before.' : ''}`,
      evidence: (steps ?? causedSteps(together).slice(-1)).map(evidenceOf),
      detail: { kind: 'trial', trial },
      details: shortLinesOf(trial),
    },
  };
}

export function dataOfRace({ differing }: Race, steps: readonly [Step, Step] | null): readonly string[] {
  return differing.length > 0 ? differing.map((row) => row.data) : writtenBy(steps?.[1]);
}

export function responseText({ responses }: Outcome, side: number): string {
  return `${responses[side]?.status} ${responses[side]?.body}`.trim();
}

function messageOfRace(
  a: Shown,
  b: Shown,
  { differs, failed }: Race,
  together: Outcome,
  unknownReaders: Roles['unknownReaders'],
): string {
  const both = a.route === b.route ? `Two requests ${a.route} at once` : `${a.route} and ${b.route} at once`;
  const [statusA, statusB] = together.responses.map((response) => response?.status);
  assert(statusA !== undefined && statusB !== undefined, 'both requests of a race were sent');
  const got = statusA === statusB ? `both get ${statusA}` : `get ${statusA} and ${statusB}`;
  if (failed !== undefined || differs === 'error')
    return `${both} ${got}. ${errorWords(failed === 0 ? 'A' : 'B', differs)}`;
  return {
    responses: `${both} ${got}. Neither order of the two gives these responses.`,
    repeat: `${both} ${got}. Neither order gives these responses, but the data is that of one order.`,
    read: `${both} leave data that neither order of the two leaves.`,
    unread: `${both} leave data that neither order of the two leaves. ${unreadWords('that data', unknownReaders)}`,
    bookkeeping: `${both} leave a number that neither order of the two leaves. It may be a version or a duration.`,
  }[differs];
}

/** Says that no request reads some data, but only if every route has worked. */
export function unreadWords(data: string, unknownReaders: readonly string[] = []): string {
  if (unknownReaders.length === 0) return `No request reads ${data}.`;
  const more = unknownReaders.length - ROUTES_MAX;
  const routes = `${unknownReaders.slice(0, ROUTES_MAX).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
  return `It is unknown whether a request reads ${data}. ${routes} never worked, and may read it.`;
}

/** @param who has failed only beside the other participant */
export function errorWords(who: string, differs: Race['differs']): string {
  return `${who} fails in neither order of the two. It leaves ${differs === 'error' ? 'nothing' : 'data'} behind.`;
}

function stepsOfRace(first: OwnedStep, second: OwnedStep, deciding: Deciding): TrialReport['steps'] {
  const actor = second.owner === 'job' ? "A's job" : 'A';
  const isOne = first === second;
  return [
    {
      ...stepOf(`${actor} ${first.isLookup || isOne ? 'reads' : 'writes'}`, deciding.first, first),
      ...(deciding.check !== undefined && { inner: deciding.check }),
    },
    stepOf(
      `B runs, then ${actor} ${isOne || isWrite(second) ? 'writes' : 'goes on'}`,
      deciding.second,
      second,
    ),
  ];
}

function overlapOf(readAt: string, writeAt: string): string {
  if (readAt === '' || writeAt === '') return 'A and B overlap';
  return readAt === writeAt
    ? `B runs while A is at ${readAt}`
    : `B runs while A is between ${readAt} and ${writeAt}`;
}

/** A race in the memory of a program may have no step. */
function handlerOf({ handlers = [] }: Outcome, { second }: Deciding): string {
  return second === '' ? (handlers[0] ?? '') : '';
}

/** @param fault the rest of a sentence that begins with "If": `shop-1 crashes` */
export function describeHalfDone(
  request: Shown,
  halfDone: HalfDone,
  fault: string,
  { isRepeatable, reissuer, roles }: HalfDoneWords,
): Described {
  const { differs, done, missing, rows, steps } = halfDone;
  const deciding = decidingOf(done, missing ?? done, steps);
  const doneAt = deciding.first;
  const missingAt = missing === null || deciding.second === doneAt ? '' : deciding.second;
  const name = nameOfSingle(request.route);
  const data = [done, missing].flatMap(writtenBy);
  const mistake = { ...mistakeOf(deciding, data, name), caller: request.route };
  const what =
    differs === 'mail'
      ? 'sends too few or too many mails'
      : 'makes only some of its writes. Nothing finishes, undoes or marks it';
  const finisher = isRepeatable ? 'a repeat' : reissuer;
  const unread = halfDone.isRestUnread === true ? 'the data that remains' : 'the missing data';
  const excuse =
    finisher !== undefined
      ? ` But its caller sees a failure, and ${finisher} finishes it.`
      : differs === 'unread'
        ? ` ${unreadWords(unread, roles.unknownReaders)}`
        : '';
  const trial: TrialReport = {
    requests: [{ name: '', remark: '', text: request.text }],
    steps: [
      stepOf('It writes', doneAt, done),
      ...(missing === null ? [] : [stepOf('It never writes', deciding.second, missing)]),
    ],
    way: deciding.way,
    runs: ['with the fault', 'not sent', 'completed'],
    rows: rows.map(({ label, cells }) => ({ label, cells })),
    notes: [],
  };
  return {
    name,
    violation: {
      rule: 'half-done',
      subject: `${name} ${keyOfMistake(mistake)}`,
      mistake,
      ...(doneAt !== '' && { place: deciding.handler ?? doneAt }),
      ...(!rows.some(isLoss) && { isMinor: true }),
      cause: `Fails when ${fault}${doneAt === '' ? '' : ` after ${doneAt}`}${missingAt === '' ? '' : `, so that ${missingAt} never writes`}. Passes without that fault.`,
      about: { function: request.call },
      message: `If ${fault}, ${request.route} ${what}.${excuse}`,
      evidence: [evidenceOf(done)],
      detail: { kind: 'trial', trial },
      details: shortLinesOf(trial),
    },
  };
}

/** The facts of a finding that two steps explain. */
export interface TwoSteps extends Pick<TrialReport, 'requests' | 'runs'> {
  readonly rule: string;
  readonly name: string;
  readonly route: string;
  readonly message: string;
  /** Gets the lines of the steps, each as ` at shop.ts:14` or empty. */
  readonly cause: (first: string, second: string) => string;
  /**
   * Each with the words before its line. The finding points at the first, by default. Empty: no step is
   * known.
   */
  readonly steps: readonly [] | readonly [ShownStep, ShownStep];
  readonly pointsAtSecond?: boolean;
  /** Steps that only the reader needs. They stand between the two. */
  readonly between?: readonly ShownStep[];
  /** The two are of different requests, so their stacks need not meet. */
  readonly areApart?: boolean;
  /** Another step of the function that has asked for the first. It tells that function from a helper. */
  readonly neighbour?: Step | undefined;
  /** The line of the second step, if the caller knows it better. */
  readonly secondLine?: string | undefined;
  /** Only this step tells the mistake from others. The two then count as apart. */
  readonly isKnownBy?: 'first' | 'second';
  /** The line to point at if no step has one. */
  readonly place?: string | undefined;
  readonly outcome: Outcome;
  readonly rows: readonly Row[];
}

type ShownStep = readonly [what: string, step: Step];

export function describeTwoSteps(facts: TwoSteps): Described {
  const { rule, name, route, message, requests, runs, rows, outcome, between = [] } = facts;
  const [first, second] = facts.steps;
  const lineOf = (step: Step): Deciding => decidingOf(step, step, outcome.steps);
  const decide = ([, step]: ShownStep, [, other]: ShownStep): Deciding => {
    if (facts.areApart !== true && facts.isKnownBy === undefined)
      return decidingOf(step, other, outcome.steps);
    const { first: line, way, lines } = lineOf(step);
    const more = lineOf(other);
    return {
      first:
        facts.neighbour === undefined ? line : (ownLineBeside(step, facts.neighbour, outcome.steps) ?? line),
      second: facts.secondLine ?? more.first,
      way,
      lines: { first: lines, second: more.lines, both: [...new Set([...lines, ...more.lines])].sort() }[
        facts.isKnownBy ?? 'both'
      ],
    };
  };
  const deciding = first === undefined || second === undefined ? NOWHERE : decide(first, second);
  const data = rows.flatMap((row) => (row.data === '' ? [] : [row.data]));
  const mistake = { ...mistakeOf(deciding, data, name), caller: route };
  const told =
    first === undefined || second === undefined
      ? []
      : [
          stepOf(first[0], deciding.first, first[1]),
          ...between.map(([what, step]) => stepOf(what, lineOf(step).first, step)),
          stepOf(second[0], deciding.second, second[1]),
        ];
  const trial: TrialReport = {
    requests,
    steps: told,
    way: [],
    runs,
    rows: rows.map(({ label, cells }) => ({ label, cells })),
    notes: [],
  };
  const both = [deciding.first, deciding.second];
  const lines = [
    ...(facts.pointsAtSecond === true ? both.toReversed() : both),
    facts.place ?? handlerOf(outcome, deciding),
  ];
  const [place, earlierPlace] = new Set(lines.filter((line) => line !== ''));
  const at = (line: string): string => (line === '' ? '' : ` at ${line}`);
  return {
    name,
    violation: {
      rule,
      subject: `${name} ${keyOfMistake(mistake)}`,
      mistake,
      ...(place !== undefined && { place }),
      ...(earlierPlace !== undefined && { earlierPlace }),
      cause: facts.cause(at(deciding.first), at(deciding.second)),
      message,
      evidence: facts.steps.map(([, step]) => evidenceOf(step)).sort((a, b) => a.at - b.at),
      detail: { kind: 'trial', trial },
      details: shortLinesOf(trial),
    },
  };
}

/** @param all the evidence of what is plumbing */
function decidingOf(first: Step, second: Step, all: readonly Step[]): Deciding {
  const plumbing = new Plumbing(all);
  // Known findings are stored by these lines, so they come from the steps' own stacks.
  const { lines } = decidingLines(first, second, plumbing, second.handler);
  const early = withCaller(first, all);
  const late = withCaller(second, all);
  const shown = decidingLines(early, late, plumbing, second.handler);
  return { ...shown, lines, first: shown.first || early.place, second: shown.second || late.place };
}

/**
 * A step that has waited for a new connection may have only the driver on its stack. The same step of another
 * request then shows its line. Without one, the handler of the route is the nearest line that is known.
 */
function withCaller(step: Step, all: readonly Step[]): Step {
  const { name, stack, handler } = step;
  if (stack.length === 0 || stack.some((frame) => isOwn(frame) || frame.owner !== stack[0]?.owner))
    return step;
  const twin = all.find((other) => other.name === name && other.stack.some(isOwn));
  return twin ?? (handler === '' ? step : { ...step, stack: [], place: handler });
}

function ownLineBeside(step: Step, neighbour: Step, all: readonly Step[]): string | undefined {
  const { first } = decidingOf(step, neighbour, all);
  return step.stack.find(({ line, owner }) => line === first && owner === '')?.line;
}

/** Without both lines, other requests may have the same steps. So only its own routes share the mistake. */
function mistakeOf({ first, second, lines, way }: Deciding, data: readonly string[], name: string): Mistake {
  const isKnown = first !== '' && second !== '';
  return {
    lines: isKnown ? lines : [name],
    data: [...new Set(data)].sort(),
    way,
  };
}

function writtenBy(step: Step | null | undefined): readonly string[] {
  if (step == null) return [];
  return step.keys.length > 0 ? step.keys.map(({ key }) => dataOfKey(key)) : step.writes.map(shownArea);
}

function stepOf(what: string, place: string, step: Step): TrialReport['steps'][number] {
  const isInPackage = step.stack.some(({ line, owner }) => line === place && owner !== '');
  return { what, place, isInPackage, text: wholeText(step) };
}

function evidenceOf({ takenUs, server, text, request }: Step): Evidence {
  return {
    at: takenUs,
    node: server,
    text: `got ${cut(text)}`,
    observation: { kind: 'requestTaken', request },
  };
}
