/**
 * Counts the states that the search of all orders needs with one technique switched off. That search refutes
 * and explains violations, and checks streams. It is measured alone, because the search for one order would
 * decide most of these histories before its turn.
 */
import { modelNamed, parseHistory } from '../../../properties/index.ts';
import type { AnyModel, Operation } from '../../../properties/index.ts';
import { componentsOf } from '../../../properties/history/linearizability/search/components.ts';
import { search } from '../../../properties/history/linearizability/search/search.ts';
import type { Techniques } from '../../../properties/history/linearizability/search/techniques.ts';
import { coordinatedHistory } from './coordinated.ts';
import { gridCells, gridHistory } from './grid-history.ts';
import { recordedIn } from './recorded.ts';

export interface History {
  readonly model: AnyModel;
  readonly operations: readonly Operation[];
}

/** The budget of each key of a history. */
const statesMax = 1_000_000;

/**
 * @param work the share of the usual work
 * @param folder with recorded histories
 */
export function groupsOfHistories(
  work: number,
  folder: string | undefined,
): ReadonlyMap<string, readonly History[]> {
  const share = (usual: number): number => Math.max(1, Math.round(usual * work));
  const short = gridCells.filter(({ operations }) => operations === 1_000);
  const grid = short.slice(0, share(short.length)).map((cell): History => ({
    model: modelNamed(cell.workload === 'kv' ? 'kv' : 'cas-register'),
    operations: parseHistory(gridHistory(cell), { strictCas: false }).operations,
  }));
  const simulated = (['register', 'lock', 'barrier'] as const).map((model): History => ({
    model: modelNamed(model),
    operations: coordinatedHistory(model, Math.max(100, share(5_000))).map(sometimesUnknown),
  }));
  const groups = new Map<string, readonly History[]>([
    ['grid', grid],
    ['simulated', simulated],
  ]);
  return folder === undefined ? groups : groups.set('recorded', recordedIn(folder));
}

/** Every twentieth response is lost, as if the run had faults. */
function sometimesUnknown(operation: Operation, position: number): Operation {
  const isLost = position % 20 === 19 && operation.process >= 0;
  return isLost ? { ...operation, outcome: 'info', value: undefined, completedAt: Infinity } : operation;
}

export function costWithout(
  technique: keyof Techniques | null,
  histories: readonly History[],
): { readonly states: number; readonly undecided: number } {
  const without = technique === null ? {} : { [technique]: false };
  let [states, undecided] = [0, 0];
  for (const { model, operations } of histories) {
    const results = componentsOf(model, model.prepare?.(operations) ?? operations).map((component) =>
      search(model, component.operations, statesMax, without),
    );
    for (const result of results) states += Math.min(result.states, statesMax);
    const verdicts = results.map(({ verdict }) => verdict);
    if (verdicts.includes('undecided') && !verdicts.includes('violation')) undecided += 1;
  }
  return { states, undecided };
}
