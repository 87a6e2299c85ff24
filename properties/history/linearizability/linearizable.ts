/**
 * The property `linearizable-MODEL`: the answers to all clients of a run fit one sequential object. It needs
 * only a recorded history, so it also checks real processes.
 */
import { side, type Evidence, type Violation } from '../../finding.ts';
import { checkedCount, countCheckedOperations } from '../../checked-count.ts';
import { isEndOfSession, type Operation, type RecordedOperation } from '../history.ts';
import { recordedRun } from '../recorded-run.ts';
import type { Property, WatchContext, ShrunkLimits } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { checkFunctions } from './bad-model.ts';
import { checkLinearizable, type NotLinearizable } from './check.ts';
import { shortSidesOf } from './explain/compare-response.ts';
import { describeInFull } from './explain/explain.ts';
import { either } from './explain/for-people.ts';
import { describeOperation, type AnyModel } from './model.ts';
import { namingClients } from './models/locks/lock-clients.ts';
import { withObservedSessions } from './models/session-lifetime.ts';
import { modelNamed, type ModelName } from './models-by-name.ts';

/**
 * The greatest number of operations given as evidence: the one that cannot be linearized, and the last ones
 * before it.
 */
const evidenceMax = 6;

export interface LinearizabilityProperty extends Property {
  /** The sequential object. Reports use it to check the history again. */
  readonly model: AnyModel;
}

/** Whether `linearizable` made this property. */
export function isLinearizability(property: Property): property is LinearizabilityProperty {
  return 'model' in property && property.id.startsWith('linearizable-');
}

/**
 * Checks after the run that the history of the clients is linearizable for this model.
 *
 * @param model the name of a built-in model, or a model
 * @throws UnknownModel if there is no built-in model of that name, BadModel if the model has no `init` or no
 *   `step`
 */
export function linearizable(model: ModelName | AnyModel): LinearizabilityProperty {
  const check = typeof model === 'string' ? modelNamed(model) : model;
  checkFunctions(check);
  return {
    id: `linearizable-${check.name}`,
    sentence: `The responses to all clients fit one sequential ${check.name}, in an order that respects real time.`,
    family: 'histories',
    assumes: check.sessionEnds === true ? ['damage<=f', 'drift<=rho'] : ['damage<=f'],
    needs: 'nothing',
    model: check,
    watch(context) {
      // These are more than the operations that ended: open ones and the ends of sessions are among them.
      const checked = checkedCount(context, 'history entries');
      const run = recordedRun(context);
      return {
        on: {},
        end() {
          const ends = check.sessionEnds === true ? run.sessionEnds : [];
          const model = withLimits(check, context.timings?.limits);
          const named = namingClients(withObservedSessions(model, run.shortestSessionUs), hostNamer(context));
          const result = checkLinearizable(named, [...run.history, ...ends], {
            maxStates: context.maxStates,
            searchAnyway: context.searchAnyway && isCheapToSearch(run.history),
            clientOf: (operation) => clientOf(operation, context),
            ...(context.onProgress === undefined ? {} : { onProgress: context.onProgress }),
          });
          if (result.verdict !== 'ok') checked.count += knownTo(check, run.history);
          else if (result.isUntested !== true) checked.count += result.operations;
          // If no operation could be checked, count those that belong to the model.
          const decided = result.verdict === 'ok' ? result.operations : 1;
          countCheckedOperations(
            context,
            decided > 0 ? decided : knownTo(check, run.history),
            run.history.length,
          );
          if (result.verdict === 'undecided') context.undecided(result.message);
          if (result.verdict === 'violation') {
            context.fail(violationOf(check, result));
          }
        },
      };
    },
  };
}

/** A search may try each operation with an unknown outcome at every step. */
function isCheapToSearch(history: readonly RecordedOperation[]): boolean {
  return history.filter(({ outcome }) => outcome === 'info').length <= 100;
}

/** No client sends the end of a session, and `prepare()` of a model may leave the host out. */
function clientOf(
  { id, node }: Operation & { readonly node?: number },
  context: WatchContext,
): string | undefined {
  return node === undefined || isEndOfSession(id) ? undefined : hostNamer(context)(node);
}

