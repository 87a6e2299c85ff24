/**
 * Explains linearizability on the page of a run: the operations on one object, an order that explains as many
 * as possible, and the operation that fits nowhere.
 *
 * A violation of another property ends a run at once. At that point the affected client may not have its
 * answer yet, and a model must allow any result for an open operation. So the seed runs again to its end
 * without that property.
 */
import { recordInto } from '../../../properties/history/history-handlers.ts';
import {
  HistoryRecorder,
  type Operation,
  type RecordedOperation,
} from '../../../properties/history/history.ts';
import {
  checkLinearizable,
  type NotLinearizable,
} from '../../../properties/history/linearizability/check.ts';
import {
  componentsOf,
  type Component,
} from '../../../properties/history/linearizability/search/components.ts';
import { isLinearizability } from '../../../properties/history/linearizability/linearizable.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';
import { describeOperation, describeState } from '../../../properties/history/linearizability/model.ts';
import { namingClients } from '../../../properties/history/linearizability/models/locks/lock-clients.ts';
import { withObservedSessions } from '../../../properties/history/linearizability/models/session-lifetime.ts';
import {
  orderToShow,
  type OrderedStep,
} from '../../../properties/history/linearizability/explain/order-to-show.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import { routed } from '../../../properties/per-group.ts';
import type { Finding } from '../../../properties/finding.ts';
import type { Handlers } from '../../../properties/property.ts';
import type { PlacedHistory, PlacedOperation } from '../../../reports/page/run-page.ts';
import { describeInFull } from '../../../properties/history/linearizability/explain/explain.ts';
import { either } from '../../../properties/history/linearizability/explain/for-people.ts';
import { STATES_MAX } from '../run/checkers.ts';
import type { RunOptions } from '../run/run-contract.ts';
import { runSeed } from '../run/run-seed.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';

/** Most operations that a page contains for one order, and for the smaller history. */
const placedMax = 120;
const historyMax = 60;
/** The order is the main part of a passing run's page. */
const passedMax = 500;
/** Most objects of one model whose order the page of a passing run contains. */
const objectsMax = 24;
/** Limits for finding an order if everything fits: a fraction of a second. */
const orderedMax = 5_000;
const orderLimits = { stepsMax: 300_000, lengthMax: Infinity };

export type SameRun = Pick<RunOptions, 'plan' | 'decisions' | 'resolutions' | 'untilUs' | 'onProgress'>;

/** The history of a group's clients: of the whole run, and up to the violation. */
interface Heard {
  readonly whole: HistoryRecorder;
  readonly before: HistoryRecorder;
}

/**
 * Runs a seed again and checks its history by the models of the scenario's properties.
 *
 * @param finding the violation; null if all held
 * @param switchedOff properties that the plan switched off; their models are not used
 * @param options those of the original run. Every event of the run must end.
 * @param history of the whole run, if it is known. The seed then does not run again
 * @returns null if the scenario has no such active property, or no client started an operation
 */
export function placedHistory(
  scenario: Scenario,
  seed: number,
  finding: Finding | null,
  switchedOff: readonly string[],
  options: SameRun = {},
  history?: HistoryRecorder,
): PlacedHistory | null {
  const checks = scenario.properties
    .filter(isLinearizability)
    .filter((property) => !switchedOff.includes(property.id))
    .toSorted((a, b) => Number(b.id === finding?.property) - Number(a.id === finding?.property))
    .map((property) => property.model);
  if (checks.length === 0) return null;
  const plan = options.plan ?? scenario.plan(seed);
  const heard =
    history === undefined
      ? hear(scenario, seed, plan, finding?.seq ?? Infinity, options)
      : [{ whole: history, before: history }];
  const sessionUs = Math.min(...heard.map(({ whole }) => whole.shortestSessionUs));
  const models = checks.map((model) =>
    namingClients(withObservedSessions(model, sessionUs), (host) => hostName(host, plan.world)),
  );
  const checking = {
    maxStates: STATES_MAX,
    ...(options.onProgress && { onProgress: () => options.onProgress?.(0) }),
  };
  let undecided: PlacedHistory | null = null;
  for (const { whole } of heard) {
    for (const model of models) {
      const operations = historyFor(model, whole);
      const result = checkLinearizable(model, operations, checking);
      if (result.verdict === 'undecided' && `linearizable-${model.name}` === finding?.property)
        undecided = openHistory(model, operations.length, result.message);
      if (result.verdict !== 'violation') continue;
      // Operations that started later are not part of this violation.
      const { invokedUs = 0 } = result.operation;
      if (finding === null || invokedUs <= finding.at) return violated(model, operations, result);
    }
  }
  if (finding === null) return passed(models, heard);
  return undecided ?? explained(models, heard, finding);
}

