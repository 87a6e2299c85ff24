/** Keeps a history of appends as a table while it is read, so that its operations need not stay in memory. */
import type { HistoryEvent } from '../../../../properties/history/formats/history-event.ts';
import type { HistoryReader } from '../../../../properties/history/formats/history-reader.ts';
import { completed, invoked } from '../../../../properties/history/formats/operation-collector.ts';
import type { Operation } from '../../../../properties/history/history.ts';
import { IdTable } from '../../../../properties/history/id-table.ts';
import { TransactionTable } from '../../../../properties/history/isolation/transaction-table.ts';
import { appendsToList } from '../../../../properties/history/linearizability/models/transaction-steps.ts';
import type { CheckedHistory, HistoryCheckOptions } from '../check-operations.ts';
import { refused } from '../model-fit.ts';
import { OutcomeCounts } from '../operation-counts.ts';
import { checkedTransactions, isolationOf } from './check-transactions.ts';
import { asWorkload, requireFittingOptions, workloadShownBy } from './workload.ts';

/** Whether the event shows that its history is one of appends. @throws InputError UNFIT_MODEL */
export function isAppend(file: string, event: HistoryEvent, options: HistoryCheckOptions): boolean {
  const op = event.type === 'invoke' ? event.op : event.type === 'operation' ? event.operation.op : undefined;
  return (options.workload ?? workloadShownBy(file, op, options)) === 'list-append' && appendsToList(op);
}

export class ArrivingAppends {
  readonly #file: string;
  readonly #options: HistoryCheckOptions;
  readonly #table = new TransactionTable('list-append');
  readonly #counts = new OutcomeCounts();
  readonly #open = new IdTable<Operation>();
  #known = 0;

  /** @param before what has been read so far @throws InputError BAD_OPTION, BAD_OPERATION */
  constructor(file: string, options: HistoryCheckOptions, before: readonly Operation[]) {
    requireFittingOptions(file, 'list-append', options);
    this.#file = file;
    this.#options = options;
    for (const operation of before) {
      if (operation.outcome === 'info') this.#open.set(operation.id, operation);
      else this.#add(operation);
    }
  }

  get operations(): number {
    return this.#counts.total + this.#open.size;
  }

  /** @throws InputError BAD_OPERATION */
  take(event: HistoryEvent): void {
    if (event.type === 'operation') return this.#add(event.operation);
    if (event.type === 'invoke') {
      this.#open.set(event.id, invoked(event));
      return;
    }
    const operation = this.#open.get(event.id)!;
    this.#open.delete(event.id);
    this.#add(completed(operation, event));
  }

  /** @throws InputError BAD_OPERATION */
  end(reader: HistoryReader, readMs: number): CheckedHistory {
    const startedMs = performance.now();
    for (const id of this.#open.ids()) this.#add(this.#open.get(id)!);
    const { format, layout, faults, model } = reader;
    const modelFrom = asWorkload(model) === undefined ? 'guess' : 'file';
    const history = { format: format!, layout, faults, initial: null, modelFrom } as const;
    const counts = this.#counts.counts(this.#known);
    const check = { file: this.#file, history, options: this.#options, counts, readMs, startedMs };
    return checkedTransactions(check, this.#table, isolationOf(this.#table, check));
  }

  #add(operation: Operation): void {
    this.#counts.add(operation);
    try {
      if (this.#table.add(operation) && operation.outcome !== 'fail') this.#known += 1;
    } catch (error) {
      throw refused(error, this.#file, null);
    }
  }
}