/** The number of operations that belong to the model, including failed ones. */
function knownTo(model: AnyModel, history: readonly RecordedOperation[]): number {
  // Models that prepare a history drop failed operations, but keep those of unknown result.
  const unsure = history.map((o) =>
    o.outcome === 'fail'
      ? { ...o, outcome: 'info' as const, value: undefined, completedAt: Infinity, completedUs: Infinity }
      : o,
  );
  return (model.prepare?.(unsure) ?? unsure).filter(({ op }) => model.handles?.(op) !== false).length;
}

/**
 * The last operations that matter, and at the end the one whose answer is wrong. Each has the time at which
 * it ended. If it ended after the wrong answer, or never, it has the time of its invocation. Those
 * that began after the wrong answer cannot have caused it.
 */
function evidenceOf(
  model: AnyModel,
  { operation: wrong, history, comparison }: NotLinearizable,
): readonly Evidence[] {
  const until = (wrong as RecordedOperation).completedUs;
  return (history as readonly RecordedOperation[])
    .filter(({ invokedUs }) => invokedUs <= until)
    .map((o) => ({ o, at: o.completedUs > until ? o.invokedUs : o.completedUs }))
    .sort(
      (a, b) => Number(a.o.id === wrong.id) - Number(b.o.id === wrong.id) || a.at - b.at || a.o.id - b.o.id,
    )
    .slice(-evidenceMax)
    .map(({ o, at }) => {
      const id = invokedAs(o);
      return {
        at,
        node: o.node,
        text: describeInFull(model, o, o.id === wrong.id ? comparison : null),
        ...(id !== null && { operation: id }),
      };
    });
}

/**
 * The violation: the operation that cannot be linearized, the states that it could have found, and its
 * answer.
 */
function violationOf(model: AnyModel, result: NotLinearizable): Violation {
  const { message, headline, contradicted, details, key, operation, comparison } = result;
  const id = invokedAs(operation);
  const asked = describeOperation(model, operation.op, undefined);
  const earlier = contradicted === undefined ? null : invokedAs(contradicted);
  const token = lastToken(result);
  const { expected, observed } = sidesOf(model, result);
  const fields = comparison?.fields ?? [];
  const others = comparison?.allowed.slice(1) ?? [];
  return {
    rule: 'no-order',
    message,
    ...(headline !== undefined && { headline }),
    details,
    ...(result.detailRoles && {
      detail: { kind: 'history', detailRoles: result.detailRoles, ...(fields.length > 0 && { fields }) },
    }),
    evidence: evidenceOf(model, result),
    about: {
      ...(key !== null && { key: String(key) }),
      ...(token !== undefined && { token }),
      ...(id !== null && { operation: id }),
    },
    expected: side(
      expected,
      others.length === 0
        ? 'No order of the other operations allows another response.'
        : `The model also allows ${either(others, 'or')}.`,
    ),
    observed: side(
      observed,
      `Process ${operation.process} received that response to ${asked}, which cannot be linearized.`,
    ),
    ...(id !== null && {
      wrongAnswer: { operation: id, expected, observed, ...(earlier !== null && { contradicted: earlier }) },
    }),
  };
}

/** The two values that reports set side by side. Without a list of responses, the states stand in for it. */
function sidesOf(
  model: AnyModel,
  { operation, possible, comparison }: NotLinearizable,
): { readonly expected: string; readonly observed: string } {
  if (comparison !== undefined) return shortSidesOf(comparison);
  const asked = describeOperation(model, operation.op, undefined);
  const text = describeOperation(model, operation.op, operation.value);
  const observed = text.startsWith(`${asked} → `) ? text.slice(asked.length + 3) : text;
  return { expected: either(possible, 'or'), observed };
}

/** For a lock: the fencing token before the wrong answer, taken from the last answer that shows one. */
function lastToken({ prefix }: NotLinearizable): number | undefined {
  const tokens = prefix?.operations.map(
    ({ value }) => (value as { readonly token?: unknown } | null | undefined)?.token,
  );
  return tokens?.findLast((token) => typeof token === 'number');
}

/**
 * The operation's id in `invoked`. The first half of an operation that waited has an id derived from it.
 * `null` for the end of a session, which is no client's operation.
 */
function invokedAs({ id }: Operation): number | null {
  return isEndOfSession(id) ? null : id < 0 ? -1 - id : id;
}

function withLimits(model: AnyModel, limits: ShrunkLimits | undefined): AnyModel {
  const { initWithLimits } = model;
  return limits === undefined || initWithLimits === undefined
    ? model
    : { ...model, init: () => initWithLimits(limits) };
}