/** Runs the seed to its end, recording only histories: one for each group. */
function hear(
  scenario: Scenario,
  seed: number,
  plan: ScenarioPlan,
  lastSeq: number,
  options: SameRun,
): readonly Heard[] {
  const heard: Heard[] = [];
  const listen = (): Handlers => {
    const whole = new HistoryRecorder();
    const before = new HistoryRecorder();
    heard.push({ whole, before });
    return bothInto(recordInto(whole, false), recordInto(before, false), lastSeq);
  };
  const listener = plan.groups === undefined ? listen() : routed(plan.groups, listen);
  runSeed({ ...scenario, properties: [], goals: [] }, seed, { ...options, plan, listener });
  return heard;
}

/** Passes everything to `whole`, and to `before` only what happened up to an event. */
function bothInto(whole: Handlers, before: Handlers, lastSeq: number): Handlers {
  const both: { [kind: string]: NonNullable<Handlers[string]> } = {};
  for (const kind of Object.keys(whole)) {
    both[kind] = (observation, envelope) => {
      whole[kind]?.(observation, envelope);
      if (envelope.seq <= lastSeq) before[kind]?.(observation, envelope);
    };
  }
  return both;
}

function historyFor(model: AnyModel, recorder: HistoryRecorder): readonly RecordedOperation[] {
  return model.sessionEnds === true ? [...recorder.history(), ...recorder.sessionEnds()] : recorder.history();
}

function componentsFor(model: AnyModel, operations: readonly Operation[]): readonly Component[] {
  return componentsOf(model, model.prepare?.(operations) ?? operations);
}

function violated(model: AnyModel, operations: readonly Operation[], result: NotLinearizable): PlacedHistory {
  const { key, operation, history, prefix, possible, comparison } = result;
  const unplaced = {
    ...placedOperation(model, operation, ''),
    text: describeInFull(model, operation, comparison),
  };
  const onKey = componentsFor(model, operations).find((one) => one.key === key);
  const fitting = prefix?.operations ?? [];
  const order = orderToShow(model, fitting, orderLimits, fitting) ?? [];
  return {
    model: model.name,
    key: key === null ? null : String(key),
    verdict: 'not-linearizable',
    operations: onKey?.operations.length ?? operations.length,
    smaller: history.length,
    fit: order.length,
    placed: withStates(model, order.slice(-placedMax)),
    unplaced: [unplaced],
    history: lastWith(history, operation).map((one) =>
      one.id === operation.id ? unplaced : placedOperation(model, one, ''),
    ),
    possible: comparison?.allowed ?? possible,
    reason: reasonOf(unplaced.text, result),
  };
}

/** The result's own sentence names the processes of the history, and a page knows only the clients. */
function reasonOf(operation: string, { comparison, possible, wrongElement }: NotLinearizable): string {
  const states = either(possible, 'or');
  if (comparison !== undefined)
    return `${operation}; the model allows ${either(comparison.allowed, 'or')} in the state ${states}`;
  if (wrongElement !== undefined) return wrongElement.sentence;
  return possible.length === 0 ? operation : `${operation}; at that point the state was ${states}`;
}

