/** Selects what a page shows of a linearizable history. Its size is bounded for any history. */
import type { HistoryFault } from '../../../properties/history/history-fault.ts';
import type { Operation } from '../../../properties/history/history.ts';
import {
  componentsOf,
  type Component,
} from '../../../properties/history/linearizability/search/components.ts';
import { describeState, type AnyModel } from '../../../properties/history/linearizability/model.ts';
import { orderToShow } from '../../../properties/history/linearizability/explain/order-to-show.ts';
import type { HistoryOrder, OrderOfKey } from '../../../reports/page/history/history-page.ts';
import { drawnFaults, inOrder, shownOperation, timesOf } from './history-violation.ts';

const keysMax = 10;
/** All keys share this limit. */
const operationsMax = 600;

export function historyOrder(
  model: AnyModel,
  operations: readonly Operation[],
  faults: readonly HistoryFault[] = [],
): HistoryOrder {
  const components = componentsOf(model, model.prepare?.(operations) ?? operations);
  const shown = components.slice(0, keysMax);
  const each = Math.floor(operationsMax / shown.length);
  return {
    keys: shown.map((one) => orderOfKey(model, one, each, faults)),
    moreKeys: components.length - shown.length,
  };
}

function orderOfKey(
  model: AnyModel,
  { key, operations }: Component,
  shownMax: number,
  faults: readonly HistoryFault[],
): OrderOfKey {
  const order = orderToShow(model, operations);
  const steps = order?.slice(0, shownMax) ?? [];
  const ordered = new Set(order?.map(({ operation }) => operation));
  const others = inOrder(operations)
    .slice(0, shownMax)
    .filter((one) => !ordered.has(one));
  const drawn = [...steps.map(({ operation }) => operation), ...others];
  const times = timesOf(drawn);
  const shown = [
    ...steps.map(({ operation, state }, i) => ({
      ...shownOperation(model, operation, times),
      place: i + 1,
      state: describeState(model, state, operation.op),
    })),
    ...others.map((one) => shownOperation(model, one, times)),
  ];
  return {
    key: key === null ? null : String(key),
    hasOrder: order !== null,
    operations: shown,
    leftOut: operations.length - shown.length,
    ...(faults.length > 0 && { faults: drawnFaults(faults, drawn, times) }),
  };
}
