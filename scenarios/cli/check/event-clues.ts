/** Collects from the events of a history what decides how it is checked, without keeping its operations. */
import { ModelClues } from '../../../properties/history/formats/guess-model.ts';
import type { HistoryEvent } from '../../../properties/history/formats/history-event.ts';
import { isDrain } from './drains.ts';
import type { LoadedModel } from './load-model.ts';

export class EventClues {
  readonly models = new ModelClues();
  /** Whether the history can only be checked once all of it is known. */
  needsWhole = false;
  readonly #named: LoadedModel | null;
  /** The requests of open operations, by id. */
  readonly #open = new Map<number, unknown>();

  constructor(named: LoadedModel | null) {
    this.#named = named;
  }

  take(event: HistoryEvent): void {
    if (event.type === 'operation') {
      // Whole operations may come in any order.
      this.needsWhole = true;
    } else if (event.type === 'invoke') {
      this.needsWhole ||= isDrain(event.op, this.#named);
      this.#open.set(event.id, event.op);
      this.models.take({ op: event.op, outcome: 'info', value: undefined });
    } else {
      this.models.take({ op: event.op ?? this.#open.get(event.id), outcome: event.type, value: event.value });
      this.#open.delete(event.id);
    }
  }
}
