/** Finds the keys that requests have read and changed during one event, for timelines and checkers. */
import type { Stored } from '../../../../core/machine/registers/registers.ts';
import type { Execute } from '../../../../core/machine/user/execute.ts';
import type { Keys } from '../../../../core/machine/user/store.ts';
import type { ObservationOf } from '../../../../core/observe.ts';
import type { DataUse } from '../../index.ts';
import type { GroupRequest } from './protocol.ts';

export class KeyUses {
  /** The values of the keys that open requests name. */
  readonly #values = new Map<string, string | null>();
  /** By the index of the entry. */
  readonly #ofEntries = new Map<number, DataUse>();
  /** By the name and the argument of a user's function. */
  readonly #ofCalls = new Map<string, readonly DataUse[]>();

  /** A retry gets a remembered reply. Its write belongs to an earlier event, and is not told again. */
  begin(open: readonly GroupRequest[], keys: Keys): void {
    for (const all of [this.#values, this.#ofEntries, this.#ofCalls]) all.clear();
    for (const request of open)
      if ('key' in request) this.#values.set(request.key, textOf(keys.stored(request.key)));
  }

  changed({ index, key, value }: ObservationOf<'keyChanged'>): void {
    const after = value === null ? null : String(value);
    this.#ofEntries.set(index, { key, before: this.#values.get(key) ?? null, after });
    this.#values.set(key, after);
  }

  watching(execute: Execute): Execute {
    return (machine, call, keys) => {
      const uses = new Map<string, DataUse>();
      const read = (key: string, stored: Stored | undefined): void => {
        uses.set(key, { key, before: textOf(stored), after: textOf(stored), how: 'read' });
      };
      const execution = execute(machine, call, {
        stored(key) {
          read(key, keys.stored(key));
          return keys.stored(key);
        },
        *storedFrom(first) {
          for (const entry of keys.storedFrom(first)) {
            yield entry;
            // A listing stops at the first key that it does not want.
            read(...entry);
          }
        },
      });
      for (const [key, stored] of execution.writes)
        uses.set(key, { key, before: textOf(keys.stored(key)), after: textOf(stored) });
      this.#ofCalls.set(`${call.name} ${call.args}`, [...uses.values()]);
      return execution;
    };
  }

  /** @param answer and `index` are those of its reply */
  of(request: GroupRequest, answer: unknown, index: number): readonly DataUse[] {
    const read = ({ key, value }: { key: string; value?: unknown }): DataUse => {
      const text = value === null ? null : String(value);
      return { key, before: text, after: text, how: 'read' };
    };
    const { value, entries = [] } = answer as { value?: unknown; entries?: { key: string }[] };
    if (request.f === 'command' || request.f === 'query')
      return this.#ofCalls.get(`${request.name} ${request.args}`) ?? [];
    if (request.f === 'list') return entries.map(read);
    if (request.f === 'get' || (request.f === 'cas' && value !== undefined))
      return [read({ key: request.key, value })];
    const change = 'key' in request ? this.#ofEntries.get(index) : undefined;
    return change === undefined ? [] : [{ ...change, how: request.f === 'cas' ? undefined : 'replaced' }];
  }
}

function textOf(stored: Stored | null | undefined): string | null {
  return stored == null ? null : String(stored.value);
}
