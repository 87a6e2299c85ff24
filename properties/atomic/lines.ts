/** Finds the lines of code that a finding names. */
import type { CallStack } from '../../core/observe-requests.ts';
import type { Step } from './steps.ts';

/** Whether a package is a client of some server. */
export type IsDriver = (name: string) => boolean;

/** Further packages that stand between an application and its servers. */
const LIBRARY =
  /^(bull|knex|tarn|objection|typeorm|sequelize|kysely|drizzle|@prisma|@mikro-orm|undici|axios|bluebird|kareem|mquery|retry|standard-as-callback)/;

/**
 * The lines of two steps, in the function where their stacks part. That function has the mistake, while the
 * innermost line is often a helper that sends all queries. A line is empty if it is not known.
 */
export function linesOf(first: Step, second: Step, isDriver: IsDriver): readonly [string, string] {
  const [one, other] = framesOf(first, second, isDriver);
  const functionOf = ({ line, start }: CallStack[number]): string => `${line.replace(/\d+$/, '')}${start}`;
  const isIn = (stack: CallStack, line: string): boolean => stack.some((frame) => frame.line === line);
  const partings = one.flatMap((frame) => {
    const sibling = other.find((next) => functionOf(next) === functionOf(frame) && !isIn(one, next.line));
    return sibling === undefined || isIn(other, frame.line) ? [] : [{ frame, sibling }];
  });
  // The stacks may also part inside a library that the application calls.
  const parting = partings.find(({ frame }) => frame.owner === partings.at(-1)?.frame.owner);
  if (parting !== undefined) return [parting.frame.line, parting.sibling.line];
  const lineOf = (step: Step, stack: CallStack, beside: CallStack): string => {
    const differing = stack.filter(({ line }) => !isIn(beside, line));
    // In a package, the innermost lines are those of its storage layer.
    const frame = differing.find(({ owner }) => owner === '') ?? differing.at(-1);
    return frame?.line ?? (step.place || (stack[0] ?? step.stack.at(-1))?.line) ?? '';
  };
  return [lineOf(first, one, other), lineOf(second, other, one)];
}

/** If the program's own frames differ, a library that both steps use does not count. */
function framesOf(first: Step, second: Step, isDriver: IsDriver): readonly [CallStack, CallStack] {
  const ownFrames = ({ stack }: Step): CallStack => stack.filter(({ owner }) => owner === '');
  const one = ownFrames(first);
  const other = ownFrames(second);
  const differ = one.length > 0 && other.length > 0 && one[0]?.line !== other[0]?.line;
  return differ ? [one, other] : [applicationFrames(first, isDriver), applicationFrames(second, isDriver)];
}

/** The frames of the program's own files. An application that is a package has those of that package, too. */
function applicationFrames({ stack }: Step, isDriver: IsDriver): CallStack {
  const application = stack.find(({ owner }) => !isDriver(owner) && !LIBRARY.test(owner))?.owner;
  return stack.filter(({ owner }) => owner === '' || owner === application);
}
