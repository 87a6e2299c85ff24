/** Describes why a program failed: what happened, where, and what to do next. */
import { isError } from '../../../core/text/realms.ts';
import type { HowFailed } from '../../runtime.ts';
import { realStack } from '../errors/stack.ts';
import type { NamedValues } from '../program/program-failure.ts';
import { ProgramFailure } from '../program/program-failure.ts';
import type { Ending, Situation } from './advice.ts';
import { adviceFor, isAssertion, withCauses } from './advice.ts';
import { emitterFrames } from '../trace/emitters.ts';

/** Call this during the program's event, because a stack is computed when it is first read. */
export function failureOf(error: unknown, ending: Ending, situation: Situation): ProgramFailure {
  const stack = isError(error) ? realStack(String(error.stack)) : '';
  const { name, message: shown } = formatError(error);
  const message = realStack(shown);
  const advice = [...emitterFrames(error), ...adviceFor(error, ending, situation)];
  const about = valuesOf(error);
  const how = howEnded(error, ending);
  return how === 'unhandled-rejection'
    ? new ProgramFailure(how, 'unhandled rejection', `${name}: ${message}`, stack, advice, about)
    : new ProgramFailure(how, name, message, stack, advice, about);
}

function howEnded(error: unknown, ending: Ending): HowFailed | null {
  if (ending === 'exit') return 'exited';
  if (ending === 'uncaughtException') return null;
  return isAssertion(error) ? 'failed-assertion' : 'unhandled-rejection';
}

/**
 * The values in the field `about` of an error: `Object.assign(new Error('order 7 was charged twice'), {
 * about: { order: 7 } })`.
 */
export function valuesOf(error: unknown): NamedValues | undefined {
  const { about } = (error ?? {}) as { readonly about?: unknown };
  if (typeof about !== 'object' || about === null) return undefined;
  const named = Object.entries(about).filter(
    (one): one is [string, string | number] => typeof one[1] === 'string' || typeof one[1] === 'number',
  );
  return named.length === 0 ? undefined : Object.fromEntries(named);
}

/** An error with its cause, because `fetch failed` alone says little. */
export function formatError(error: unknown): { readonly name: string; readonly message: string } {
  if (!isError(error)) return { name: 'a value that is not an error', message: String(error) };
  const causes = withCauses(error).slice(1).map(String);
  const because = causes.length === 0 ? '' : `, because of ${causes.join(', because of ')}`;
  return { name: error.name, message: error.message + because };
}