/** The last operations of a history, always including the one that it is about. */
function lastWith(history: readonly Operation[], about: Operation): readonly Operation[] {
  const sorted = history.toSorted((a, b) => a.invokedAt - b.invokedAt || a.id - b.id);
  return sorted.filter((one, i) => i >= sorted.length - historyMax || one.id === about.id);
}

function openHistory(model: AnyModel, operations: number, message: string): PlacedHistory {
  const nothing = { smaller: 0, fit: 0, placed: [], unplaced: [], history: [], possible: [] };
  return { model: model.name, key: null, verdict: 'undecided', operations, ...nothing, reason: message };
}

/**
 * The result if the history up to the violation is correct: the order for the object of the violation, or for
 * the busiest one.
 */
function explained(
  models: readonly AnyModel[],
  heard: readonly Heard[],
  finding: Finding,
): PlacedHistory | null {
  const { key, lock, barrier } = finding.about ?? {};
  const name = key ?? lock ?? barrier;
  let best: { readonly model: AnyModel; readonly component: Component; readonly weight: number } | null =
    null;
  for (const { before } of heard) {
    for (const model of models) {
      for (const component of componentsFor(model, historyFor(model, before))) {
        const isNamed = name !== undefined && String(component.key) === name;
        const weight = component.operations.length + (isNamed ? 1e9 : 0);
        if (best === null || weight > best.weight) best = { model, component, weight };
      }
    }
  }
  return best === null ? null : ordered(best.model, best.component, placedMax);
}

/** For each model, the orders of its objects, the busiest first. */
function passed(models: readonly AnyModel[], heard: readonly Heard[]): PlacedHistory | null {
  const [first, ...others] = models
    .map((model) => ordersOfModel(model, heard))
    .sort((a, b) => (b[0]?.operations ?? 0) - (a[0]?.operations ?? 0))
    .flat();
  return first === undefined ? null : { ...first, others };
}

function ordersOfModel(model: AnyModel, heard: readonly Heard[]): readonly PlacedHistory[] {
  // An object that is too busy for an order comes last.
  const weightOf = ({ operations }: Component): number =>
    operations.length > orderedMax ? 0 : operations.length;
  const all = heard
    .flatMap(({ whole }) => componentsFor(model, historyFor(model, whole)))
    .sort((a, b) => weightOf(b) - weightOf(a));
  const whole = { objects: all.length, operations: all.reduce((sum, one) => sum + one.operations.length, 0) };
  return all
    .slice(0, objectsMax)
    .map((one, i) =>
      i === 0 ? { ...ordered(model, one, passedMax), whole } : ordered(model, one, placedMax),
    );
}

function ordered(model: AnyModel, component: Component, listedMax: number): PlacedHistory {
  const { operations } = component;
  const order = operations.length > orderedMax ? [] : (orderToShow(model, operations, orderLimits) ?? []);
  return {
    model: model.name,
    key: component.key === null ? null : String(component.key),
    verdict: 'ok',
    operations: operations.length,
    smaller: 0,
    fit: order.length,
    placed: withStates(model, order.slice(-listedMax)),
    unplaced: [],
    history: [],
    possible: [],
    reason: '',
  };
}

function withStates(model: AnyModel, order: readonly OrderedStep[]): readonly PlacedOperation[] {
  return order.map(({ operation, state }) => placedOperation(model, operation, describeState(model, state)));
}

function placedOperation(model: AnyModel, operation: Operation, state: string): PlacedOperation {
  const { id, process, outcome, invokedUs = 0, completedUs = Infinity } = operation;
  const { node = -1 } = operation as Partial<RecordedOperation>;
  return {
    id,
    process,
    host: node,
    text: describeOperation(model, operation.op, operation.value),
    fromUs: invokedUs,
    toUs: outcome === 'ok' && Number.isFinite(completedUs) ? completedUs : -1,
    state,
  };
}
