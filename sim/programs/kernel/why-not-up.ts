/** Tells what is known of a program that has not come up. */
import { printedLast, setbackLines } from '../blame/setback-words.ts';
import { framesIn } from '../errors/stack.ts';
import type { ProgramEnd } from '../program/life.ts';
import { lastLinesOf } from './program-log.ts';
import type { RunningProgram } from './running-program.ts';

interface Host {
  readonly service: RunningProgram;
  readonly lastEnd: readonly string[];
}

/**
 * How it last ended, what it printed last, the refusals that it caught, and the hosts that it looked for in
 * vain. Each element is a line; those that it printed are indented.
 */
export function whyNotUp({ service, lastEnd }: Host): readonly string[] {
  const isPastThat = service.life.isAlive && service.sockets.listening.length > 0;
  return lastEnd.length === 0 || isPastThat ? factsOf(service) : lastEnd;
}

/** Call it before the machine is made anew. */
export function howItEnded(service: RunningProgram, { failure, signal }: ProgramEnd): readonly string[] {
  if (failure === null) return ['It ended, because it had nothing left to do.', ...factsOf(service)];
  const { how, name, message, stack, advice } = failure;
  const what =
    how === 'exited' ? `It ended itself with ${signal ?? message}.` : `It died of ${name}: ${message}`;
  return [what, ...framesIn(stack).slice(0, 1), ...advice];
}

function factsOf({ machine, program }: RunningProgram): readonly string[] {
  return [...printedLast(lastLinesOf(machine)), ...setbackLines(machine.setbacks, [...program.names.keys()])];
}
