/** Chooses the two steps that decide a race. They must not depend on where the trial has held its request. */
import { common } from './areas.ts';
import { causedSteps, nameIn, type Outcome, type OwnedStep } from './outcome.ts';
import { areasIn, isWrite, type Step } from './steps.ts';

/**
 * The step of A whose result B has made stale, and the write of A that relied on it. Null: A was not held.
 * @param orders A then B, and B then A
 */
export function racingSteps(
  together: Outcome,
  orders: readonly [Outcome, Outcome],
  queues: readonly string[],
): readonly [OwnedStep, OwnedStep] | null {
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
  const after = own.slice(before.length);
  const dataIn = (use: 'reads' | 'commits'): readonly string[] =>
    areasIn(others, use).filter((area) => !queues.includes(area));
  const written = dataIn('commits');
  const used = [...dataIn('reads'), ...written];
  const stale = before.filter(({ reads, isLookup }) => isLookup && common(reads, written).length > 0);
  const [beforeB = [], afterB = []] = orders.map(({ steps }) =>
    steps.filter(({ owner }) => owner === hit.owner),
  );
  const first =
    decidingRead(stale, own, afterB) ??
    before.findLast(({ reads, writes }) => common([...reads, ...writes], used).length > 0) ??
    hit;
  const committed = before.findLastIndex(({ commits }) => commits.length > 0);
  const unseen = own.slice(Math.max(own.indexOf(first), committed) + 1);
  // A clean-up finds nothing anyway. But a write that finds nothing because of B has relied on the read.
  const matters = (step: Step): boolean => step.hasResult || twinOf(step, own, beforeB)?.hasResult === true;
  const writing = unseen.filter(isWrite).toSorted((a, b) => Number(matters(b)) - Number(matters(a)));
  const writesTo = (areas: readonly string[]): OwnedStep | undefined =>
    writing.find(({ writes }) => common(writes, areas).length > 0);
  return [first, writesTo(first.reads) ?? writesTo(used) ?? writing[0] ?? after[0] ?? hit];
}

/**
 * A check turns A away when it follows B, so later reads are not made there. Among the others, a read with
 * another result has missed what B wrote.
 */
function decidingRead(
  stale: readonly OwnedStep[],
  own: readonly Step[],
  afterB: readonly Step[],
): OwnedStep | undefined {
  const made = stale.filter((step) => twinOf(step, own, afterB) !== undefined);
  const changed = made.filter((step) => gistOf(step) !== gistOf(twinOf(step, own, afterB)));
  return changed.at(-1) ?? made.at(-1) ?? stale.at(-1);
}

/** The same step of A in another run. */
function twinOf(step: Step, own: readonly Step[], other: readonly Step[]): Step | undefined {
  return other.filter(({ name }) => name === step.name)[nameIn(own, step).nth - 1];
}

/** What a step has found. */
export function gistOf(step: Step | undefined): string {
  return JSON.stringify([step?.hasResult, step?.rows, step?.keys.map(({ before }) => before)]);
}
