/** The history of a run, recorded once for all properties that check it. */
import type { Watch, WatchContext } from '../property.ts';
import { recordInto } from './history-handlers.ts';
import { HistoryRecorder, type RecordedOperation } from './history.ts';

class RecordedRun implements Watch {
  readonly #recorder = new HistoryRecorder();
  #history: readonly RecordedOperation[] | null = null;
  readonly on = recordInto(this.#recorder, false);

  /** Complete only after the run. */
  get history(): readonly RecordedOperation[] {
    return (this.#history ??= this.#recorder.history());
  }

  get shortestSessionUs(): number {
    return this.#recorder.shortestSessionUs;
  }

  get sessionEnds(): readonly RecordedOperation[] {
    return this.#recorder.sessionEnds();
  }
}

export function recordedRun(context: WatchContext): RecordedRun {
  return context.shared('history', () => new RecordedRun());
}
