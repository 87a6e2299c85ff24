/**
 * Fault model: a server has done the work of a request, and its answer is lost, late or stuck. The sender
 * cannot tell that from a request that never arrived. These faults wait for an answer, because a random
 * instant hardly ever meets one in flight. They see HTTP, gRPC and the built-in databases, but not loopback.
 */
import { shown } from '../../../core/text/bad-option.ts';
import { oneOf } from '../../random/distributions.ts';
import type { DrawContext, Fault, FaultControl, Nemesis } from '../faults.ts';
import type { Pattern } from '../../plan.ts';
import type { AnsweredRequest } from '../request-match.ts';
import { REQUEST } from '../targets.ts';
import { serversNamed, type Only } from './only.ts';
import { BadFaultError, storm, withDefaults, type Span, type StormKind } from './storm.ts';
import { optional, withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

type ToConnection = (control: FaultControl, connection: string, call: AnsweredRequest['call']) => void;

function onAnswer(id: string, sentence: string, start: ToConnection, stop?: ToConnection): Fault {
  const withConnection = (act: ToConnection | undefined) => (control: FaultControl) => {
    if (control.request !== null) act?.(control, control.request.connection, control.request.call);
  };
  return { id, sentence, start: withConnection(start), stop: withConnection(stop) };
}

const hold: ToConnection = (control, connection) => void control.holdConnection(connection, true);
const release: ToConnection = (control, connection) => void control.holdConnection(connection, false);

export const lostAnswer = onAnswer(
  'lost-answer',
  'A server has done the work, and the connection breaks before its response arrives.',
  (control, connection) => void control.resetConnection(connection),
);
export const lateAnswer = onAnswer(
  'late-answer',
  'One response of a server is delayed, together with all that follows it on the same connection.',
  hold,
  release,
);
export const overtakenAnswer = onAnswer(
  'overtaken-answer',
  'One response is held back, while the client repeats the call that caused it.',
  (control, connection, call) => {
    hold(control, connection, call);
    if (call !== null) control.repeatCall(call.client, call.id);
  },
  release,
);
export const callerLeaves = onAnswer(
  'caller-leaves',
  'A client drops its connections while a program that handles its call is waiting for a response.',
  (control, connection, call) => {
    hold(control, connection, call);
    if (call === null) return;
    for (const { name } of control.connectionsOf(call.client)) control.resetConnection(name);
  },
  release,
);
export const stuckAnswer = onAnswer(
  'stuck-answer',
  'Only the start of a response arrives, and then its connection stays silent for good.',
  (control, connection) => void control.silenceConnection(connection, true),
);

const answerOptions = {
  /**
   * Limits the fault to `'commits'`, `'writes'` or `'reads'`, or with `{ text }` to the requests that contain
   * that text. An SQL write outside a transaction is a commit, too.
   */
  to: optional<'commits' | 'writes' | 'reads' | { readonly text: string } | undefined>(),
  /** Only requests that these services send or get. Default: all. */
  only: optional<Only | undefined>(),
  /** The interval between two faults (default 0.3–1.5 s). Each waits for a request. */
  everyMs: withDefault<Span>([300, 1_500]),
};

/** Which responses a fault hits. */
export interface AnswerOptions extends OptionsOf<typeof answerOptions> {}

/** The first request after a random instant is mostly the first one of a call. So some are passed over. */
const NTH_MAX = 6;

/**
 * Breaks a connection after its server has done the work of a request, and before the response arrives.
 * @throws BadFaultError if an option is wrong
 */
export function lostAnswers(options: AnswerOptions = {}): Nemesis {
  const { everyMs, to, only } = withDefaults('lostAnswers()', options, answerOptions);
  return storm({ everyMs, lastMs: 1, kinds: [aimed(lostAnswer, patternOf(to), only)] });
}

const lateAnswersOptions = {
  ...answerOptions,
  /** The interval between two faults (default 1–5 s). Each waits for a request. */
  everyMs: withDefault<Span>([1_000, 5_000]),
  /** The delay (default 1–40 s, which is longer than many timeouts). */
  lateMs: withDefault<Span>([1_000, 40_000]),
};

/** The options of `lateAnswers()`. */
export interface LateAnswersOptions extends OptionsOf<typeof lateAnswersOptions> {}

/**
 * Delays single responses, and all that follows them on their connection.
 * @throws BadFaultError if an option is wrong
 */
export function lateAnswers(options: LateAnswersOptions = {}): Nemesis {
  const { everyMs, lateMs, to, only } = withDefaults('lateAnswers()', options, lateAnswersOptions);
  return storm({ everyMs, lastMs: lateMs, kinds: [aimed(lateAnswer, patternOf(to), only)] });
}

/** A fault that waits for a request. */
export function aimed(fault: Fault, pattern: Pattern, only: Only | undefined): StormKind {
  const hostOf = (context: DrawContext): { readonly host?: number } => {
    const named = serversNamed(context, only);
    return only === undefined ? {} : { host: oneOf(named, context.random) };
  };
  return {
    fault,
    weight: 1,
    draft(context, afterUs, durationUs) {
      if (context.services === undefined) {
        throw new BadFaultError(
          `${fault.id} waits for the requests of programs, and this system runs none.`,
          'process: services({ … })',
        );
      }
      const match = { ...pattern, ...hostOf(context) };
      const when = { match, nth: context.random.between(1, NTH_MAX), afterUs, delayUs: 0 };
      return { when, durationUs, target: { select: REQUEST }, args: {} };
    },
  };
}

function patternOf(to: AnswerOptions['to']): Pattern {
  if (to === undefined) return { on: 'request' };
  if (to === 'commits' || to === 'writes' || to === 'reads') return { on: 'request', kind: to };
  if (typeof to?.text === 'string') return { on: 'request', text: to.text };
  throw new BadFaultError(
    `to is ${shown(to)}: it takes 'commits', 'writes', 'reads' or { text }.`,
    typeof to === 'string' ? `to: { text: '${String(to)}' }` : "to: 'commits'",
  );
}
