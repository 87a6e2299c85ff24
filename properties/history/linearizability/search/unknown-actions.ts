/** Operations of unknown result. Interchangeable ones share an action, with a number and a name. */
import type { Action } from './action.ts';
import { RecordTable } from './record-table.ts';

/** Reused for every lookup. */
const pair = new Int32Array(2);

export class UnknownActions {
  /** By number. */
  readonly all: Action[] = [];
  #byName = new Map<string | number, Action>();
  readonly #useSymmetry: boolean;
  readonly #tracksUse: boolean;
  /** Pairs of numbers: the second action made the first one possible. */
  #leans: RecordTable | null = null;

  /** @param tracksUse whether `spreadUse` will be called */
  constructor(useSymmetry: boolean, tracksUse: boolean) {
    this.#useSymmetry = useSymmetry;
    this.#tracksUse = tracksUse;
  }

  /**
   * The action that stands for all operations like this one: itself if it is the first.
   *
   * @param name shared by interchangeable operations; not called for plain ones
   */
  like(action: Action, name: () => string): Action {
    const key = action.isPlain && this.#useSymmetry ? plainName(action) : name();
    const known = this.#byName.get(key);
    if (known !== undefined) return known;
    action.slot = this.all.length;
    this.all.push(action);
    this.#byName.set(key, action);
    return action;
  }

  /** The action `enabler` made `enabled` possible. */
  lean(enabled: number, enabler: number): void {
    if (!this.#tracksUse) return;
    pair[0] = enabled;
    pair[1] = enabler;
    (this.#leans ??= new RecordTable(2)).add(pair, 0);
  }

  /** Marks every operation that made a useful one possible as useful itself. */
  spreadUse(): void {
    if (this.#leans === null) return;
    const pairs = this.#leans.data;
    for (let changed = true; changed;) {
      changed = false;
      for (let i = 0; i < this.#leans.size; i += 1) {
        const enabled = this.all[pairs[2 * i]!]!;
        const enabler = this.all[pairs[2 * i + 1]!]!;
        if (enabled.isUseful && !enabler.isUseful) {
          enabler.isUseful = true;
          changed = true;
        }
      }
    }
  }

  /** Applies new state numbers. @param now the new number by old number; −1: forgotten */
  renumber(now: Int32Array): void {
    const names = new Map<string | number, Action>();
    for (const [name, action] of this.#byName) {
      // Used-up actions whose states are forgotten cannot occur again under their number.
      if (action.invoked === 0 && action.isPlain) continue;
      action.renumber(now);
      names.set(action.isPlain && this.#useSymmetry ? plainName(action) : name, action);
    }
    this.#byName = names;
  }
}

/** Equal for plain actions with the same effect. */
export function plainName({ from, to, isRead }: Action): number {
  return (from + 1) * 67_108_864 + (isRead ? 0 : to + 1);
}
