/** The options of `atomicCalls()`. */
import { inspect } from 'node:util';
import { shownArea } from '../../../../properties/backends/atomic/areas.ts';
import { nameOfSingle } from '../../../../properties/backends/atomic/findings.ts';
import { patternOf } from '../../../../properties/programs/patterns.ts';
import { checkOptions } from '../../../engine/author/check-options.ts';
import { ScenarioError } from '../../../engine/input/scenario-error.ts';
import type { Request } from './trial.ts';
import { optional } from '../../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../../sim/faults/nemesis/option-schema.ts';

const KIND_NAMES = [
  'race',
  'half-done',
  'own-work',
  'timers',
  'start-ups',
  'stale-reads',
  'other-users',
  'pools',
  'bursts',
  'redeliveries',
  'deadlocks',
] as const;

/** Each request of a ladder gets a number of four digits. */
const EFFORT_MAX = 8;

/** A kind of trial of `atomicCalls()`. */
export type KindName = (typeof KIND_NAMES)[number];

const atomicCallsOptions = {
  /**
   * What to accept or leave out. Each violation prints the text that accepts it. A text is a route or a
   * client function (`POST /likes`), a pair (`POST /likes + DELETE /posts/*`), the partial writes of a route
   * (`POST /orders alone`), a table, a key or a stub (`audit_log`, `views:*`), or a column (`posts.views`).
   * With data after a colon, it accepts only the race in that data (`POST /likes + POST /likes: posts
   * likes`).
   */
  except: optional<readonly string[]>(checkTexts),
  /** Also compares the bodies of responses: of all routes, or of these. Default: only their statuses. */
  bodies: optional<boolean | readonly string[]>(checkTexts),
  /** Turns warnings into violations: all with `true`, or those of the listed routes, functions and pairs. */
  rule: optional<boolean | readonly string[]>(checkTexts),
  /** Kinds of trials to leave out, such as `['start-ups']`. A wrong name prints the valid ones. */
  skip: optional<readonly KindName[]>(checkSkip),
  /** Multiplies all caps on the search: a whole number from 1 to 8 (default 1). */
  effort: optional<number>(checkEffort),
};

/** Options of `atomicCalls()`. In their texts, `*` stands for any text. */
export interface AtomicCallsOptions extends OptionsOf<typeof atomicCallsOptions> {}

/** The options on which a survey depends. */
export type SurveyOptions = { readonly [Name in 'bodies' | 'skip' | 'effort']: AtomicCallsOptions[Name] };

export interface Settings {
  /** Whether `except` has the name of a subject, or a route or a function of its requests. */
  readonly exceptsSubject: (name: string, requests: readonly Pick<Request, 'route' | 'call'>[]) => boolean;
  /** @param data as in `Mistake` */
  readonly exceptsFinding: (name: string, data: readonly string[]) => boolean;
  /** Whether the warning `halfDone` excepts this function, or one of the areas that it writes. */
  readonly mayBeHalfDone: (call: string, areas: readonly string[]) => boolean;
  readonly exceptsData: (name: string) => boolean;
  readonly comparesBody: (request: Request) => boolean;
  readonly skips: (kind: KindName) => boolean;
  readonly effort: number;
  readonly hasRules: boolean;
  /** @param names of a warning, and of its routes */
  readonly isRule: (names: readonly string[]) => boolean;
}

/** @throws ScenarioError */
export function checkAtomicOptions(options: AtomicCallsOptions): void {
  checkOptions('atomicCalls()', options, atomicCallsOptions);
}

function checkEffort(effort: number): void {
  if (!Number.isInteger(effort) || effort < 1 || effort > EFFORT_MAX)
    throw new ScenarioError(
      `effort of atomicCalls() takes a whole number from 1 to ${EFFORT_MAX}; got ${inspect(effort)}.`,
      'Write effort: 2.',
    );
}

function checkSkip(skip: readonly KindName[]): void {
  if (!Array.isArray(skip) || skip.some((kind: KindName) => !KIND_NAMES.includes(kind)))
    throw new ScenarioError(
      `skip of atomicCalls() takes a list of these kinds: ${KIND_NAMES.join(', ')}; got ${inspect(skip)}.`,
      "Write skip: ['start-ups'].",
    );
}

function checkTexts(value: unknown, name: string): void {
  const isTexts = Array.isArray(value) && value.every((text) => typeof text === 'string');
  const takesBoolean = name !== 'except';
  if (isTexts || (takesBoolean && typeof value === 'boolean')) return;
  throw new ScenarioError(
    `${name} of atomicCalls() takes ${takesBoolean ? 'true, false or ' : ''}a list of texts; got ${inspect(value)}.`,
    `Write ${name}: ['POST /orders'].`,
  );
}

/** @param halfDone the exceptions of the warning `halfDone`, which also hold here */
export function settingsOf(
  { except = [], bodies = false, rule = false, skip = [], effort = 1 }: AtomicCallsOptions,
  halfDone: readonly string[],
): Settings {
  const isOfSubject = (text: string): boolean => text.includes(' + ') || text.endsWith(nameOfSingle(''));
  const excepts = matcherOf(except.filter((text) => !isOfSubject(text)));
  const exceptsName = findingMatcherOf(except.filter(isOfSubject));
  const isExempt = matcherOf(halfDone);
  const hasBody = matcherOf(bodies);
  const isRule = matcherOf(rule);
  return {
    exceptsSubject: (name, requests) =>
      requests.some(({ route, call }) => excepts(route) || excepts(call)) ||
      inBothOrders(name).some(exceptsName),
    exceptsFinding: (name, data) =>
      inBothOrders(name)
        .flatMap((own) =>
          except.flatMap((text) =>
            text.startsWith(`${own}: `) ? [text.slice(own.length + 2).split(', ')] : [],
          ),
        )
        .some((accepted) => data.length > 0 && data.every((part) => accepted.includes(part))),
    mayBeHalfDone: (call, areas) => [call, ...areas.map(shownArea)].some(isExempt),
    exceptsData: excepts,
    comparesBody: ({ route, call }) => hasBody(route) || hasBody(call),
    skips: (kind) => skip.includes(kind),
    effort,
    hasRules: rule !== false,
    isRule: (names) => names.some(isRule),
  };
}

function inBothOrders(name: string): readonly string[] {
  return [name, name.replace(/^(.*) \+ (.*?)(, .*)?$/, '$2 + $1$3')];
}

/** In the name of a finding, `/*` is one part of a path. So the name accepts no finding of a longer route. */
function findingMatcherOf(texts: readonly string[]): (name: string) => boolean {
  const patterns = texts.map(
    (text) => new RegExp(patternOf(text).source.replaceAll('\\/.*', '\\/[^/]*'), 's'),
  );
  return (name) => patterns.some((pattern) => pattern.test(name));
}

function matcherOf(texts: boolean | readonly string[]): (name: string) => boolean {
  if (typeof texts === 'boolean') return () => texts;
  const patterns = texts.map(patternOf);
  return (name) => patterns.some((pattern) => pattern.test(name));
}
