/** Adds the weaker consistency levels to a history that is not known to be linearizable. */
import { howFar, type HowFar } from '../../../properties/history/consistency/how-far.ts';
import type { Operation } from '../../../properties/history/history.ts';
import type { NotLinearizable } from '../../../properties/history/linearizability/check.ts';
import { defaultMaxStates } from '../../../properties/history/linearizability/search/decide.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';
import { MemoryFull } from '../../../properties/history/linearizability/search/progress.ts';
import { counted } from '../../../reports/words/figures.ts';
import type { CheckedHistory, HistoryCheckOptions } from './check-operations.ts';
import { guardingMemory } from './memory-guard.ts';
import { refused } from './model-fit.ts';

/**
 * The search for sequential consistency gets this many states, and one for each operation. That finds most
 * orders that are easy to find, in about a tenth of a second.
 */
const statesLeast = 5_000;
/**
 * A state of that search costs as much as several of linearizability, so it gets a part of `--max-states`.
 */
const statesPerState = 4;
/** After a violation, the weaker levels of a longer history would take many times as long as its verdict. */
const operationsMax = 20_000;
/** Operations. Each state of such a collection is costly, so its length adds nothing to the budget. */
const largeCollection = 500;

export function withWeakerLevels(
  checked: CheckedHistory,
  model: AnyModel,
  operations: readonly Operation[],
  { maxStates = 0, onProgress }: HistoryCheckOptions,
): CheckedHistory {
  const started = performance.now();
  const { result, counts } = checked;
  const isCollection = model.wrongElement !== undefined;
  const asked = Math.floor(maxStates / statesPerState);
  // Queues and sets have quick checks of their own.
  if (result.verdict === 'violation' && !isCollection && counts.total > Math.max(operationsMax, asked)) {
    // Any less would lower the budget of the verdict.
    const raise = `--max-states ${Math.max(defaultMaxStates(counts.total), result.states)}`;
    const whyNot = `not checked, because the history has more than ${counted(Math.max(operationsMax, asked), 'operation')}. Add ${raise} to check the weaker levels.`;
    return { ...checked, whyNoWeakerLevels: whyNot };
  }
  const usual = isCollection && counts.total > largeCollection ? statesLeast : statesLeast + counts.total;
  try {
    const maxSequentialStates = Math.max(usual, asked);
    const limits = { onProgress: guardingMemory(onProgress), maxSequentialStates };
    const levels = howFar(model, operations, { linearizable: result, ...limits });
    const refutation = result.verdict === 'undecided' ? refutationIn(levels, operations) : null;
    const checkMs = checked.checkMs + performance.now() - started;
    return { ...checked, result: refutation ?? result, howFar: levels, checkMs };
  } catch (error) {
    if (error instanceof MemoryFull)
      return { ...checked, whyNoWeakerLevels: `not checked. ${error.message}` };
    throw refused(error, checked.file, checked.modelFile);
  }
}

/** Linearizability implies each weaker level, so a history that violates one of them is not linearizable. */
function refutationIn(
  { linearizable, sequential, sessionGuarantees }: HowFar,
  operations: readonly Operation[],
): NotLinearizable | null {
  const violated = [sequential, ...Object.values(sessionGuarantees)].find(
    (one) => one?.verdict === 'violated',
  );
  if (violated?.verdict !== 'violated') return null;
  const named = violated.operations.length > 0 ? violated.operations : operations;
  const lastReturn = (one: Operation): number => (one.outcome === 'ok' ? one.completedAt : -Infinity);
  const reason = 'The history violates a weaker level than linearizability';
  return {
    verdict: 'violation',
    states: linearizable.states,
    key: null,
    operation: named.reduce((last, one) => (lastReturn(one) > lastReturn(last) ? one : last)),
    possible: [],
    prefix: null,
    reason,
    // The operations that the message names may be linearizable without the others.
    history: operations,
    message: `${reason}. ${violated.message}`,
    details: [],
  };
}
