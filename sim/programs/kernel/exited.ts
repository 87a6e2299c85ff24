/** Describes the end of a program as an observation. */
import type { Observation } from '../../../core/ports.ts';
import { framesIn } from '../errors/stack.ts';
import type { ProgramEnd } from '../program/life.ts';
import type { ProgramFailure } from '../program/program-failure.ts';

const FRAMES_MAX = 4;

export function exited(end: ProgramEnd, afterSigterm: boolean, restarts: boolean): Observation {
  const { code, failure, isClean, signal } = end;
  const message = isClean ? '' : (failure?.message ?? '');
  const known = { kind: 'exited', code, message, afterSigterm, restarts };
  if (signal !== undefined) return { ...known, how: 'signal', signal };
  if (failure === null) return { ...known, how: 'done' };
  if (failure.how === 'exited')
    return { ...known, how: 'exit', ...(restarts && { details: detailsOf(failure) }) };
  return { ...known, how: failure.how ?? 'threw', error: errorOf(failure) };
}

/** Null if the worker ended on purpose, or by a signal. */
export function workerDied({ failure }: ProgramEnd): Observation | null {
  if (failure === null || failure.how === 'exited') return null;
  return { kind: 'workerDied', how: failure.how ?? 'threw', error: errorOf(failure) };
}

function detailsOf({ stack, advice }: ProgramFailure): readonly string[] {
  return [...framesIn(stack).slice(0, 1), ...advice];
}

function errorOf({ name, message, stack, advice }: ProgramFailure): object {
  const frames = framesIn(stack).slice(0, FRAMES_MAX);
  const place = /[^/\s(]+:\d+(?=(:\d+)?\)?$)/.exec(frames[0] ?? '')?.[0] ?? '';
  return { name, message, place, details: [...frames, ...advice] };
}
