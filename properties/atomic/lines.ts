/** Finds the lines of code that a finding names. */
import type { CallStack } from '../../core/observe-requests.ts';
import type { Step } from './steps.ts';

/**
 * The lines of two steps, in the function where their stacks part. That function has the mistake, while the
 * innermost line is often a helper that sends all queries. A line is empty if it is not known.
 */
export function linesOf(first: Step, second: Step): readonly [string, string] {
  const own = [first, second].map(({ stack }) => stack.filter(({ owner }) => owner === ''));
  const hasOwn = own.every(({ length }) => length > 0);
  const [one, other] = (hasOwn ? own : [first.stack, second.stack]) as [CallStack, CallStack];
  const functionOf = ({ line, start }: CallStack[number]): string => `${line.replace(/\d+$/, '')}${start}`;
  const isIn = (stack: CallStack, line: string): boolean => stack.some((frame) => frame.line === line);
  const partings = one.flatMap((frame) => {
    const sibling = other.find((next) => functionOf(next) === functionOf(frame) && !isIn(one, next.line));
    return sibling === undefined || isIn(other, frame.line) ? [] : [{ frame, sibling }];
  });
  // An application that is a package calls its driver, whose stacks part, too.
  const parting = partings.find(({ frame }) => frame.owner === partings.at(-1)!.frame.owner);
  if (parting !== undefined) return [parting.frame.line, parting.sibling.line];
  const lineOf = (step: Step, stack: CallStack, beside: CallStack): string =>
    (hasOwn ? stack.find(({ line }) => !isIn(beside, line))?.line : undefined) ??
    (step.place || (stack.at(-1)?.line ?? ''));
  return [lineOf(first, one, other), lineOf(second, other, one)];
}
