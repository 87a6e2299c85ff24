/** Describes why a program failed: what happened, where, and what to do next. */
import { formatError } from '../../../core/text/errors.ts';
import { isError } from '../../../core/text/realms.ts';
import type { HowFailed } from '../../runtime.ts';
import { realStack } from '../errors/stack.ts';
import { valuesOf } from '../../../core/text/errors.ts';
import { ProgramFailure } from '../program/program-failure.ts';
import type { Ending, Situation } from './advice.ts';
import { adviceFor, isAssertion } from './advice.ts';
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
