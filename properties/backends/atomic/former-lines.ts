/**
 * The lines by which release 0.5.0 knew a finding. A known finding of that release needs them if its repro
 * is lost. So these rules must stay as they are.
 */
import type { CallStack } from '../../../core/observe-requests.ts';
import type { Former } from '../../data/mistake.ts';
import type { HalfDone } from './all-or-nothing.ts';
import { common } from './areas.ts';
import { causedSteps, type Outcome } from './outcome.ts';
import { areasIn, isWrite, type Step } from './steps.ts';

/** Whether a package is a client of some server. */
export type IsDriver = (name: string) => boolean;

/** Further packages that stand between an application and its servers. */
const LIBRARY =
  /^(bull|knex|tarn|objection|typeorm|sequelize|kysely|drizzle|@prisma|@mikro-orm|undici|axios|bluebird|kareem|mquery|retry|standard-as-callback)/;

export function formerOfRace(
  name: string,
  together: Outcome,
  queues: readonly string[],
  isDriver: IsDriver,
): Former {
  const steps = racingSteps(together, queues);
  const [readAt, writeAt] = steps === null ? ['', ''] : linesOf(...steps, isDriver);
  const isShared = writeAt === '' || (readAt === writeAt && steps?.[0] !== steps?.[1]);
  return isShared ? { subject: name, place: '' } : { subject: `${readAt} ${writeAt}`, place: writeAt };
}

export function formerOfHalfDone(name: string, { done, missing }: HalfDone, isDriver: IsDriver): Former {
  const [doneAt, missingAt] = missing === null ? [done.place, ''] : linesOf(done, missing, isDriver);
  const isShared = doneAt === '' || doneAt === missingAt;
  return isShared
    ? { subject: name, place: '' }
    : { subject: `${doneAt} without ${missingAt || 'its mail'}`, place: doneAt };
}

function racingSteps(together: Outcome, queues: readonly string[]): readonly [Step, Step] | null {
  const { hit, hitUntilUs } = together;
  if (hit === null) return null;
  if (hit.answeredUs >= hitUntilUs) return [hit, hit];
  const own = together.steps.filter(
    ({ owner, sender }) => owner === hit.owner && (owner !== 'job' || sender === hit.sender),
  );
  const others = causedSteps(together).filter((step) => !own.includes(step));
  // A request may have sent other steps beside the one that was held.
  const overtakenUs = others.find(({ takenUs }) => takenUs > hit.answeredUs)?.takenUs ?? hit.answeredUs;
  const before = own.filter(({ answeredUs }) => answeredUs <= overtakenUs);
  const after = own.filter((step) => !before.includes(step));
  const dataIn = (use: 'reads' | 'commits'): readonly string[] =>
    areasIn(others, use).filter((area) => !queues.includes(area));
  const read = dataIn('reads');
  const written = dataIn('commits');
  const first =
    before.findLast(({ reads, isLookup }) => isLookup && common(reads, written).length > 0) ??
    before.findLast(({ reads, writes }) => common([...reads, ...writes], [...read, ...written]).length > 0);
  const meets = ({ writes }: Step): boolean => common(writes, [...read, ...written]).length > 0;
  return [first ?? hit, after.find(meets) ?? after.find(isWrite) ?? after[0] ?? hit];
}

function linesOf(first: Step, second: Step, isDriver: IsDriver): readonly [string, string] {
  const [own, other] = framesOf(first, second, isDriver);
  const isIn = (stack: CallStack, line: string): boolean => stack.some((frame) => frame.line === line);
  const partings = own.flatMap((frame) => {
    const sibling = other.find((next) => next.start === frame.start && !isIn(own, next.line));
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
  return [lineOf(first, own, other), lineOf(second, other, own)];
}

/** If the program's own frames differ, a library that both steps use does not count. */
function framesOf(first: Step, second: Step, isDriver: IsDriver): readonly [CallStack, CallStack] {
  const ownFrames = ({ stack }: Step): CallStack => stack.filter(({ owner }) => owner === '');
  const own = ownFrames(first);
  const other = ownFrames(second);
  const differ = own.length > 0 && other.length > 0 && own[0]?.line !== other[0]?.line;
  return differ ? [own, other] : [applicationFrames(first, isDriver), applicationFrames(second, isDriver)];
}

/** The frames of the program's own files. An application that is a package has those of that package, too. */
function applicationFrames({ stack }: Step, isDriver: IsDriver): CallStack {
  const application = stack.find(({ owner }) => !isDriver(owner) && !LIBRARY.test(owner))?.owner;
  return stack.filter(({ owner }) => owner === '' || owner === application);
}
