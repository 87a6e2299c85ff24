/** Counts operations by outcome as events arrive, in constant memory. */
import type { HistoryEvent } from '../../../properties/history/formats/history-event.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';
import { nameOfOperation, namesMax, type OperationCounts } from './operation-counts.ts';

/** Number of processes counted exactly. */
const processesMax = 1_000_000;

export class OperationTally {
  readonly #ended = { ok: 0, fail: 0, info: 0 };
  readonly #processes = new Set<number>();
  readonly #names = new Set<string>();
  /** The names of the open operations that the model does not know, by their ids. */
  readonly #foreign = new Map<number, string>();
  /** The names of such operations that have ended and may have taken effect. */
  readonly #unchecked = new Set<string>();
  #total = 0;
  #notChecked = 0;
  #isKnown = false;

  get total(): number {
    return this.#total;
  }

  /** @param model `null`: not known yet; call `recount` later */
  take(event: HistoryEvent, model: AnyModel | null): void {
    if (event.type === 'operation') {
      this.#total += 1;
      return;
    }
    if (event.type === 'invoke') {
      this.#total += 1;
      if (this.#processes.size < processesMax) this.#processes.add(event.process);
      if (this.#names.size < namesMax) this.#names.add(nameOfOperation(event.op));
    } else this.#ended[event.type] += 1;
    if (model !== null) this.#check(event, model);
  }

  /** Counts the events that came before the model was known. */
  recount(events: readonly HistoryEvent[], model: AnyModel): void {
    for (const event of events) this.#check(event, model);
  }

  counts(): OperationCounts {
    const { ok, fail } = this.#ended;
    return {
      total: this.#total,
      ok,
      failed: fail,
      unknown: this.#total - ok - fail,
      processes: this.#processes.size,
      notChecked: this.#notChecked,
      isKnown: this.#isKnown,
      names: [...this.#names],
    };
  }

  /** The names of the operations that `notChecked` counts. */
  uncheckedNames(): readonly string[] {
    return [...new Set([...this.#unchecked, ...this.#foreign.values()])].slice(0, namesMax);
  }

  #check(event: HistoryEvent, model: AnyModel): void {
    if (event.type === 'operation') return;
    if (event.type === 'invoke') {
      if (model.handles?.(event.op) !== false) {
        this.#isKnown = true;
        return;
      }
      this.#foreign.set(event.id, nameOfOperation(event.op));
      this.#notChecked += 1;
      return;
    }
    const name = this.#foreign.get(event.id);
    if (name === undefined) return;
    this.#foreign.delete(event.id);
    if (event.type === 'fail') this.#notChecked -= 1;
    else if (this.#unchecked.size < namesMax) this.#unchecked.add(name);
  }
}
